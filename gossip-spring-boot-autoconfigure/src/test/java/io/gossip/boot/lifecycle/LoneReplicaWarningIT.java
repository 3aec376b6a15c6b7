package io.gossip.boot.lifecycle;

import java.util.List;
import java.util.Map;

import io.gossip.boot.GossipNodeBuilderCustomizer;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.SeedProvider;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/** Which applications on a cloud platform are watched for staying alone. */
@SpringBootTest(classes = TestNode.Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE,
		properties = "spring.main.cloud-platform=kubernetes")
class LoneReplicaWarningIT {

	private final ApplicationContextRunner deployed = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
		.withPropertyValues(TestNode.properties())
		.withPropertyValues("spring.main.cloud-platform=kubernetes",
				"gossip.security.key=q3Jk0b5m8VnXc2PzR7tYw1LsD9fGh4AeU6iO0xNvBjM=");

	private static boolean isWatched(ApplicationContext context) {
		return LoneReplicaWarning.appliesTo(TestNode.node(context), context.getEnvironment());
	}

	@Test
	void anEmptyEnvironmentVariableForTheSeedsFailsTheStart() {
		this.deployed
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new SystemEnvironmentPropertySource("systemEnvironment", Map.of("GOSSIP_SEEDS", ""))))
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("Set the variable"));
	}

	@ParameterizedTest
	@CsvSource({ "gossip.seeds=, true", "gossip.seeds=localhost:1, true", "gossip.enabled=false, false",
			"spring.main.cloud-platform=none, false" })
	void aKeyAloneDoesNotExemptAnApplication(String property, boolean isWatched) {
		this.deployed.withPropertyValues(property)
			.run((context) -> assertThat(isWatched(context)).isEqualTo(isWatched));
	}

	@ParameterizedTest
	@CsvSource({ "127.0.0.2:7947, true", "[::1], true", "optional:localhost, true", "gossip, false",
			"shop-gossip:7946, false", "192.0.2.1, false", "file:seeds.txt, false", "srv:_gossip._udp.test, false" })
	void anySeedBeyondLoopbackCountsAsRemote(String seed, boolean isLoopback) {
		try (GossipNode node = GossipNode.builder().seeds("localhost", seed).build()) {
			assertThat(node.lacksRemoteSeeds()).isEqualTo(isLoopback);
		}
	}

	@Test
	void aProviderExemptsAnApplicationUnlessACustomizerReplacesIt() {
		ApplicationContextRunner provided = this.deployed.withBean(SeedProvider.class, () -> List::of);
		provided.run((context) -> assertThat(isWatched(context)).isFalse());
		provided.withBean(GossipNodeBuilderCustomizer.class, () -> (builder) -> builder.seeds("localhost:1"))
			.run((context) -> assertThat(isWatched(context)).isTrue());
	}

	@ParameterizedTest
	@CsvSource({ "0, true", "1, false" })
	void aServiceOfSystemdIsWatchedButNotAProcessThatInheritsItsVariable(long offset, boolean isWatched) {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
			.withPropertyValues(TestNode.properties())
			.withPropertyValues("spring.main.cloud-platform=")
			.withPropertyValues("SYSTEMD_EXEC_PID=" + (ProcessHandle.current().pid() + offset))
			.run((context) -> assertThat(isWatched(context)).isEqualTo(isWatched));
	}

	@Test
	void anIsolatedTestIsExempt(@Autowired ApplicationContext context) {
		assertThat(TestNode.node(context).lacksRemoteSeeds()).isTrue();
		assertThat(isWatched(context)).isFalse();
	}

}
