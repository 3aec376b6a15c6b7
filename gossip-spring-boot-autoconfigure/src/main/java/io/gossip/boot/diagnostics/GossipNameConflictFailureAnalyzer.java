package io.gossip.boot.diagnostics;

import io.gossip.GossipException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Explains a failed start: the node is required to join, but another live node has the
 * same name.
 */
final class GossipNameConflictFailureAnalyzer extends AbstractFailureAnalyzer<GossipException.NameConflict> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, GossipException.NameConflict cause) {
		String description = "The gossip node was rejected. " + cause.getMessage();
		String action = "Give each instance a 'gossip.node.name' of its own, such as the name of its host or pod"
				+ " (gossip.node.name=${HOSTNAME}). If it is unset, the name is random. If the other node is an old"
				+ " process, stop it.";
		return new FailureAnalysis(description, action, cause);
	}

}
