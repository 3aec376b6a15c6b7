package io.gossip.internal.protocol.engine;

/**
 * Completes the join of this node when a seed or another member has answered, and tells
 * the parts that behave differently after a join.
 */
final class JoinCompletion {

	private final EngineParts parts;

	JoinCompletion(EngineParts parts) {
		this.parts = parts;
	}

	/**
	 * Checks whether this node has become a member, or must join again. The engine calls
	 * this method after each packet, timer or call, unless this node is a member and
	 * knows others.
	 */
	void update(long nowNanos) {
		if (this.parts.join.completeIfSettled(nowNanos, this.parts.rival.isChecking())) {
			this.parts.healing.onJoined(nowNanos);
			this.parts.syncs.lookCloser(nowNanos);
		}
		this.parts.join.resumeIfNeeded(nowNanos);
	}

}
