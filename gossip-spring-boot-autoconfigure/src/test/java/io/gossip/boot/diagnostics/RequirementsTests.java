package io.gossip.boot.diagnostics;

import io.gossip.node.GossipNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

class RequirementsTests {

	@Test
	void springBoot3IsRejectedInOneSentence() {
		assertThatIllegalStateException().isThrownBy(() -> SpringBootVersionCheck.check("3.5.16"))
			.withMessageStartingWith(
					"The gossip starter needs Spring Boot 4.0 or later, but this application runs on 3.5.16.");
		assertThatNoException().isThrownBy(() -> SpringBootVersionCheck.check("10.0.0"));
	}

	@Test
	void aLoadBalancedClientWithoutALoadBalancerFailsTheStart() {
		ApplicationContextRunner runner = new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(GossipLoadBalancerCheckAutoConfiguration.class))
			.withBean(GossipNode.class, () -> Simulation.builder().nodes(1).build().node(0).gossipNode())
			.withClassLoader(new FilteredClassLoader("org.springframework.cloud.loadbalancer"));
		runner.run((context) -> assertThat(context).hasNotFailed());
		runner.withUserConfiguration(Caller.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("'client' is @LoadBalanced", "spring-cloud-starter-loadbalancer"));
	}

	static class Caller {

		@Bean
		@LoadBalanced
		RestClient.Builder client() {
			return RestClient.builder();
		}

	}

}
