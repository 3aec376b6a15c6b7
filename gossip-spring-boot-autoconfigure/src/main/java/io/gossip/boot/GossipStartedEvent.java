package io.gossip.boot;

import io.gossip.GossipCluster;
import io.gossip.internal.runtime.NettyGossipCluster;

import org.springframework.context.ApplicationEvent;

/**
 * Published at every start of the node, after the node has bound its sockets. The node
 * may not have joined the cluster yet. Listeners without an {@code @Order} already find
 * the port in the property {@code local.gossip.port}.
 */
public class GossipStartedEvent extends ApplicationEvent {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an event.
	 * @param cluster the node
	 */
	public GossipStartedEvent(GossipCluster cluster) {
		super(cluster);
	}

	/** Returns the node. */
	public GossipCluster getCluster() {
		return (GossipCluster) getSource();
	}

	/**
	 * Returns the port that the node listens on. If {@code gossip.enabled} is false, this
	 * is the configured port, and nothing listens on it. If the application has its own
	 * implementation of {@link GossipCluster}, this is the port at which other members
	 * reach it.
	 */
	public int getPort() {
		return (getCluster() instanceof NettyGossipCluster node) ? node.boundPort()
				: getCluster().localMember().address().port();
	}

}
