package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;

import io.gossip.NodePhase;
import io.gossip.config.GossipConfig;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MembershipEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.internal.runtime.Eventually.eventually;
import static io.gossip.internal.runtime.Eventually.result;
import static io.gossip.internal.runtime.TestNodes.eventsOf;
import static io.gossip.internal.runtime.TestNodes.holds;
import static io.gossip.internal.runtime.TestNodes.isOneView;
import static io.gossip.internal.runtime.TestNodes.saw;
import static io.gossip.internal.runtime.TestNodes.statusOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class NettyGossipClusterIT {

	private static final String CLUSTER = "loopback";

	private final TestNodes nodes = new TestNodes();

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private NettyGossipCluster started(String name, NettyGossipCluster... seeds) {
		NettyGossipCluster node = this.nodes.node(CLUSTER, name, seeds);
		node.start();
		return node;
	}

	@Test
	void threeNodesFormOneViewWithEqualHashes() throws Exception {
		NettyGossipCluster first = started("first");
		NettyGossipCluster second = started("second", first);
		NettyGossipCluster third = started("third", first);
		result(second.joined());
		result(third.joined());
		eventually("one view", () -> isOneView(first, second, third));
		assertThat(first.view().hash()).isNotZero();
	}

	@Test
	void aNodeThatStopsWithoutLeavingIsSuspectedThenFailed() {
		NettyGossipCluster first = started("first");
		NettyGossipCluster second = started("second", first);
		NettyGossipCluster third = started("third", first);
		eventually("one view", () -> isOneView(first, second, third));
		Queue<MembershipEvent> events = eventsOf(first);
		third.stop();
		eventually("failed", () -> saw(events, MembershipEvent.Failed.class, "third"));
		assertThat(saw(events, MembershipEvent.Suspected.class, "third")).isTrue();
		eventually("one view without it", () -> isOneView(first, second));
		assertThat(first.status().failures()).isPositive();
		assertThat(first.status().suspicions()).isPositive();
	}

	@Test
	void aNodeWithClosedSocketsIsDeclaredFailedBeforeTheToleratedPause() {
		NettyGossipCluster first = patient("first");
		NettyGossipCluster second = patient("second", first);
		NettyGossipCluster third = patient("third", first);
		eventually("one view", () -> isOneView(first, second, third));
		third.stop();
		// Without the closed sockets, detection would take longer than the tolerated
		// pause of ten minutes.
		eventually("both know", () -> holds(first, CLUSTER, "third", MemberState.FAILED)
				&& holds(second, CLUSTER, "third", MemberState.FAILED));
	}

	private NettyGossipCluster patient(String name, NettyGossipCluster... seeds) {
		NettyGossipCluster node = this.nodes.node(CLUSTER, name,
				(builder) -> builder.config(TestNodes.fast(CLUSTER, name)
					.failureDetection((detection) -> detection.withProbeInterval(Duration.ofMillis(100))
						.withProbeTimeout(Duration.ofMillis(50))
						.withToleratedPause(Duration.ofMinutes(10)))
					.build()),
				seeds);
		node.start();
		return node;
	}

	@Test
	void aNodeThatLeavesIsNotDeclaredFailed() throws Exception {
		NettyGossipCluster first = started("first");
		NettyGossipCluster second = started("second", first);
		eventually("one view", () -> isOneView(first, second));
		Queue<MembershipEvent> events = eventsOf(first);
		result(second.leave());
		eventually("left", () -> saw(events, MembershipEvent.Left.class, "second"));
		assertThat(second.status().phase()).isEqualTo(NodePhase.LEFT);
		second.stop();
		assertThat(second.status().phase()).isEqualTo(NodePhase.STOPPED);
		assertThat(saw(events, MembershipEvent.Failed.class, "second")).isFalse();
	}

	@Test
	void aRestartedNodeHasTheSameIdAndAHigherIncarnation() {
		NettyGossipCluster first = started("first");
		NettyGossipCluster second = started("second", first);
		eventually("one view", () -> isOneView(first, second));
		Member before = second.localMember();
		long incarnation = statusOf(first, CLUSTER, "second").incarnation();
		second.stop();
		eventually("failed", () -> holds(first, CLUSTER, "second", MemberState.FAILED));
		second.start();
		eventually("one view again", () -> isOneView(first, second));
		assertThat(second.localMember().id()).isEqualTo(before.id());
		assertThat(second.localMember().instance()).isNotEqualTo(before.instance());
		assertThat(statusOf(first, CLUSTER, "second").incarnation()).isGreaterThan(incarnation);
	}

	@Test
	void aNodeWithoutANameKeepsItsIdentityOverRestarts() throws Exception {
		GossipConfig config = TestNodes.fast(CLUSTER, "x").node((node) -> node.withName(null)).build();
		NettyGossipCluster node = this.nodes.add(NettyGossipCluster.builder().config(config).build());
		node.start();
		Member before = node.localMember();
		node.stop();
		node.start();
		result(node.joined());
		assertThat(node.localMember().id()).isEqualTo(before.id());
		assertThat(before.name()).isEqualTo(CLUSTER + "@" + before.address());
		assertThat(before).hasToString(before.name());
	}

	@Test
	void aNodeIsInItsViewAsSoonAsItIsStarted() {
		NettyGossipCluster node = this.nodes.node(CLUSTER, "first",
				(builder) -> builder.seedProvider(() -> List.of("127.0.0.1:1")));
		node.start();
		assertThat(node.view().members()).extracting((status) -> status.member().name()).containsExactly("first");
		assertThat(node).hasToString(node.localMember() + " of cluster '" + CLUSTER + "': joining, 1 members");
	}

	@Test
	void aProcessWithoutANameReplacesItsPredecessorAtTheSameAddress() {
		NettyGossipCluster first = started("first");
		NettyGossipCluster before = unnamed(0, first);
		eventually("one view", () -> isOneView(first, before));
		int port = before.boundPort();
		before.stop();
		eventually("failed", () -> first.view().count(MemberState.FAILED) == 1);
		NettyGossipCluster after = unnamed(port, first);
		eventually("one view again", () -> isOneView(first, after));
		assertThat(first.view().count(MemberState.FAILED)).isZero();
		assertThat(first.view().all()).hasSize(2);
		assertThat(first.view().find(before.localMember().id())).as("the old process is still known").isPresent();
	}

	private NettyGossipCluster unnamed(int port, NettyGossipCluster seed) {
		GossipConfig config = TestNodes.fast(CLUSTER, "x")
			.node((node) -> node.withName(null))
			.transport((transport) -> transport.withPort(port))
			.build();
		NettyGossipCluster node = this.nodes
			.add(NettyGossipCluster.builder().config(config).seeds(seed.address().toString()).build());
		node.start();
		return node;
	}

	@Test
	void concurrentChangesOfMetadataEntriesDoNotOverwriteEachOther() throws Exception {
		NettyGossipCluster node = started("first");
		node.putMetadata("http.port", "8080");
		Thread[] threads = new Thread[4];
		for (int i = 0; i < threads.length; i++) {
			String key = "key-" + i;
			threads[i] = new Thread(() -> {
				for (int value = 0; value < 100; value++) {
					node.putMetadata(key, "" + value);
				}
			});
			threads[i].start();
		}
		for (Thread thread : threads) {
			thread.join();
		}
		assertThat(node.metadata()).containsEntry("http.port", "8080").hasSize(1 + threads.length);
		assertThat(node.metadata().tailMap("key-")).allSatisfy((key, value) -> assertThat(value).isEqualTo("99"));
		node.updateMetadata((metadata) -> metadata.remove("key-0"));
		assertThat(node.metadata()).doesNotContainKey("key-0").containsKey("http.port");
	}

	@Test
	void aSeedOfAnotherClusterCausesAWarning() {
		NettyGossipCluster other = this.nodes.node("blue", "seed");
		other.start();
		NettyGossipCluster node = started("first", other);
		eventually("a warning", () -> !node.status().warnings().isEmpty());
		assertThat(node.status().warnings()).singleElement()
			.asString()
			.contains(other.address().toString(), "belongs to another cluster", "gossip.cluster is '" + CLUSTER + "'");
	}

	@Test
	void aSeedThatDoesNotAnswerCausesAWarningUntilAnotherMemberJoins() {
		NettyGossipCluster node = this.nodes.node(CLUSTER, "first", (builder) -> builder.seeds("127.0.0.1:1"));
		node.start();
		eventually("a warning", () -> !node.status().warnings().isEmpty());
		assertThat(node.status().warnings()).singleElement().asString().contains("127.0.0.1:1", "gossip.seeds");
		started("second", node);
		eventually("no warning", () -> node.status().warnings().isEmpty());
	}

	@Test
	void anUnreachableAdvertisedAddressCausesAWarning() {
		NettyGossipCluster first = started("first");
		NettyGossipCluster second = this.nodes.node(CLUSTER, "second",
				(builder) -> builder.config(TestNodes.fast(CLUSTER, "second")
					.transport((transport) -> transport.withBindAddress("127.0.0.1")
						.withPort(0)
						.withAdvertiseAddress("127.0.0.1")
						.withAdvertisePort(1))
					.build()),
				first);
		second.start();
		eventually("a warning", () -> !second.status().warnings().isEmpty());
		assertThat(second.status().warnings()).singleElement()
			.asString()
			.contains("127.0.0.1:1", "gossip.transport.advertise-address");
	}

	@Test
	void metadataReachesTheOthersAndSurvivesARestart() {
		NettyGossipCluster first = started("first");
		NettyGossipCluster second = started("second", first);
		second.putMetadata("role", "reader");
		eventually("metadata known", () -> holds(first, CLUSTER, "second", MemberState.ALIVE)
				&& "reader".equals(statusOf(first, CLUSTER, "second").member().metadata().get("role")));
		second.stop();
		second.start();
		assertThat(second.localMember().metadata()).containsEntry("role", "reader");
	}

	@Test
	void metadataSetBeforeTheStartIsInTheJoinedEvent() {
		NettyGossipCluster first = started("first");
		Queue<MembershipEvent> events = eventsOf(first);
		GossipConfig config = TestNodes.fast(CLUSTER, "second").build();
		NettyGossipCluster second = this.nodes
			.add(NettyGossipCluster.builder().config(config).seeds(first.localMember().address().toString()).build());
		second.putMetadata("http.port", "8080");
		second.start();
		eventually("an event", () -> !events.isEmpty());
		MembershipEvent event = events.element();
		assertThat(event).isInstanceOf(MembershipEvent.Joined.class);
		assertThat(event.member().metadata()).containsEntry("http.port", "8080");
	}

	@Test
	void metadataThatIsTooLargeIsRefusedAndTheNodeStaysJoined() throws Exception {
		NettyGossipCluster node = started("first");
		result(node.joined());
		assertThatExceptionOfType(GossipException.InvalidSetting.class)
			.isThrownBy(() -> node.putMetadata("key", "x".repeat(10_000)))
			.withMessageContaining("node.metadata")
			.withMessageContaining("limits.max-metadata-size");
		assertThat(node.status().phase()).isEqualTo(NodePhase.JOINED);
	}

	@Test
	void aNodeWithANameInUseCannotJoin() {
		NettyGossipCluster first = started("first");
		NettyGossipCluster second = started("second", first);
		eventually("one view", () -> isOneView(first, second));
		NettyGossipCluster impostor = started("second", first);
		assertThatThrownBy(() -> result(impostor.joined())).isInstanceOf(ExecutionException.class)
			.cause()
			.isInstanceOf(GossipException.NameConflict.class)
			.hasMessageContaining("'second'")
			.hasMessageContaining(second.address().toString());
		assertThat(impostor.status().phase()).isEqualTo(NodePhase.CONFLICT);
		eventually("the others still agree", () -> isOneView(first, second));
	}

	@Test
	void aNodeWhoseSeedsDoNotAnswerKeepsTryingAndJoinsLater() throws Exception {
		NettyGossipCluster first = started("first");
		int port = first.address().port();
		first.stop();
		NettyGossipCluster second = this.nodes.node(CLUSTER, "second", (builder) -> builder.seeds("127.0.0.1:" + port));
		second.start();
		eventually("attempts", () -> second.status().joinAttempts() >= 3);
		assertThat(second.status().phase()).isEqualTo(NodePhase.JOINING);
		assertThat(second.status().isolated()).isTrue();
		assertThat(second.view().size()).isEqualTo(1);
		NettyGossipCluster late = this.nodes.add(NettyGossipCluster.builder()
			.config(TestNodes.fast(CLUSTER, "late").transport((transport) -> transport.withPort(port)).build())
			.build());
		late.start();
		result(second.joined());
		eventually("one view", () -> isOneView(second, late));
	}

	@Test
	void aNodeWhoseSeedsDoNotResolveYetFormsNoClusterOfItsOwn() throws Exception {
		NettyGossipCluster first = started("first");
		boolean[] isKnown = { false };
		NettyGossipCluster second = this.nodes.node(CLUSTER, "second", (builder) -> builder
			.seedProvider(() -> List.of(isKnown[0] ? first.address().toString() : "no-such-host.invalid:1")));
		second.start();
		eventually("attempts", () -> second.status().joinAttempts() >= 2);
		assertThat(second.joined().toCompletableFuture()).isNotDone();
		isKnown[0] = true;
		result(second.joined());
		eventually("one view", () -> isOneView(first, second));
	}

	@Test
	void aSeedProviderThatReturnsNoSeedsIsAskedAgain() {
		NettyGossipCluster first = started("first");
		boolean[] isKnown = { false };
		NettyGossipCluster second = this.nodes.node(CLUSTER, "second",
				(builder) -> builder.seedProvider(() -> isKnown[0] ? List.of(first.address().toString()) : List.of()));
		second.start();
		eventually("alone", () -> second.status().phase() == NodePhase.JOINED);
		isKnown[0] = true;
		eventually("one view", () -> isOneView(first, second));
	}

	@Test
	void aLonelyNodeIsNoLongerIsolatedWhenItsSeedsAreRemoved() throws Exception {
		NettyGossipCluster first = started("first");
		AtomicReference<List<String>> seeds = new AtomicReference<>(List.of(first.address().toString()));
		NettyGossipCluster second = this.nodes.node(CLUSTER, "second", (builder) -> builder.seedProvider(seeds::get));
		second.start();
		eventually("one view", () -> isOneView(first, second));
		result(first.leave());
		first.stop();
		eventually("it is alone and looks for its seed",
				() -> second.status().isolated() && second.status().joinAttempts() > 0);
		seeds.set(List.of());
		eventually("it forms a cluster of its own",
				() -> !second.status().isolated() && second.status().phase() == NodePhase.JOINED);
		eventually("it no longer tries to join", () -> second.status().joinAttempts() == 0);
	}

	@Test
	void aNodeMayHaveItsOwnAddressAmongItsSeeds() throws Exception {
		NettyGossipCluster first = started("first");
		int port = first.address().port();
		first.stop();
		NettyGossipCluster node = this.nodes.add(NettyGossipCluster.builder()
			.config(TestNodes.fast(CLUSTER, "own").transport((transport) -> transport.withPort(port)).build())
			.seeds("127.0.0.1:" + port)
			.build());
		node.start();
		result(node.joined());
		assertThat(node.view().size()).isEqualTo(1);
	}

	@Test
	void aMalformedSeedIsRefusedAtOnce() {
		assertThatExceptionOfType(GossipException.InvalidSetting.class)
			.isThrownBy(() -> NettyGossipCluster.builder().seeds("host:notaport"))
			.withMessageContaining("'seeds'")
			.withMessageContaining("'host:notaport'");
	}

}
