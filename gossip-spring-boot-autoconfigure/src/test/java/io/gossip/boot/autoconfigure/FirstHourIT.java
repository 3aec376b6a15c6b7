package io.gossip.boot.autoconfigure;

import io.gossip.boot.GossipNodeBuilderCustomizer;
import io.gossip.node.GossipNode;
import io.gossip.testing.SlowMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks what a new user reads in the log, also after typical mistakes. */
@ExtendWith(OutputCaptureExtension.class)
class FirstHourIT {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
		.withPropertyValues(TestNode.properties());

	@Test
	void aFirstStartSaysInOneLineThatItStaysOnLoopbackAndWarnsOfNothing(CapturedOutput output) {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
			.withPropertyValues("gossip.transport.port=0", "gossip.leave.drain-delay=0")
			.run((context) -> TestNode.await("the line", () -> output.getAll().contains("is the first member")));
		assertThat(output).contains("is the first member of cluster 'default'")
			.doesNotContain("ERROR", "allow-unencrypted");
		assertThat(SlowMachine.unexplainedIn(output.getAll())).isEmpty();
		assertThat(output.getAll().lines().filter((line) -> line.contains("loopback"))).singleElement()
			.asString()
			.contains("INFO", "listens on 127.0.0.1:", "gossip.security.key");
	}

	@Test
	void aDisabledNodeSaysSoOnceAndNothingAboutAddressesOrMembers(CapturedOutput output) {
		this.runner.withPropertyValues("gossip.enabled=false", "gossip.seeds=orders-1").run((context) -> {
			TestNode.cluster(context).values().put("flag", "on");
			TestNode.await("the line", () -> output.getAll().contains("'flag' was set"));
		});
		assertThat(output).containsOnlyOnce("gossip.enabled=false")
			.contains("Gossip is disabled")
			.doesNotContain("127.0.0.1", "orders-1", "member", "cluster");
	}

	@Test
	void theLogOfARunningNodeNeverNamesTheWayAroundTheKey(CapturedOutput output) {
		this.runner.withPropertyValues("gossip.security.allow-unencrypted=true", "gossip.security.allow-encrypted=true")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("Its packets are not encrypted", "does not exist")
			.doesNotContain("allow-unencrypted");
	}

	@Test
	void anAdvertisedAddressThatOtherHostsCannotReachIsPointedOut(CapturedOutput output) {
		this.runner
			.withPropertyValues("gossip.transport.bind-address=0.0.0.0", "gossip.transport.advertise-address=127.0.0.1",
					"gossip.security.allow-unencrypted=true")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("Only members on the same host", "at 127.0.0.1:",
				"set gossip.transport.advertise-address");
	}

	@ParameterizedTest
	@ValueSource(strings = { "169.254.10.20", "[fe80::1]" })
	void anAdvertisedAddressOfTheLinkIsPointedOut(String address, CapturedOutput output) {
		this.runner
			.withPropertyValues("gossip.transport.advertise-address=" + address,
					"gossip.security.allow-unencrypted=true")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("Only members on the same link", "set gossip.transport.advertise-address");
	}

	@Test
	void theLogNamesWhoJoinsWhoFailsAndWhoRemains(CapturedOutput output) {
		try (SimulatedApplications applications = new SimulatedApplications()) {
			applications.start(Nothing.class);
			applications.start(Nothing.class);
			assertThat(output).contains(") joined. 2 members: node-0, node-1", "joined cluster 'default-",
					"'. 2 members: node-0, node-1");
			applications.world().node(1).crash();
			applications.run(10);
			assertThat(output)
				.containsPattern("(?s)WARN .*node-1 [^ ]+ failed: the process has ended .*. 1 member: node-0");
		}
	}

	@ParameterizedTest
	@CsvSource({ "gossip.seed, gossip.seeds", "gossip.port, gossip.transport.port", "gossip.name, gossip.node.name",
			"gossip.transport.max-frame-sise, gossip.advanced.transport.max-frame-size",
			"gossip.anti-entropy.interval, gossip.advanced.anti-entropy.interval",
			"gossip.advanced.leave.timeout, gossip.leave.timeout", "gossip.metadata.v, gossip.node.metadata.v",
			"gossip.advancd.healing.interval, gossip.advanced.healing.interval" })
	void anUnknownPropertyIsNamedWithTheOneThatWasMeant(String wrong, String right, CapturedOutput output) {
		this.runner.withPropertyValues(wrong + "=1").run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce("The property '" + wrong + "'")
			.contains("does not exist and has no effect. Did you mean '" + right + "'?");
	}

	@Test
	void propertiesThatExistAreNoReasonToWarn(CapturedOutput output) {
		this.runner
			.withPropertyValues("gossip.seeds[0]=localhost", "gossip.node.metadata.role=reader",
					"gossip.test.isolated=false", "gossip.advanced.antiEntropy.interval=20s", "gossiping.seed=1")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("does not exist");
	}

	@Test
	void aShorterProbeIntervalAloneIsEnough() {
		this.runner
			.withPropertyValues("gossip.failure-detection.probe-interval=500ms",
					"gossip.advanced.failure-detection.probe-timeout=")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void writesBeyondTheLimitAreAWarningEvenIfNobodyLooksAtTheirResults(CapturedOutput output) {
		try (ConfigurableApplicationContext one = TestNode.run(Nothing.class)) {
			TestNode.awaitAlive(one, 1);
			for (int i = 0; i < 1000; i++) {
				TestNode.cluster(one).values().putAsync("flag", "on");
			}
			TestNode.await("the warning", () -> output.getAll().contains("rejected a write"));
		}
		assertThat(output).containsOnlyOnce("because it reached gossip.advanced.limits.max-broadcasts-per-second");
	}

	@Test
	void severalNodeBeansAreNamedWithWhatToDo(CapturedOutput output) {
		this.runner.withUserConfiguration(TwoNodes.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("There are 2 GossipNode beans: blue, green.",
				"Mark the one that the application should use as @Primary");
	}

	@Test
	void anOwnNodeBeanIsToldOfTheCustomizer(CapturedOutput output) {
		this.runner.withUserConfiguration(OneNode.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("The GossipNode bean 'mine' is the application's own",
				"define a GossipNodeBuilderCustomizer");
	}

	@Test
	void aCustomizerReachesTheBuilderOfTheNode() {
		this.runner.withUserConfiguration(Customizing.class)
			.run((context) -> assertThat(TestNode.cluster(context).localMember().name()).isEqualTo("customized"));
	}

	@Configuration(proxyBeanMethods = false)
	static class Nothing {

	}

	@Configuration(proxyBeanMethods = false)
	static class TwoNodes {

		@Bean
		GossipNode blue() {
			return GossipNode.builder().build();
		}

		@Bean
		GossipNode green() {
			return GossipNode.builder().build();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OneNode {

		@Bean
		GossipNode mine() {
			return GossipNode.builder().standalone().build();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Customizing {

		@Bean
		GossipNodeBuilderCustomizer naming() {
			return (builder) -> builder.name("customized");
		}

	}

}
