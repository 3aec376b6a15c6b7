package io.gossip.internal.support;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** A task that runs once for all requests that are made before it begins. Thread-safe. */
public final class CoalescingTask {

	private final AtomicBoolean isDue = new AtomicBoolean();

	private final Executor executor;

	private final Runnable task;

	public CoalescingTask(Executor executor, Runnable task) {
		this.executor = executor;
		this.task = task;
	}

	/** Creates a task that runs on the node thread, some time after the first request. */
	public static CoalescingTask delayed(Scheduler scheduler, long delayNanos, Runnable task) {
		return new CoalescingTask((due) -> scheduler.schedule(delayNanos, due), task);
	}

	public void request() {
		if (!this.isDue.get() && this.isDue.compareAndSet(false, true)) {
			this.executor.execute(() -> {
				this.isDue.set(false);
				this.task.run();
			});
		}
	}

}
