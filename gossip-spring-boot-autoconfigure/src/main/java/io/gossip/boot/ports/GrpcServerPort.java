package io.gossip.boot.ports;

import io.gossip.ServiceMetadata;
import io.gossip.node.GossipNode;

import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * Publishes the port of the gRPC server as {@code grpc.port}. A gRPC service within the
 * web server has no port of its own, so nothing is published for it.
 */
final class GrpcServerPort extends PublishedPorts implements ApplicationListener<GrpcServerStartedEvent> {

	GrpcServerPort(GossipNode node) {
		super(node);
	}

	@Override
	public void onApplicationEvent(GrpcServerStartedEvent event) {
		publish(ServiceMetadata.GRPC_PORT, event.getPort());
	}

}
