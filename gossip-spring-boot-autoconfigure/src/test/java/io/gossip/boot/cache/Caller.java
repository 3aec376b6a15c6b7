package io.gossip.boot.cache;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

import io.gossip.testing.Eventually;

/** A call of a cache on a thread of its own, which the test can hold at a pause. */
final class Caller {

	private final CompletableFuture<Void> paused = new CompletableFuture<>();

	private final CompletableFuture<Void> resumed = new CompletableFuture<>();

	private final FutureTask<Object> result;

	private final Thread thread;

	private Caller(Function<Runnable, Object> script) {
		this.result = new FutureTask<>(() -> script.apply(() -> {
			this.paused.complete(null);
			this.resumed.join();
		}));
		this.thread = new Thread(this.result);
		this.thread.setDaemon(true);
		this.thread.start();
	}

	/** Starts a script, and returns when it has reached the pause that it is given. */
	static Caller paused(Function<Runnable, Object> script) {
		Caller caller = new Caller(script);
		Eventually.eventually("the caller pauses", caller.paused::isDone);
		return caller;
	}

	/** Starts a script, and returns when it waits for a future, as at its pause. */
	static Caller waiting(Function<Runnable, Object> script) {
		Caller caller = new Caller(script);
		Eventually.eventually("the caller waits",
				() -> LockSupport.getBlocker(caller.thread) instanceof CompletableFuture.AsynchronousCompletionTask);
		return caller;
	}

	/** Runs an action to its end on another thread. */
	static void onAnotherThread(Runnable action) {
		new Caller((pause) -> {
			action.run();
			return null;
		}).finish();
	}

	/** Lets the call pass its pause, and returns its result. */
	Object finish() {
		this.resumed.complete(null);
		try {
			return this.result.get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

}
