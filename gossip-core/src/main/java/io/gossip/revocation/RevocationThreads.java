package io.gossip.revocation;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The two threads of the revocations.
 *
 * @param reader calls the store, which may block
 * @param listeners calls the listeners, which may be slow
 */
record RevocationThreads(ScheduledThreadPoolExecutor reader, ExecutorService listeners) implements AutoCloseable {

	RevocationThreads(String node) {
		this(new ScheduledThreadPoolExecutor(1, daemon("gossip-revocations-" + node),
				new ThreadPoolExecutor.DiscardPolicy()),
				new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
						daemon("gossip-revoked-" + node), new ThreadPoolExecutor.DiscardPolicy()));
	}

	private static ThreadFactory daemon(String name) {
		return (task) -> {
			Thread thread = Executors.defaultThreadFactory().newThread(task);
			thread.setName(name);
			thread.setDaemon(true);
			return thread;
		};
	}

	/**
	 * Ends both threads. A read or a listener that is running may finish, but a read that
	 * takes longer than a second is interrupted.
	 */
	@Override
	public void close() {
		this.listeners.shutdown();
		this.reader.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
		this.reader.shutdown();
		try {
			if (!this.reader.awaitTermination(1, TimeUnit.SECONDS)) {
				this.reader.shutdownNow();
			}
		}
		catch (InterruptedException ex) {
			this.reader.shutdownNow();
			Thread.currentThread().interrupt();
		}
	}

}
