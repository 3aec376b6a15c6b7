package io.gossip.boot.diagnostics;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;

import io.gossip.NodePhase;
import io.gossip.boot.GossipConfigCustomizer;
import io.gossip.boot.GossipJoinFailedException;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.Settings;
import io.gossip.diagnostics.NodeStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.mock.env.MockEnvironment;

import static io.gossip.testing.TestKeys.KEY;
import static io.gossip.testing.TestKeys.OTHER_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

@ExtendWith(OutputCaptureExtension.class)
class GossipFailureAnalyzersIT {

	@Test
	void aPortInUseIsNamedWithWhatToDo(CapturedOutput output) throws IOException {
		try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			int port = taken.getLocalPort();
			assertFailsToStart(Application.class, "--gossip.transport.port=" + port);
			assertThat(output).contains("APPLICATION FAILED TO START")
				.contains("The gossip node failed to start. Port " + port)
				.contains("Identify and stop the process that listens on port " + port
						+ ", or set 'gossip.transport.port' to another port");
		}
	}

	@Test
	void anInvalidSettingIsNamedWithItsValueItsRuleAndItsOrigin(CapturedOutput output) {
		assertFailsToStart(Application.class, "--gossip.advanced.failure-detection.probe-timeout=2s");
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains(
					"The property 'gossip.advanced.failure-detection.probe-timeout' is 2s, which is not valid: it must"
							+ " not exceed half of failure-detection.probe-interval, which is 1s;"
							+ " lengthen the interval or shorten the timeout.")
			.contains("Origin: \"gossip.advanced.failure-detection.probe-timeout\" from property source"
					+ " \"commandLineArgs\"")
			.contains("Set 'gossip.advanced.failure-detection.probe-timeout' to a valid value");
	}

	@Test
	void anInvalidSettingOfACustomizerIsNotBlamedOnAProperty(CapturedOutput output) {
		assertFailsToStart(CustomizedApplication.class);
		assertThat(output).contains("The property 'gossip.leave.timeout' is -1s")
			.contains("comes from a GossipConfigCustomizer bean");
	}

	@Test
	void tooMuchMetadataIsTracedToThePropertiesBelowTheName(CapturedOutput output) {
		assertFailsToStart(Application.class, "--gossip.advanced.limits.max-metadata-size=16",
				"--gossip.node.metadata.text=longer-than-sixteen-bytes");
		assertThat(output).contains("The property 'gossip.node.metadata' is")
			.contains("must not exceed advanced.limits.max-metadata-size, which is 16")
			.contains("Origin: properties below this name in");
	}

	@Test
	void aSeedThatIsNoneIsAnInvalidSetting(CapturedOutput output) {
		assertFailsToStart(Application.class, "--gossip.seeds=10.0.0.1:99999");
		assertThat(output)
			.contains("The property 'gossip.seeds' is '10.0.0.1:99999', which is not valid: it must be"
					+ " host, host:port or [ipv6]:port with a port of 1 to 65535")
			.contains("Name members by host and gossip port, such as host-a:7946");
	}

	@Test
	void aSeedOnAnotherHostWithoutAKeyFailsTheStartAndShowsHowToGetOne(CapturedOutput output) {
		assertFailsToStart(Application.class, "--gossip.seeds=localhost,host-a");
		assertThat(output)
			.contains("APPLICATION FAILED TO START", "The property 'gossip.security.key' is not set",
					"the seed 'host-a'", "openssl rand -base64 32", "gossip.security.allow-unencrypted=true",
					"GOSSIP_SECURITY_KEY")
			.doesNotContain("customizer");
	}

	@Test
	void aStateDirectoryThatCannotBeCreatedFailsTheStartWithItsOrigin(CapturedOutput output) {
		assertFailsToStart(Application.class, "--gossip.node.name=n", "--gossip.node.state-directory=pom.xml/below");
		assertThat(output).contains("The property 'gossip.node.state-directory' is '" + Path.of("pom.xml/below") + "'")
			.contains("must be a directory that this process can create and write to")
			.contains("Origin: \"gossip.node.state-directory\" from property source \"commandLineArgs\"")
			.contains("a volume that outlives the container");
	}

	@Test
	void aKeyThatIsNot32BytesInBase64IsExplainedButNotShown(CapturedOutput output) {
		String password = "correct-horse-battery-staple";
		assertFailsToStart(Application.class, "--gossip.security.key=" + password);
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("The property 'gossip.security.key' is not in Base64, which is not valid: it must be 32 random"
					+ " bytes in Base64; generate a key with: openssl rand -base64 32.")
			.contains("Origin: \"gossip.security.key\" from property source \"commandLineArgs\"")
			.contains("All members of the cluster need the same key.")
			.doesNotContain("correct-horse");
	}

	@Test
	void aKeyThatIsAnExampleIsExplainedButNotShown(CapturedOutput output) {
		String example = Base64.getEncoder().encodeToString("0123012301230123".repeat(2).getBytes());
		assertFailsToStart(Application.class, "--gossip.security.key=" + example);
		assertThat(output)
			.contains("The property 'gossip.security.key' is an example with only 4 different byte values")
			.contains("openssl rand -base64 32")
			.doesNotContain(example.substring(0, 8));
	}

	@Test
	void twoKeysWithOneIdAreExplainedButNotShown(CapturedOutput output) {
		assertFailsToStart(Application.class, "--gossip.security.key=" + KEY, "--gossip.security.previous-key=" + KEY);
		assertThat(output).contains("The property 'gossip.security.previous-key' is a key with the id ")
			.contains("it must not have the same id as security.key: if both are the same key, remove this one")
			.contains("It is needed only while the key is rotated.")
			.doesNotContain(KEY.substring(0, 8));
	}

	@Test
	void aClusterIsEncryptedFirstAndRotatesItsKeyLater(CapturedOutput output) {
		assertFailsToStart(Application.class, "--gossip.security.key=" + KEY,
				"--gossip.security.previous-key=" + OTHER_KEY, "--gossip.security.accept-plaintext=true");
		assertThat(output)
			.contains("The property 'gossip.security.accept-plaintext' is true, which is not valid: it must not be"
					+ " set" + " together with security.previous-key: finish introducing encryption before you"
					+ " rotate the key.")
			.contains("It is needed only while a running cluster gets its first key.")
			.doesNotContain(KEY.substring(0, 8), OTHER_KEY.substring(0, 8));
	}

	@Test
	void anAddressThatNobodyCanSendToIsNoneToAdvertise(CapturedOutput output) {
		assertFailsToStart(Application.class, "--gossip.transport.advertise-address=0.0.0.0",
				"--gossip.security.allow-unencrypted=true");
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains(
					"The property 'gossip.transport.advertise-address' is '0.0.0.0', which is not valid: it must be an"
							+ " address that other members can send to")
			.contains("Origin: \"gossip.transport.advertise-address\" from property source \"commandLineArgs\"")
			.contains("gossip.transport.advertise-address=${POD_IP}");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aNameInUseFailsTheStart(boolean mustJoin, CapturedOutput output) {
		try (ConfigurableApplicationContext one = TestNode.run(Nothing.class);
				ConfigurableApplicationContext first = TestNode.run(Nothing.class, TestNode.seed(one),
						"--gossip.node.name=same")) {
			TestNode.awaitAlive(one, 2);
			TestNode.awaitAlive(first, 2);
			assertThatException().isThrownBy(
					() -> TestNode
						.run(Nothing.class, TestNode.seed(one), "--gossip.node.name=same",
								"--gossip.join.required=" + mustJoin, "--gossip.join.timeout=1h")
						.close());
			assertThat(output).contains("APPLICATION FAILED TO START")
				.contains("The gossip node was rejected. The name 'same' is taken in cluster 'default'")
				.contains("Give each instance a 'gossip.node.name' of its own", "gossip.node.name=orders-${HOSTNAME}");
		}
	}

	@Test
	void seedsThatDoNotAnswerFailTheStartOfANodeThatHasToJoin(CapturedOutput output) {
		assertFailsToStart(Application.class, "--gossip.seeds=127.0.0.1:1", "--gossip.cluster=blue",
				"--gossip.join.required=true", "--gossip.join.timeout=300ms");
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("The gossip node could not join cluster 'blue'. No attempt has succeeded within 300 ms")
			.contains("Seeds: 127.0.0.1:1")
			.contains("Check that the seeds run, that 'gossip.cluster' is 'blue' and 'gossip.security.key' the same");
	}

	@Test
	void aSeedWithAnotherKeyFailsTheStartOfANodeThatHasToJoinAndIsNamed(CapturedOutput output) {
		try (ConfigurableApplicationContext seed = TestNode.run(Nothing.class, "--gossip.security.key=" + KEY)) {
			assertFailsToStart(Application.class, TestNode.seed(seed), "--gossip.security.key=" + OTHER_KEY,
					"--gossip.join.required=true", "--gossip.join.timeout=1h");
			assertThat(output).contains("APPLICATION FAILED TO START")
				.containsPattern("could not join, because its seeds do not trust it. Cannot decrypt packets from"
						+ " 127.0.0.1:[0-9]+: it uses key [0-9a-f]{4}, but this node has key [0-9a-f]{4}")
				.contains("If they belong to this cluster, use the same 'gossip.security' settings")
				.doesNotContain(KEY.substring(0, 8), OTHER_KEY.substring(0, 8));
		}
	}

	@Test
	void seedsOfAnotherClusterAreToldApartFromSilentOnes() {
		NodeStatus status;
		try (ConfigurableApplicationContext red = TestNode.run(Nothing.class, "--gossip.cluster=red");
				ConfigurableApplicationContext blue = TestNode.run(Nothing.class, "--gossip.cluster=blue",
						TestNode.SHORT_JOIN_ATTEMPTS, TestNode.seed(red))) {
			TestNode.await("a packet of another cluster",
					() -> TestNode.status(blue).drops().containsKey("wrong-cluster"));
			status = TestNode.status(blue);
		}
		MockEnvironment environment = new MockEnvironment().withProperty("gossip.cluster", "blue")
			.withProperty("gossip.seeds[0]", "host-a:7946")
			.withProperty("gossip.seeds[1]", "host-b:7946")
			.withProperty("gossip.seeds[2]", "file:/etc/seeds");
		FailureAnalysis analysis = new GossipJoinFailureAnalyzer(environment)
			.analyze(new GossipJoinFailedException(Duration.ofSeconds(30), status));
		assertThat(analysis).isNotNull();
		assertThat(analysis.getDescription()).contains("The gossip node could not join cluster 'blue'.",
				"attempts: " + status.joinAttempts(), "Seeds: host-a:7946, host-b:7946, file:/etc/seeds",
				"Packets of another cluster that arrived meanwhile: " + status.drops().get("wrong-cluster"));
		assertThat(analysis.getAction()).startsWith("The seeds run, but their cluster has another name."
				+ " If they belong to this cluster, set 'gossip.cluster' (now 'blue') to the same name on all nodes");
	}

	@Test
	void aNodeThatHasToJoinIsAMemberWhenTheApplicationIsUp() {
		try (ConfigurableApplicationContext one = TestNode.run(Nothing.class);
				ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.seed(one),
						"--gossip.join.required=true")) {
			assertThat(TestNode.node(two).phase()).isEqualTo(NodePhase.JOINED);
			assertThat(TestNode.cluster(two).view().size()).isEqualTo(2);
			assertThat(one.isActive()).isTrue();
		}
	}

	private static void assertFailsToStart(Class<?> source, String... arguments) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(source).web(WebApplicationType.NONE)
			.properties("gossip.transport.bind-address=127.0.0.1", "gossip.transport.port=0");
		assertThatException().isThrownBy(() -> application.run(arguments).close());
	}

	@Configuration(proxyBeanMethods = false)
	static class Nothing {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	static class Application {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	static class CustomizedApplication {

		@Bean
		GossipConfigCustomizer negativeTimeout() {
			return (builder) -> builder.set(Settings.LEAVE_TIMEOUT, Duration.ofSeconds(-1));
		}

	}

}
