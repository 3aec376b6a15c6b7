package io.gossip.boot;

import io.gossip.node.GossipNode;

import org.springframework.context.ApplicationEvent;

/**
 * Published each time the node starts, after it has bound its sockets, and possibly
 * before it has joined. Listeners without an {@code @Order} can already read the port
 * from the property {@code local.gossip.port}. As with Spring's own lifecycle events,
 * listeners run on the starting thread, and an exception from one of them aborts the
 * startup.
 */
public class GossipStartedEvent extends ApplicationEvent {

	private static final long serialVersionUID = 1L;

	/** Creates the event for a node that has been started. */
	public GossipStartedEvent(GossipNode node) {
		super(node);
	}

	/** Returns the node that has started. */
	public GossipNode getNode() {
		return (GossipNode) getSource();
	}

	/**
	 * Returns the port that the node listens on. If {@code gossip.enabled} is false,
	 * nothing listens on it.
	 */
	public int getPort() {
		return getNode().diagnostics().boundPort();
	}

}
