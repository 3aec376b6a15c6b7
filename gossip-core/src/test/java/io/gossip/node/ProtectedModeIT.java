package io.gossip.node;

import java.util.List;
import java.util.function.UnaryOperator;

import io.gossip.NodePhase;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Preset;
import io.gossip.config.Settings;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A node without a key or certificates stays on the loopback interface. */
class ProtectedModeIT {

	private static final String KEY = "q3Jk0b5m8VnXc2PzR7tYw1LsD9fGh4AeU6iO0xNvBjM=";

	private final TestNodes nodes = new TestNodes();

	private final GossipConfig.Builder config = GossipConfig.builder().set(Settings.PORT, 0);

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private GossipNode started(UnaryOperator<GossipNode.Builder> change) {
		GossipNode node = this.nodes.node(this.config, change);
		node.start();
		return node;
	}

	private void assertThatTheStartFails(UnaryOperator<GossipNode.Builder> change, String reason) {
		GossipNode node = this.nodes.node(this.config, change);
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(node::start)
			.withMessageContainingAll(reason, "openssl rand -base64 32", "gossip.security.key",
					"gossip.security.allow-unencrypted=true");
		assertThat(node.phase()).isEqualTo(NodePhase.STOPPED);
	}

	@ParameterizedTest
	@EnumSource
	void withoutAKeyEveryPresetListensOnLoopback(Preset preset) {
		GossipNode node = started((builder) -> builder.set(Settings.PRESET, preset));
		assertThat(node.config().get(Settings.BIND_ADDRESS)).isEqualTo("127.0.0.1");
		assertThat(TestNodes.addressOf(node).host()).isEqualTo("127.0.0.1");
	}

	@Test
	void twoNodesWithoutAKeyFormAClusterThroughLocalhost() {
		int port = TestNodes.unusedPort();
		GossipNode first = started((builder) -> builder.set(Settings.PORT, port).seeds("localhost:" + port));
		assertThat(first.awaitJoined(Eventually.LIMIT)).isTrue();
		assertThat(first.diagnostics().status().isolated()).isFalse();
		GossipNode second = started((builder) -> builder.seeds("localhost:" + port));
		Eventually.eventually("one view", () -> TestNodes.isOneView(first, second));
	}

	@ParameterizedTest
	@ValueSource(strings = { "localhost:1", " LocalHost:1", "127.0.0.1:1", "127.8.9.10:1", "[::1]:1",
			"[::ffff:127.0.0.1]:1" })
	void aSeedOnLoopbackNeedsNoKey(String seed) {
		assertThat(started((builder) -> builder.seeds(seed)).phase()).isEqualTo(NodePhase.JOINING);
	}

	@ParameterizedTest
	@ValueSource(strings = { "host-a", "192.0.2.1:7946", "[2001:db8::1]", "0.0.0.0", "127.0.0.1.example.org",
			"127.0.0.999", "localhost.example.org", "srv:_gossip._udp.localhost", "file:localhost" })
	void anyOtherSeedNeedsAKey(String seed) {
		assertThatTheStartFails((builder) -> builder.seeds("localhost:1", seed), "the seed '" + seed + "'");
	}

	@Test
	void aSeedProviderNeedsAKeyWhateverItReturns() {
		assertThatTheStartFails((builder) -> builder.seedProvider(List::of), "SeedProvider");
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.0.0.0", "::", "192.0.2.1", "eth0", "10.0.0.0/8" })
	void aBoundOrAdvertisedAddressBeyondLoopbackNeedsAKey(String address) {
		assertThatTheStartFails((builder) -> builder.set(Settings.BIND_ADDRESS, address), "transport.bind-address");
		assertThatTheStartFails((builder) -> builder.set(Settings.ADVERTISE_ADDRESS, address),
				"transport.advertise-address");
	}

	@Test
	void theStartFailsBeforeThePortIsBound() {
		int taken = started(UnaryOperator.identity()).diagnostics().boundPort();
		assertThatTheStartFails((builder) -> builder.set(Settings.PORT, taken).seeds("host-a"), "host-a");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aKeyOrTheExplicitSettingOpensAllInterfacesAndAllowsAProvider(boolean hasKey) {
		this.config.set(Settings.KEY, hasKey ? KEY : null).set(Settings.ALLOW_UNENCRYPTED, !hasKey);
		GossipNode node = started((builder) -> builder.seedProvider(List::of));
		assertThat(node.config().get(Settings.BIND_ADDRESS)).isEqualTo("0.0.0.0");
		assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
	}

}
