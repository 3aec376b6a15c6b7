package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.gossip.Gauges;
import io.gossip.GossipCluster.Subscription;
import io.gossip.GossipException;
import io.gossip.Readings;
import io.gossip.SharedGauge;
import io.gossip.internal.protocol.gauges.SharedReadings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shared gauges as the application sees them. Once per second, this class reads the
 * gauges of this node, and copies the readings that the application has asked for in the
 * last minute. While the application uses no gauges, this class does nothing.
 */
final class NodeGauges implements Gauges {

	private static final Logger LOGGER = LoggerFactory.getLogger(NodeGauges.class);

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	/** The maximum time that the first call for a gauge waits for the event loop. */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private static final long UNUSED_NANOS = Duration.ofMinutes(1).toNanos();

	private final Supplier<NodeRun> run;

	private final List<SharedGauge> shared = new CopyOnWriteArrayList<>();

	private final Map<Question, Answer> answers = new ConcurrentHashMap<>();

	/**
	 * The names of the gauges that have thrown an exception. Only the first exception of
	 * each gauge is logged.
	 */
	private final Set<String> broken = new HashSet<>();

	private boolean isOpen;

	/** Whether a round is running or scheduled. A round updates all readings once. */
	private boolean isBusy;

	/** The gauge and the maximum age for which the application has asked for readings. */
	private record Question(String name, Duration maxAge) {
	}

	/** The last readings for a question, and when the application last asked it. */
	private static final class Answer {

		private volatile Readings readings;

		private volatile long askedNanos;

		Answer(Readings readings) {
			this.readings = readings;
		}

	}

	/**
	 * Creates the gauges of a node.
	 * @param run returns the present run of the node, and throws a
	 * {@link GossipException} if there is none
	 */
	NodeGauges(Supplier<NodeRun> run) {
		this.run = run;
	}

	/**
	 * Called when the node starts. Forgets the readings of the previous run. If this node
	 * shares gauges, begins to update them.
	 */
	synchronized void open() {
		this.isOpen = true;
		this.answers.clear();
		beginIfUsed();
	}

	synchronized void close() {
		this.isOpen = false;
	}

	@Override
	public synchronized Subscription share(SharedGauge gauge) {
		if (this.shared.size() == SharedReadings.GAUGES_MAX) {
			throw new GossipException.LimitReached("shared gauges", "The gauge '" + gauge.name()
					+ "' cannot be shared: a node shares at most " + SharedReadings.GAUGES_MAX + " gauges");
		}
		this.shared.add(gauge);
		beginIfUsed();
		return () -> this.shared.remove(gauge);
	}

	@Override
	public Readings readings(String name, Duration maxAge) {
		Question question = new Question(name, maxAge);
		Answer answer = this.answers.get(question);
		if (answer == null) {
			Readings first = ask(question);
			if (first == null) {
				return new Readings(List.of(), 0);
			}
			answer = new Answer(first);
			answer.askedNanos = System.nanoTime();
			this.answers.put(question, answer);
			synchronized (this) {
				beginIfUsed();
			}
		}
		answer.askedNanos = System.nanoTime();
		return answer.readings;
	}

	/**
	 * Asks the engine for readings. Returns null if the node does not run. If the event
	 * loop does not answer within a second, returns no readings. The next round then
	 * brings them.
	 */
	private @Nullable Readings ask(Question question) {
		CompletableFuture<Readings> result = new CompletableFuture<>();
		try {
			this.run.get()
				.tell((driver) -> driver
					.input((engine, nowNanos) -> result.complete(answer(engine.readings(), nowNanos, question))));
			return result.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return null;
		}
		catch (TimeoutException ex) {
			return new Readings(List.of(), 0);
		}
		catch (GossipException | ExecutionException ex) {
			return null;
		}
	}

	private static Readings answer(SharedReadings readings, long nowNanos, Question question) {
		return readings.readings(nowNanos, SharedReadings.gauge(question.name), question.maxAge.toNanos());
	}

	private void beginIfUsed() {
		if (this.isOpen && !this.isBusy && !(this.shared.isEmpty() && this.answers.isEmpty())) {
			this.isBusy = true;
			after(Duration.ZERO, this::round);
		}
	}

	/** Updates all readings, and does so again after a second if they are still used. */
	private void round() {
		try {
			long nowNanos = System.nanoTime();
			this.answers.values().removeIf((answer) -> nowNanos - answer.askedNanos > UNUSED_NANOS);
			update();
		}
		finally {
			after(INTERVAL, this::again);
		}
	}

	/** Runs an action on the JDK's default pool, because gauges may take some time. */
	private static void after(Duration delay, Runnable action) {
		CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS).execute(action);
	}

	private synchronized void again() {
		this.isBusy = false;
		beginIfUsed();
	}

	private void update() {
		List<SharedGauge> own = List.copyOf(this.shared);
		int[] gauges = own.stream().mapToInt((gauge) -> SharedReadings.gauge(gauge.name())).toArray();
		double[] values = own.stream().mapToDouble(this::read).toArray();
		try {
			this.run.get().tell((driver) -> driver.input((engine, nowNanos) -> {
				if (gauges.length > 0) {
					engine.readings().read(nowNanos, gauges, values);
				}
				this.answers
					.forEach((question, answer) -> answer.readings = answer(engine.readings(), nowNanos, question));
			}));
		}
		catch (GossipException ex) {
			// The node starts or stops. The next round tries again.
			LOGGER.trace("No readings are shared now", ex);
		}
	}

	private double read(SharedGauge gauge) {
		try {
			return gauge.value().getAsDouble();
		}
		catch (RuntimeException ex) {
			if (this.broken.add(gauge.name())) {
				LOGGER.warn("The shared gauge '{}' has no value, because it threw an exception. Further ones are not"
						+ " logged.", gauge.name(), ex);
			}
			return Double.NaN;
		}
	}

}
