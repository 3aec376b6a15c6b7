package io.gossip.internal.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;

import io.gossip.GossipException;

/**
 * Carries calls of the application to the node thread, and their results back. It is the
 * one place that implements the rules for plain methods and their {@code Async} twins.
 */
public final class NodeCalls {

	/** Only a blocked node thread or a stalled connection takes this long. */
	public static final Duration TIMEOUT = Duration.ofSeconds(30);

	/** A few, so that one continuation that blocks does not delay all others. */
	private static final int COMPLETION_THREADS = 4;

	private final Scheduler scheduler;

	private final Executor completions;

	private final Runnable onRefusal;

	private final Limit shared = Limit.ofCalls();

	/**
	 * Creates the calls of one node.
	 * @param onRefusal is run on any thread when a call exceeds its limit
	 */
	public NodeCalls(Scheduler scheduler, Runnable onRefusal) {
		this.scheduler = scheduler;
		this.onRefusal = onRefusal;
		this.completions = LimitedExecutor.elastic(scheduler, COMPLETION_THREADS);
	}

	/** Runs a call and waits for its result, or throws a {@link GossipException}. */
	public <T> T call(Call<T> call) {
		return call(call, TIMEOUT);
	}

	/** Like {@link #call(Call)}, for a call that may take longer. */
	public <T> T call(Call<T> call, Duration timeout) {
		checkMayBlock();
		try {
			return await(submit(call), timeout);
		}
		catch (TimeoutException ex) {
			throw new GossipException("The node did not finish the call within " + timeout.toMillis()
					+ " ms, so it may or may not take effect", ex);
		}
	}

	/** Runs an asynchronous call within the limit that the application's calls share. */
	public <T> CompletionStage<T> callAsync(Call<T> call) {
		return callAsync(call, this.shared, 1);
	}

	/**
	 * Runs a call unless that would exceed a limit, and completes the returned stage in
	 * the background. The call counts while it waits for the node thread and then for a
	 * background thread, but not while it waits for another member.
	 */
	public <T> CompletionStage<T> callAsync(Call<T> call, Limit limit, int cost) {
		if (!limit.room.tryAcquire(cost)) {
			return refuse(limit);
		}
		Runnable release = limit.releaseOnce(cost);
		return completedBy(this.completions, submit((result) -> {
			call.run(result);
			if (!result.isDone()) {
				release.run();
			}
		}), release);
	}

	/**
	 * Like {@link #callAsync(Call, Limit, int)}, for work that reaches the node thread
	 * through a queue of its own.
	 * @param queue takes the result to complete, and what to run if that has to wait for
	 * another member. It returns false if the node thread has ended.
	 */
	public <T> CompletionStage<T> enqueue(BiPredicate<CompletableFuture<T>, Runnable> queue, Limit limit, int cost) {
		if (!limit.room.tryAcquire(cost)) {
			return refuse(limit);
		}
		CompletableFuture<T> result = new CompletableFuture<>();
		Runnable release = limit.releaseOnce(cost);
		if (!queue.test(result, release)) {
			result.completeExceptionally(ended());
		}
		return completedBy(this.completions, result, release);
	}

	private <T> CompletionStage<T> refuse(Limit limit) {
		return CompletableFuture.<T>failedFuture(refuse(limit.name, limit.problem)).minimalCompletionStage();
	}

	private static IllegalStateException ended() {
		return new IllegalStateException("The node is closed, or its event loop is shut down");
	}

	/** Counts a call that exceeds a limit, and returns its exception. */
	public GossipException refuse(String limit, String problem) {
		this.onRefusal.run();
		return new GossipException.LimitReached(limit, problem);
	}

	/** Waits for a future, and rethrows its exception on the calling thread. */
	public <T> T await(Future<T> future, Duration timeout) throws TimeoutException {
		checkMayBlock();
		try {
			return this.scheduler.await(future, timeout);
		}
		catch (ExecutionException ex) {
			if (!(ex.getCause() instanceof RuntimeException cause)) {
				throw new GossipException("The node failed: " + ex.getCause(), ex.getCause());
			}
			if (cause instanceof GossipException || cause instanceof IllegalStateException) {
				// The stack trace of the node thread would not show who made the call.
				cause.fillInStackTrace();
			}
			throw cause;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new GossipException("Interrupted while waiting for the node; the call may still take effect", ex);
		}
	}

	/** Throws an {@link IllegalStateException} on the node thread. */
	public void checkMayBlock() {
		if (this.scheduler.isNodeThread()) {
			throw new IllegalStateException("This method blocks, so it must not be called"
					+ " on the node's event loop: use its Async twin, or call it from another thread");
		}
	}

	/**
	 * Runs a call. The future completes on the node thread, so it must not be handed to
	 * the application.
	 */
	public <T> CompletableFuture<T> submit(Call<T> call) {
		CompletableFuture<T> result = new CompletableFuture<>();
		boolean isAccepted = this.scheduler.execute(() -> {
			try {
				call.run(result);
			}
			catch (RuntimeException | Error ex) {
				result.completeExceptionally(ex);
			}
		});
		if (!isAccepted) {
			result.completeExceptionally(ended());
		}
		return result;
	}

	/** Returns a read-only stage whose continuations run on the given executor. */
	public static <T> CompletionStage<T> completedBy(Executor executor, CompletableFuture<T> source) {
		return completedBy(executor, source, () -> {
		});
	}

	private static <T> CompletionStage<T> completedBy(Executor executor, CompletableFuture<T> source, Runnable first) {
		return source.whenCompleteAsync((result, failure) -> first.run(), source.isDone() ? Runnable::run : executor)
			.minimalCompletionStage();
	}

	/**
	 * Limits the asynchronous calls that wait, so that a caller which is faster than the
	 * node neither exhausts the memory nor delays other calls for long.
	 *
	 * @param name see {@link GossipException.LimitReached#limit()}
	 * @param room what is left, in the unit of the calls' costs
	 * @param problem the message for a call that is refused
	 */
	public record Limit(String name, Semaphore room, String problem) {

		private static final int MAX_CALLS = 4096;

		public static Limit ofCalls() {
			return new Limit("asynchronous calls", new Semaphore(MAX_CALLS),
					"The call was refused, because " + MAX_CALLS
							+ " other asynchronous calls are waiting for this node to process them."
							+ " Wait for earlier calls to complete before you make more");
		}

		private Runnable releaseOnce(int cost) {
			AtomicInteger held = new AtomicInteger(cost);
			return () -> this.room.release(held.getAndSet(0));
		}

	}

	/** Work for the node thread, which completes the result at once or later. */
	@FunctionalInterface
	public interface Call<T> {

		/** Does the work. An exception fails the result. */
		void run(CompletableFuture<T> result);

		/** Returns a call that is complete when the work returns. */
		static Call<Void> of(Runnable work) {
			return (result) -> {
				work.run();
				result.complete(null);
			};
		}

	}

}
