package io.gossip.internal.runtime;

import java.util.concurrent.CompletableFuture;

import io.gossip.GossipException;
import org.jspecify.annotations.Nullable;

/**
 * The futures that tell callers when a node has joined, left or terminated. Each run of a
 * node has its own futures. They complete on the JDK's common pool, so callbacks never
 * run on the event loop.
 *
 * @param joined completes when the node has joined, or exceptionally if it cannot join
 * @param left completes when the node has left or stopped, or when its time to leave is
 * over
 * @param terminated completes when the node has stopped, or exceptionally after an
 * internal error
 */
record Milestones(CompletableFuture<@Nullable Void> joined, CompletableFuture<@Nullable Void> left,
		CompletableFuture<@Nullable Void> terminated) {

	Milestones() {
		this(new CompletableFuture<>(), new CompletableFuture<>(), new CompletableFuture<>());
	}

	void reachJoined() {
		reach(this.joined);
	}

	void reachLeft() {
		reach(this.left);
	}

	void refuse(GossipException reason) {
		miss(this.joined, reason);
	}

	void stop() {
		miss(this.joined, new GossipException("The node was stopped before it had joined"));
		reach(this.left);
		reach(this.terminated);
	}

	void fail(Throwable failure) {
		GossipException reason = new GossipException(
				"The node stopped because of an internal error (please report it): " + failure, failure);
		miss(this.joined, reason);
		reach(this.left);
		miss(this.terminated, reason);
	}

	private static void reach(CompletableFuture<@Nullable Void> future) {
		if (!future.isDone()) {
			future.defaultExecutor().execute(() -> future.complete(null));
		}
	}

	private static void miss(CompletableFuture<@Nullable Void> future, GossipException reason) {
		if (!future.isDone()) {
			future.defaultExecutor().execute(() -> future.completeExceptionally(reason));
		}
	}

}
