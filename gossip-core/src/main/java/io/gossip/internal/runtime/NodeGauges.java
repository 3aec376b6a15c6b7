package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

import io.gossip.Gauges;
import io.gossip.GossipException;
import io.gossip.Readings;
import io.gossip.ServiceMetadata;
import io.gossip.SharedGauge;
import io.gossip.Subscription;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.gauges.SharedReadings;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * The shared gauges for the application. Once per second, a round samples this node's
 * gauges in the background, and copies the readings that the application has asked for
 * within the last minute. There are no rounds while nobody uses gauges.
 */
final class NodeGauges implements Gauges {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final long UNUSED_NANOS = Duration.ofMinutes(1).toNanos();

	private static final Readings NONE = new Readings(List.of(), 0);

	private final NodeRuntime node;

	private final Callbacks.Lane lane;

	private final Map<String, SharedGauge> shared = new ConcurrentSkipListMap<>();

	private final Map<Query, Result> results = new ConcurrentHashMap<>();

	private boolean isRoundPlanned;

	NodeGauges(NodeRuntime node) {
		this.node = node;
		this.lane = node.callbacks.newLane();
	}

	/** Forgets the readings of the previous run. */
	void started() {
		this.results.clear();
		planRound(0);
	}

	@Override
	public synchronized Subscription share(SharedGauge gauge) {
		if (this.shared.containsKey(gauge.name())) {
			throw new IllegalArgumentException("This node already shares a gauge named '" + gauge.name() + "'");
		}
		if (this.shared.size() == SharedReadings.GAUGES_MAX) {
			throw new GossipException.LimitReached("shared gauges", "The gauge '" + gauge.name()
					+ "' cannot be shared: a node shares at most " + SharedReadings.GAUGES_MAX + " gauges");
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
		return readings(name, this.node.config.get(AdvancedSettings.MAX_READING_AGE));
	}

	@Override
	public Readings readings(String name, Duration maxAge) {
		return readings(new Query(service(), Objects.requireNonNull(name, "name"), maxAge));
	}

	@Override
	public Readings readingsOf(String service, String name) {
		return readings(new Query(Objects.requireNonNull(service, "service"), Objects.requireNonNull(name, "name"),
				this.node.config.get(AdvancedSettings.MAX_READING_AGE)));
	}

	private @Nullable String service() {
		return this.node.libraryMetadata().get(ServiceMetadata.SERVICE);
	}

	private Readings readings(Query query) {
		Duration maxAge = query.maxAge;
		if (maxAge.isNegative() || maxAge.isZero() || maxAge.compareTo(LONGEST_MAX_AGE) > 0) {
			throw new IllegalArgumentException("The maximum age of readings must be positive and at most "
					+ LONGEST_MAX_AGE.toSeconds() + " s, not " + maxAge);
		}
		if (this.node.activeRun() == null) {
			return NONE;
		}
		Scheduler scheduler = this.node.scheduler;
		Result result = this.results.get(query);
		if (result == null) {
			result = this.results.computeIfAbsent(query, (absent) -> new Result(scheduler.nanoTime()));
			planRound(0);
			this.node.tell(this::refresh);
		}
		result.askedNanos = scheduler.nanoTime();
		if (!result.first.isDone() && !scheduler.isNodeThread()) {
			scheduler.awaitQuietly(result.first, INTERVAL);
			result.first.complete(null);
		}
		return result.readings;
	}

	private synchronized void planRound(long delayNanos) {
		if (!this.isRoundPlanned && this.node.activeRun() != null
				&& !(this.shared.isEmpty() && this.results.isEmpty())) {
			this.isRoundPlanned = true;
			this.lane.schedule(delayNanos, this::round);
		}
	}

	private void round() {
		long nowNanos = this.node.scheduler.nanoTime();
		this.results.values().removeIf((result) -> nowNanos - result.askedNanos > UNUSED_NANOS);
		if (this.shared.isEmpty()) {
			this.node.tell(this::refresh);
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
		int[] gauges = own.stream().mapToInt((gauge) -> SharedReadings.gauge(service(), gauge.name())).toArray();
		double[] values = own.stream().mapToDouble(this::read).toArray();
		this.node.tell((engine, nowNanos) -> {
			engine.readings().read(nowNanos, gauges, values);
			refresh(engine, nowNanos);
		});
	}

	private double read(SharedGauge gauge) {
		try {
			return gauge.value().getAsDouble();
		}
		catch (Throwable ex) {
			this.node.callbacks.failed("the shared gauge '" + gauge.name() + "'", ex);
			return Double.NaN;
		}
	}

	private void refresh(GossipEngine engine, long nowNanos) {
		this.results.forEach((query, result) -> {
			result.readings = engine.readings().readings(nowNanos, query.service, query.name, query.maxAge.toNanos());
			result.first.complete(null);
		});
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

}
