package io.gossip.boot.ports;

import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.node.GossipNode;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.rsocket.context.RSocketServerInitializedEvent;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that publishes the ports of the
 * application's servers to the other members.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@ConditionalOnSingleCandidate(GossipNode.class)
public final class GossipPortsAutoConfiguration {

	GossipPortsAutoConfiguration() {
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(WebServerInitializedEvent.class)
	static class WebConfiguration {

		@Bean
		@ConditionalOnMissingBean
		WebServerPorts gossipWebServerPorts(GossipNode node, ApplicationContext context) {
			return new WebServerPorts(node, context);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(GrpcServerStartedEvent.class)
	static class GrpcConfiguration {

		@Bean
		@ConditionalOnMissingBean
		GrpcServerPort gossipGrpcServerPort(GossipNode node) {
			return new GrpcServerPort(node);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(RSocketServerInitializedEvent.class)
	static class RSocketConfiguration {

		@Bean
		@ConditionalOnMissingBean
		RSocketServerPort gossipRSocketServerPort(GossipNode node) {
			return new RSocketServerPort(node);
		}

	}

}
