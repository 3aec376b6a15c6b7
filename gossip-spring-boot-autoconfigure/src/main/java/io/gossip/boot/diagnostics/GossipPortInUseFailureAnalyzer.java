package io.gossip.boot.diagnostics;

import io.gossip.GossipException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains a failed start: another process uses the port of the node. */
final class GossipPortInUseFailureAnalyzer extends AbstractFailureAnalyzer<GossipException.PortInUse> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, GossipException.PortInUse cause) {
		String description = "The gossip node failed to start. " + cause.getMessage() + ".";
		String action = "Identify and stop the process that listens on port " + cause.port()
				+ ", or set 'gossip.transport.port' to another port, or to 0 for any free port. If it is unset, the"
				+ " node uses the first free port from 7946 to 7955.";
		return new FailureAnalysis(description, action, cause);
	}

}
