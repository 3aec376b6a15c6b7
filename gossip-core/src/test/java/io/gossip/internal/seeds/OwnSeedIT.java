package io.gossip.internal.seeds;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

import io.gossip.NodePhase;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;

/** Nodes that are their own seeds, under an address that they do not advertise. */
class OwnSeedIT {

	private static final String CLUSTER = "own-seed";

	private static final String UNRESOLVABLE = "no-such-host.invalid";

	private final TestNodes nodes = new TestNodes();

	/** The port of the first node, which is the seed of all nodes. */
	private final CompletableFuture<Integer> port = new CompletableFuture<>();

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private GossipNode node(String name, String bind, String advertise, String... seedHosts) {
		GossipConfig config = TestNodes.patient(CLUSTER, name)
			.set(Settings.BIND_ADDRESS, bind)
			.set(Settings.ALLOW_UNENCRYPTED, true)
			.set(Settings.PORT, 0)
			.set(Settings.ADVERTISE_ADDRESS, advertise)
			.build();
		return this.nodes.node(config.toBuilder(), (builder) -> builder.seedProvider(() -> {
			int seedPort = this.port.join();
			return Arrays.stream(seedHosts).map((host) -> host + ":" + seedPort).toList();
		}));
	}

	private GossipNode startedFirst(String bind, String advertise, String... seedHosts) {
		GossipNode first = node("first", bind, advertise, seedHosts);
		first.start();
		this.port.complete(first.diagnostics().boundPort());
		return first;
	}

	@ParameterizedTest
	@ValueSource(strings = { "localhost", "127.0.0.1", "127.0.1.1", "[::1]" })
	void aNodeThatIsItsOnlySeedFormsTheCluster(String seedHost) throws Exception {
		GossipNode node = startedFirst("0.0.0.0", "127.0.0.2", seedHost);
		assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
		assertThat(node.diagnostics().status().isolated()).isFalse();
		assertThat(node.cluster().view().size()).isEqualTo(1);
	}

	@Test
	void aNodeRecognizesItselfAsASeedByItsBoundAddress() throws Exception {
		assertThat(startedFirst("127.0.0.1", "127.0.0.2", "127.0.0.1").awaitJoined(Eventually.LIMIT)).isTrue();
	}

	@Test
	@Tag("system") // macOS has no 127.0.0.2
	void nodesWithTheFirstNodeAsTheirSeedFindEachOther() throws Exception {
		GossipNode first = startedFirst("0.0.0.0", "127.0.0.2", "localhost");
		assertThat(first.awaitJoined(Eventually.LIMIT)).isTrue();
		GossipNode second = node("second", "0.0.0.0", "127.0.0.2", "localhost");
		GossipNode third = node("third", "0.0.0.0", "127.0.0.2", "localhost");
		second.start();
		third.start();
		eventually("one view", () -> isOneView(first, second, third));
	}

	@Test
	void aNodeWithAnotherSeedThatDoesNotResolveFormsNoCluster() {
		GossipNode node = startedFirst("0.0.0.0", "127.0.0.2", "localhost", UNRESOLVABLE);
		eventually("attempts", () -> node.diagnostics().status().joinAttempts() >= 2);
		assertThat(node.awaitJoined(Duration.ZERO)).isFalse();
		assertThat(node.phase()).isEqualTo(NodePhase.JOINING);
	}

}
