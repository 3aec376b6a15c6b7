package io.gossip.boot.ports;

import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

class RSocketServerPortIT {

	@Test
	void aServiceWithOnlyAnRSocketServerIsAnInstanceAtItsPort() {
		try (ConfigurableApplicationContext one = TestNode.run(RSocket.class, TestNode.ALL_AUTO_CONFIGURATIONS,
				"--spring.application.name=quotes", "--gossip.leave.drain-delay=0s", "--spring.rsocket.server.port=0",
				"--spring.rsocket.server.address=127.0.0.1");
				ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.seed(one))) {
			String port = one.getEnvironment().getRequiredProperty("local.rsocket.server.port");
			TestNode.await("the port",
					() -> TestNode.cluster(two)
						.view()
						.instancesOf("quotes")
						.stream()
						.anyMatch((member) -> port.equals(member.metadata().get(ServiceMetadata.RSOCKET_PORT))
								&& member.uri().toString().endsWith(":" + port)));
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Nothing {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class RSocket {

	}

}
