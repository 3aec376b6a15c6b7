package io.gossip.boot.ports;

import java.time.Duration;
import java.util.Map;

import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** The address at which other instances call this one. */
class HttpAddressIT {

	private static Member published(String... arguments) {
		try (ConfigurableApplicationContext context = TestNode.web(Web.class, arguments)) {
			return TestNode.cluster(context).localMember();
		}
	}

	@Tag("system") // macOS has only one loopback address
	@Test
	void theAddressOfTheWebServerWinsOverThatOfGossip() {
		assertThat(published("--server.address=127.0.0.2").uri()).hasHost("127.0.0.2");
		assertThat(published("--server.address=0.0.0.0").metadata()).doesNotContainKey(ServiceMetadata.HTTP_HOST);
	}

	@Test
	void theSettingsWinOverTheWebServer() {
		assertThat(published("--gossip.discovery.host=quotes-1.example.org", "--gossip.discovery.port=443",
				"--gossip.discovery.secure=true")
			.uri()).hasToString("https://quotes-1.example.org:443");
	}

	@Test
	void theManagementSettingsWinOverTheManagementServerAndLabelsDoNot() {
		Member member = published("--management.server.port=0", "--management.server.base-path=/ops",
				"--gossip.discovery.management.address=ops.example.org", "--gossip.discovery.management.port=9443",
				"--gossip.discovery.management.secure=true", "--gossip.discovery.management.path=/shop/actuator",
				"--gossip.node.metadata.http.host=elsewhere", "--gossip.node.metadata.service=other");
		assertThat(member.metadata()).containsAllEntriesOf(
				Map.of(ServiceMetadata.MANAGEMENT_ADDRESS, "ops.example.org", ServiceMetadata.MANAGEMENT_PORT, "9443",
						ServiceMetadata.MANAGEMENT_SCHEME, "https", ServiceMetadata.MANAGEMENT_PATH, "/shop/actuator"));
		assertThat(member.uri()).hasHost("127.0.0.1");
		assertThat(member.service()).contains("application");
	}

	@Test
	void aWorkerWithoutAPortPublishesItsHost() {
		try (ConfigurableApplicationContext worker = TestNode.run(Object.class,
				"--gossip.discovery.host=worker-1.example.org")) {
			assertThat(TestNode.cluster(worker).localMember().metadata()).doesNotContainKey(ServiceMetadata.HTTP_PORT)
				.containsEntry(ServiceMetadata.HTTP_HOST, "worker-1.example.org");
		}
	}

	@Test
	void anInvalidHostNamesItsSetting() {
		assertThatException().isThrownBy(() -> published("--gossip.discovery.host=http://quotes"))
			.havingRootCause()
			.withMessageContainingAll("discovery.host", "without scheme");
	}

	@Tag("system") // macOS has only one loopback address
	@Test
	void theManagementPathIncludesTheContextPathUnlessActuatorHasItsOwnServer() {
		assertThat(published("--server.servlet.context-path=/shop", "--management.endpoints.web.base-path=/manage")
			.metadata()).containsEntry(ServiceMetadata.MANAGEMENT_PATH, "/shop/manage");
		assertThat(published("--server.servlet.context-path=/shop", "--management.server.port=0",
				"--management.server.base-path=/ops", "--management.server.address=127.0.0.3")
			.metadata()).containsEntry(ServiceMetadata.MANAGEMENT_PATH, "/ops/actuator")
			.containsEntry(ServiceMetadata.MANAGEMENT_ADDRESS, "127.0.0.3");
	}

	@Test
	void aWebServerOnLoopbackIsWithdrawnWithAWarningWhenAnotherHostJoins() {
		Simulation world = Simulation.builder()
			.nodes(2)
			.seedNodes(1)
			.configure((_, config) -> config.set(Settings.HTTP_HOST, null))
			.build();
		GossipNode node = world.node(0).gossipNode();
		GenericApplicationContext context = new GenericApplicationContext();
		context.setEnvironment(new MockEnvironment().withProperty("server.address", "127.0.0.1"));
		new WebServerPorts(node, context).onApplicationEvent(WebServerMetadataIT.initialized(8080));
		world.node(0).start();
		world.run(Duration.ofSeconds(1));
		assertThat(node.cluster().localMember().uri()).hasToString("http://127.0.0.1:8080");
		world.node(1).start();
		world.run(Duration.ofSeconds(1));
		assertThat(world.node(1).view().members())
			.noneMatch((member) -> member.metadata().containsKey(ServiceMetadata.HTTP_PORT));
		assertThat(node.diagnostics().status().warnings()).singleElement()
			.asString()
			.contains("gets no calls", "server.address");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Web {

	}

}
