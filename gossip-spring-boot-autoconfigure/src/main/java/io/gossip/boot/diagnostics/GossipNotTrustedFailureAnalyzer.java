package io.gossip.boot.diagnostics;

import io.gossip.GossipException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Explains a failed start: no seed has let the node in, and its keys or certificates do
 * not match those of at least one seed.
 */
final class GossipNotTrustedFailureAnalyzer extends AbstractFailureAnalyzer<GossipException.NotTrusted> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, GossipException.NotTrusted cause) {
		String description = "The gossip node could not join, because its seeds do not trust it. " + cause.getMessage();
		String action = "If they belong to this cluster, use the same 'gossip.security' settings and 'gossip.cluster'."
				+ " Otherwise, correct 'gossip.seeds'.";
		return new FailureAnalysis(description, action, cause);
	}

}
