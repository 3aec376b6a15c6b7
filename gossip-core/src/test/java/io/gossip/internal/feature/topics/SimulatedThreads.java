package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

import io.gossip.simulator.internal.world.Threads;
import io.gossip.simulator.internal.world.World;

/**
 * Lets any number of threads block in virtual time: those that a test starts, and the
 * listeners of the nodes. Only one of them or the simulation runs at a time, so that a
 * run remains a function of its seed.
 */
final class SimulatedThreads implements Threads {

	private final World world;

	/** Released when the running thread has blocked or ended. */
	private final Semaphore yielded = new Semaphore(0);

	private final ThreadLocal<Semaphore> turn = new ThreadLocal<>();

	private final List<Throwable> failures = new ArrayList<>();

	private int started;

	private int ended;

	SimulatedThreads(World world) {
		this.world = world;
		world.setThreads(this);
	}

	/** Starts a thread of the application, after some virtual time. */
	void start(Duration delay, Runnable work) {
		this.started++;
		this.world.at(this.world.nowNanos() + delay.toNanos(), () -> run(() -> {
			work.run();
			this.ended++;
		}));
	}

	/**
	 * Returns whether all threads of the application have ended, or throws as one has.
	 */
	boolean haveEnded() {
		if (!this.failures.isEmpty()) {
			throw new AssertionError("A thread has failed", this.failures.getFirst());
		}
		return this.ended == this.started;
	}

	/** Keeps the calling thread busy for some virtual time. */
	void work(Duration time) {
		if (!park(new CompletableFuture<>(), time)) {
			throw new IllegalStateException("This is not a simulated thread");
		}
	}

	@Override
	public void run(Runnable task) {
		Thread.startVirtualThread(() -> {
			this.turn.set(new Semaphore(0));
			try {
				task.run();
			}
			catch (Throwable ex) {
				this.failures.add(ex);
			}
			this.yielded.release();
		});
		this.yielded.acquireUninterruptibly();
	}

	@Override
	public boolean park(Future<?> future, Duration timeout) {
		Semaphore own = this.turn.get();
		if (own == null) {
			return false;
		}
		boolean[] hasResumed = { false };
		Runnable resume = () -> {
			if (!hasResumed[0]) {
				hasResumed[0] = true;
				own.release();
				this.yielded.acquireUninterruptibly();
			}
		};
		((CompletableFuture<?>) future).whenComplete((_, _) -> this.world.at(this.world.nowNanos(), resume));
		this.world.at(this.world.nowNanos() + timeout.toNanos(), resume);
		this.yielded.release();
		own.acquireUninterruptibly();
		return true;
	}

}
