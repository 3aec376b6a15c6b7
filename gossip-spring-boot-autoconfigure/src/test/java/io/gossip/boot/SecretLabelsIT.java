package io.gossip.boot;

import java.util.List;

import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.GossipConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Credentials in labels, as Spring Boot Admin takes them, are published but never shown.
 */
@ExtendWith(OutputCaptureExtension.class)
class SecretLabelsIT {

	@Test
	void onlyDiscoveryHasThePassword(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext admin = start("admin", "--gossip.seeds=");
				ConfigurableApplicationContext orders = start("orders", TestNode.seed(admin))) {
			DiscoveryClient discovery = admin.getBean(DiscoveryClient.class);
			TestNode.await("the instance", () -> !discovery.getInstances("orders").isEmpty());
			assertThat(discovery.getInstances("orders").get(0).getMetadata()).containsEntry("user.password", "hunter2");
			TestNode.cluster(orders).putMetadata("user.password", "hunter3");
			TestNode.await("the event",
					() -> TestNode.get(admin, "/actuator/gossip").body().contains("user.password: "));
			for (String endpoint : List.of("gossip", "gossip/orders", "gossiptargets", "env")) {
				assertThat(TestNode.get(admin, "/actuator/" + endpoint).body()).as(endpoint)
					.contains("alice", "******")
					.doesNotContain("hunter");
			}
			assertThat(List
				.of(discovery.getInstances("orders"), orders.getBean(Registration.class), TestNode.node(orders),
						TestNode.node(orders).config(), TestNode.cluster(admin).view().all())
				.toString()).doesNotContain("hunter");
		}
		assertThat(output).doesNotContain("hunter");
	}

	@ParameterizedTest
	@CsvSource({ "user.password, true", "API_KEY, true", "apiKey, true", "client-secret, true", "db_pass, true",
			"accessToken, true", "credentials.basic, true", "dbPass, true", "basicAuth, true", "apiKeyValue, true",
			"user.name, false", "keyspace, false", "author, false", "bypass, false" })
	void theNameDecidesWhatIsASecret(String name, boolean isSecret) {
		assertThat(GossipConfig.builder().metadata(name, "hunter2").build().toString())
			.contains(name + "=" + (isSecret ? "******" : "hunter2"));
	}

	private static ConfigurableApplicationContext start(String name, String seeds) {
		return TestNode.web(Application.class, seeds, "--spring.application.name=" + name, "--gossip.node.name=" + name,
				"--gossip.node.metadata.user.name=alice", "--gossip.node.metadata.user.password=hunter2",
				"--management.endpoints.web.exposure.include=*", "--management.endpoint.env.show-values=always");
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
