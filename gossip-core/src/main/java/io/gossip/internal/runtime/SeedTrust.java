package io.gossip.internal.runtime;

import io.gossip.GossipException;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.diagnostics.ProtocolObserver;
import org.jspecify.annotations.Nullable;

/**
 * Tells the application why the node cannot join, if the keys or certificates of the node
 * and its seeds do not match. The future that {@code GossipCluster.joined()} has returned
 * then fails. The node still keeps trying to join.
 */
final class SeedTrust implements ProtocolObserver, RejectedPeers.Sink {

	private final NodeLog log;

	private final Milestones milestones;

	private @Nullable String mismatch;

	SeedTrust(NodeLog log, Milestones milestones) {
		this.log = log;
		this.milestones = milestones;
	}

	@Override
	public void onRefused(String sentence, boolean isAsked) {
		this.log.refusedPeer(sentence, isAsked);
	}

	@Override
	public void onMismatch(String sentence) {
		this.mismatch = sentence;
	}

	/**
	 * Handles a failed attempt to join. If a seed was refused because of its key or
	 * certificate, the application gets that reason.
	 */
	@Override
	public void onJoinAttempt(int attempt, long retryDelayNanos) {
		if (this.mismatch != null) {
			this.milestones.refuse(new GossipException.NotTrusted(this.mismatch));
			this.mismatch = null;
		}
	}

}
