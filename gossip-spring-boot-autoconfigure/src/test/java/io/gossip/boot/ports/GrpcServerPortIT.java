package io.gossip.boot.ports;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.gossip.GossipCluster;
import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.server.DefaultGrpcServerFactory;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

import static org.assertj.core.api.Assertions.assertThat;

class GrpcServerPortIT {

	@Test
	void theOthersLearnThePortOfTheGrpcServer() {
		try (ConfigurableApplicationContext one = TestNode.run(Grpc.class);
				ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.seed(one))) {
			String port = Integer.toString(one.getBean(GrpcServerLifecycle.class).getPort());
			TestNode.await("the port",
					() -> TestNode.cluster(two)
						.view()
						.members()
						.stream()
						.anyMatch((member) -> port.equals(member.metadata().get(ServiceMetadata.GRPC_PORT))));
		}
	}

	@Test
	void aServiceWithOnlyAGrpcServerIsAnInstanceAndServesOnForTheDrainDelay() throws Exception {
		try (ConfigurableApplicationContext one = TestNode.run(Nothing.class)) {
			ConfigurableApplicationContext two = TestNode.run(Grpc.class, TestNode.seed(one),
					"--spring.application.name=quotes", "--gossip.leave.drain-delay=1h");
			GrpcServerLifecycle server = two.getBean(GrpcServerLifecycle.class);
			GossipCluster cluster = TestNode.cluster(one);
			TestNode.await("an instance", () -> !cluster.view().instancesOf("quotes").isEmpty());
			assertThat(cluster.view().instancesOf("quotes").get(0).uri()).hasPort(server.getPort());
			Thread closing = new Thread(two::close);
			closing.start();
			TestNode.await("the delay", () -> Stream.of(closing.getStackTrace())
				.anyMatch((frame) -> frame.getClassName().endsWith("DrainDelay")));
			TestNode.await("no instance", () -> cluster.view().instancesOf("quotes").isEmpty());
			assertThat(server.isRunning()).isTrue();
			closing.interrupt();
			closing.join();
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Nothing {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipPortsAutoConfiguration.class)
	static class Grpc {

		@Bean
		GrpcServerLifecycle grpcServer(ApplicationEventPublisher publisher) {
			return new GrpcServerLifecycle(new DefaultGrpcServerFactory<>("127.0.0.1:0", List.of()), Duration.ZERO,
					publisher);
		}

	}

}
