package io.gossip.internal.support;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.netty.util.concurrent.DefaultThreadFactory;

/**
 * A factory for the daemon threads of a pool that has only one thread at a time. All
 * threads get the same name.
 */
public final class DaemonThreads extends DefaultThreadFactory {

	private static final long IDLE_MILLIS = 500;

	private final String name;

	public DaemonThreads(String name) {
		super(name, true);
		this.name = name;
	}

	/**
	 * Creates a pool of one thread, which ends when it is idle.
	 * @param waitingMax the maximum number of waiting tasks; further tasks are dropped
	 */
	public static ThreadPoolExecutor oneAtATime(int waitingMax, ThreadFactory threads) {
		ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, IDLE_MILLIS, TimeUnit.MILLISECONDS,
				new ArrayBlockingQueue<>(waitingMax), threads, new ThreadPoolExecutor.DiscardPolicy());
		executor.allowCoreThreadTimeOut(true);
		return executor;
	}

	@Override
	protected Thread newThread(Runnable task, String numberedName) {
		return super.newThread(task, this.name);
	}

}
