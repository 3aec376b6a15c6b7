package io.gossip.internal.feature.gauges;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.ObjLongConsumer;

import io.gossip.Gauges;
import io.gossip.GossipException;
import io.gossip.Readings;
import io.gossip.SharedGauge;
import io.gossip.Subscription;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.protocol.gauges.SharedReadings;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * The shared gauges for the application. Once per second, a round samples this node's
 * gauges in the background, and copies the readings that the application has asked for
 * within the last minute. There are no rounds while nobody uses gauges.
 */
public final class NodeGauges implements Gauges {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final long UNUSED_NANOS = Duration.ofMinutes(1).toNanos();

	private static final Readings NONE = new Readings(List.of(), 0);

	private final Scheduler scheduler;

	private final Callbacks callbacks;

	private final Duration defaultMaxAge;

	private final Node node;

	private final Callbacks.Lane lane;

	private final Map<String, SharedGauge> shared = new ConcurrentSkipListMap<>();

	private final Map<Query, Result> results = new ConcurrentHashMap<>();

	private boolean isRoundPlanned;

	public NodeGauges(GossipConfig config, Scheduler scheduler, Callbacks callbacks, Node node) {
		this.scheduler = scheduler;
		this.callbacks = callbacks;
		this.defaultMaxAge = config.get(AdvancedSettings.MAX_READING_AGE);
		this.node = node;
		this.lane = callbacks.newLane();
	}

	/** Forgets the readings of the previous running node. */
	public void started() {
		this.results.clear();
		planRound(0);
	}

	@Override
	public synchronized Subscription share(SharedGauge gauge) {
		if (this.shared.containsKey(gauge.name())) {
			throw new IllegalArgumentException("This node already shares a gauge named '" + gauge.name() + "'");
		}
		if (this.shared.size() == SharedReadings.MAX_GAUGES) {
			throw new GossipException.LimitReached("shared gauges", "The gauge '" + gauge.name()
					+ "' cannot be shared: a node shares at most " + SharedReadings.MAX_GAUGES + " gauges");
		}
		// Store a copy, so that each subscription has a gauge of its own. Closing an old
		// subscription then cannot remove a newer one of the same name.
		SharedGauge copy = SharedGauge.of(gauge.name(), gauge.value());
		this.shared.put(copy.name(), copy);
		planRound(0);
		return () -> {
			if (this.shared.remove(copy.name(), copy)) {
				// Sample once more to withdraw the reading. If this was the last gauge,
				// no further round would do that.
				this.lane.execute(this::sample);
			}
		};
	}

	@Override
	public Readings readings(String name) {
		return readings(name, this.defaultMaxAge);
	}

	@Override
	public Readings readings(String name, Duration maxAge) {
		return readings(new Query(this.node.service(), Objects.requireNonNull(name, "name"), maxAge));
	}

	@Override
	public Readings readingsOf(String service, String name) {
		return readings(new Query(Objects.requireNonNull(service, "service"), Objects.requireNonNull(name, "name"),
				this.defaultMaxAge));
	}

	private Readings readings(Query query) {
		Duration maxAge = query.maxAge;
		if (maxAge.isNegative() || maxAge.isZero() || maxAge.compareTo(LONGEST_MAX_AGE) > 0) {
			throw new IllegalArgumentException("The maximum age of readings must be positive and at most "
					+ LONGEST_MAX_AGE.toSeconds() + " s, not " + maxAge);
		}
		if (!this.node.isRunning()) {
			return NONE;
		}
		Result result = this.results.get(query);
		if (result == null) {
			Result added = this.results.computeIfAbsent(query, (absent) -> new Result(this.scheduler.nanoTime()));
			planRound(0);
			this.node.withReadings((table, nowNanos) -> refresh(table, nowNanos, query, added));
			result = added;
		}
		result.askedNanos = this.scheduler.nanoTime();
		if (!result.first.isDone() && !this.scheduler.isNodeThread()) {
			this.scheduler.awaitQuietly(result.first, INTERVAL);
			result.first.complete(null);
		}
		return result.readings;
	}

	private synchronized void planRound(long delayNanos) {
		if (!this.isRoundPlanned && this.node.isRunning() && !(this.shared.isEmpty() && this.results.isEmpty())) {
			this.isRoundPlanned = true;
			this.lane.schedule(delayNanos, this::round);
		}
	}

	private void round() {
		long nowNanos = this.scheduler.nanoTime();
		this.results.values().removeIf((result) -> nowNanos - result.askedNanos > UNUSED_NANOS);
		if (this.shared.isEmpty()) {
			this.node.withReadings(this::refresh);
		}
		else {
			sample();
		}
		synchronized (this) {
			this.isRoundPlanned = false;
			planRound(INTERVAL.toNanos());
		}
	}

	private void sample() {
		List<SharedGauge> own = List.copyOf(this.shared.values());
		int[] gauges = own.stream()
			.mapToInt((gauge) -> SharedReadings.gauge(this.node.service(), gauge.name()))
			.toArray();
		double[] values = own.stream().mapToDouble(this::read).toArray();
		this.node.withReadings((table, nowNanos) -> {
			table.read(nowNanos, gauges, values);
			refresh(table, nowNanos);
		});
	}

	private double read(SharedGauge gauge) {
		try {
			return gauge.value().getAsDouble();
		}
		catch (Throwable ex) {
			this.callbacks.failed("the shared gauge '" + gauge.name() + "'", ex);
			return Double.NaN;
		}
	}

	private void refresh(SharedReadings table, long nowNanos) {
		this.results.forEach((query, result) -> refresh(table, nowNanos, query, result));
	}

	private static void refresh(SharedReadings table, long nowNanos, Query query, Result result) {
		result.readings = table.readings(nowNanos, query.service, query.name, query.maxAge.toNanos());
		result.first.complete(null);
	}

	private record Query(@Nullable String service, String name, Duration maxAge) {
	}

	/** The last readings for a query, and when the application last asked for them. */
	private static final class Result {

		private final CompletableFuture<Void> first = new CompletableFuture<>();

		private volatile Readings readings = NONE;

		private volatile long askedNanos;

		private Result(long nowNanos) {
			this.askedNanos = nowNanos;
		}

	}

	/** What the gauges need from the node. Any thread may call the methods. */
	public interface Node {

		boolean isRunning();

		@Nullable String service();

		/** Runs an action with the time in a step of the engine, if the node runs. */
		void withReadings(ObjLongConsumer<SharedReadings> action);

	}

}
