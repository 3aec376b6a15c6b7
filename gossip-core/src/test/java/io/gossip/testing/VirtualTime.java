package io.gossip.testing;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import io.gossip.Subscription;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.runtime.NodeRuntime;
import io.gossip.internal.runtime.StandaloneTransport;
import io.gossip.internal.support.Scheduler;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.network.SeededRandom;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A clock that stands still until a test lets it run. The tasks of its schedulers run
 * only then, on the test's thread, so a listener is as slow as the test wants it to be.
 */
public final class VirtualTime {

	private static final Duration LIMIT = Duration.ofMinutes(10);

	private final PriorityQueue<Task> tasks = new PriorityQueue<>(
			Comparator.comparingLong(Task::dueNanos).thenComparingLong(Task::number));

	private final RandomGenerator random = new SplittableRandom(SeededRandom.shifted(1));

	private long nowNanos;

	private long lastNumber;

	private long readingsUntilStall;

	private Duration stall = Duration.ZERO;

	/** Returns the scheduler of one more node. */
	public Scheduler newScheduler() {
		return new VirtualScheduler();
	}

	/** Returns a node on this clock that has no network. It is not started. */
	public GossipNode standalone(GossipConfig config, Function<EngineSetup, GossipEngine> engines) {
		return GossipNode
			.of(new NodeRuntime(config, null, newScheduler(), new StandaloneTransport(), engines, new Counters()));
	}

	public GossipNode standalone(GossipConfig config) {
		return standalone(config, GossipEngine::new);
	}

	/**
	 * Makes the clock jump just before one of its next readings, counted from 1. To the
	 * running task, that looks like a stall of the process.
	 */
	public void stallAtReading(int reading, Duration duration) {
		this.readingsUntilStall = reading;
		this.stall = duration;
	}

	/** Returns the number of tasks that wait, including those that are not due. */
	public int pending() {
		return this.tasks.size();
	}

	/** Runs the tasks that are due, without letting time pass. */
	public void runDue() {
		run(Duration.ZERO);
	}

	public void run(Duration duration) {
		run(duration, () -> false);
	}

	/** Runs until a condition holds, and fails if that takes ten minutes. */
	public void until(String claim, BooleanSupplier condition) {
		run(LIMIT, condition);
		assertThat(condition.getAsBoolean()).as(claim).isTrue();
	}

	/** Runs until a stage is complete, and returns it as a future. */
	public <T> CompletableFuture<T> completed(CompletionStage<T> stage) {
		CompletableFuture<T> future = stage.toCompletableFuture();
		until("the stage completes", future::isDone);
		return future;
	}

	private void run(Duration limit, BooleanSupplier isDone) {
		long endNanos = this.nowNanos + limit.toNanos();
		while (!isDone.getAsBoolean()) {
			if (this.tasks.isEmpty() || this.tasks.element().dueNanos > endNanos) {
				this.nowNanos = Math.max(this.nowNanos, endNanos);
				return;
			}
			Task next = this.tasks.remove();
			this.nowNanos = Math.max(this.nowNanos, next.dueNanos);
			next.action.run();
		}
	}

	private Subscription after(long delayNanos, Runnable action) {
		Task task = new Task(this.nowNanos + delayNanos, ++this.lastNumber, action);
		this.tasks.add(task);
		return () -> this.tasks.remove(task);
	}

	private record Task(long dueNanos, long number, Runnable action) {

	}

	private final class VirtualScheduler implements Scheduler {

		private boolean isNodeThread;

		private boolean isClosed;

		@Override
		public long nanoTime() {
			if (--VirtualTime.this.readingsUntilStall == 0) {
				VirtualTime.this.nowNanos += VirtualTime.this.stall.toNanos();
			}
			return VirtualTime.this.nowNanos;
		}

		@Override
		public Instant now() {
			return Instant.EPOCH.plusNanos(nanoTime());
		}

		@Override
		public RandomGenerator random() {
			return VirtualTime.this.random;
		}

		@Override
		public boolean isNodeThread() {
			return this.isNodeThread;
		}

		@Override
		public boolean execute(Runnable task) {
			schedule(0, task);
			return !this.isClosed;
		}

		@Override
		public Subscription schedule(long delayNanos, Runnable task) {
			return after(delayNanos, () -> {
				if (!this.isClosed) {
					this.isNodeThread = true;
					task.run();
					this.isNodeThread = false;
				}
			});
		}

		@Override
		public void executeInBackground(Runnable task) {
			after(0, task);
		}

		@Override
		public <T> T await(Future<T> future, Duration timeout)
				throws InterruptedException, ExecutionException, TimeoutException {
			run(timeout, future::isDone);
			return future.get(0, TimeUnit.NANOSECONDS);
		}

		@Override
		public void close() {
			this.isClosed = true;
		}

	}

}
