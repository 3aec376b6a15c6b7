package io.gossip.boot.ports;

import java.net.InetSocketAddress;

import io.gossip.ServiceMetadata;
import io.gossip.node.GossipNode;

import org.springframework.boot.rsocket.context.RSocketServerInitializedEvent;
import org.springframework.context.ApplicationListener;

/**
 * Publishes the port of the RSocket server as {@code rsocket.port}. An RSocket endpoint
 * within the web server has no port of its own, so nothing is published for it.
 */
final class RSocketServerPort extends PublishedPorts implements ApplicationListener<RSocketServerInitializedEvent> {

	RSocketServerPort(GossipNode node) {
		super(node);
	}

	@Override
	public void onApplicationEvent(RSocketServerInitializedEvent event) {
		InetSocketAddress address = event.getServer().address();
		if (address != null) {
			publish(ServiceMetadata.RSOCKET_PORT, address.getPort());
		}
	}

}
