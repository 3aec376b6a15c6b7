package io.gossip.boot.diagnostics;

import io.gossip.GossipException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains a failed start: another live node has the same name. */
final class GossipNameConflictFailureAnalyzer extends AbstractFailureAnalyzer<GossipException.NameConflict> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, GossipException.NameConflict cause) {
		String description = "The gossip node was rejected. " + cause.getMessage();
		String action = "Give each instance a 'gossip.node.name' of its own, such as its service and its host or pod"
				+ " (gossip.node.name=orders-${HOSTNAME})."
				+ " That includes the old and the new instance of a rolling update."
				+ " If it is unset, the name is random. To reuse a name, stop the old process first.";
		return new FailureAnalysis(description, action, cause);
	}

}
