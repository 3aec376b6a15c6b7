package io.gossip.internal.monitor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import io.gossip.NodeEvent;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.runtime.SimulatedHosts;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.CapturedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.internal.runtime.SimulatedHosts.named;
import static io.gossip.internal.runtime.SimulatedHosts.through;
import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;

/** When a node that is alone warns about its seeds, and when it stays quiet. */
class JoinMonitorTests {

	private final SimulatedHosts hosts = new SimulatedHosts();

	private final Node one = this.hosts.host();

	private final Node two = this.hosts.host();

	private final AtomicReference<List<String>> seeds = new AtomicReference<>(
			List.of(this.one.address().toString(), this.two.address().toString()));

	private final List<NodeEvent> isolation = new ArrayList<>();

	@AutoClose
	private final CapturedLog log = new CapturedLog();

	private GossipNode start(Node host, GossipConfig.Builder config) {
		GossipNode node = this.hosts.started(host, config.set(Settings.PORT, 7946), this.seeds::get);
		node.cluster().subscribe(NodeEvent.Isolated.class, this.isolation::add);
		node.cluster().subscribe(NodeEvent.Reconnected.class, this.isolation::add);
		return node;
	}

	private void run(int seconds) {
		this.hosts.run(Duration.ofSeconds(seconds));
	}

	private void assertThatNothingWasReported(GossipNode node) {
		assertThat(this.log.text()).isEmpty();
		assertThat(this.isolation).isEmpty();
		assertThat(warningsOf(node)).isEmpty();
		assertThat(node.diagnostics().status().isolated()).isFalse();
	}

	@Test
	void scalingDownToOneInstanceIsNoFaultAlthoughTheSeedsStillNameTheOther() {
		GossipNode first = start(this.one, named("first"));
		GossipNode second = start(this.two, named("second"));
		run(30);
		second.close();
		run(600);
		assertThat(first.cluster().view().size()).isOne();
		assertThatNothingWasReported(first);
	}

	@Test
	void aSeedThatIsStillStartingChangesNothingForTheFirstMember() {
		List<String> both = this.seeds.getAndSet(List.of(this.one.address().toString()));
		GossipNode first = start(this.one, named("first"));
		run(5);
		this.seeds.set(both);
		run(120);
		assertThatNothingWasReported(first);
	}

	@Test
	void aColdStartIsQuietIfTheOtherSeedComesUpWithinTheJoinTimeout() {
		GossipNode first = start(this.one, named("first"));
		run(18);
		start(this.two, named("second"));
		run(60);
		assertThat(first.cluster().view().size()).isEqualTo(2);
		assertThatNothingWasReported(first);
	}

	@ParameterizedTest
	@CsvSource({ "1, false, now works as a cluster of one", "2, false, gossip.ownership.quorum is 2",
			"1, true, gossip.join.timeout" })
	void silentSeedsAreOneWarningFromTheJoinTimeoutUntilTheJoin(int quorum, boolean isRequired, String consequence) {
		GossipNode first = start(this.one,
				named("first").set(Settings.QUORUM, quorum).set(Settings.JOIN_REQUIRED, isRequired));
		run(19);
		assertThatNothingWasReported(first);
		run(2);
		assertThat(first.diagnostics().status().isolated()).isTrue();
		run(600);
		assertThat(warningsOf(first)).singleElement()
			.asString()
			.contains(this.two.address() + " refused the connection", consequence);
		assertThat(this.log.text().lines()).singleElement().asString().endsWith(warningsOf(first).get(0));
		start(this.two, named("second"));
		run(5);
		assertThat(warningsOf(first)).isEmpty();
		assertThat(this.isolation).containsExactly(new NodeEvent.Isolated(), new NodeEvent.Reconnected());
	}

	@ParameterizedTest
	@ValueSource(ints = { 12, 15, 17, 19 })
	void aSeedThatStartsDuringTheBackoffIsFoundBeforeTheJoinTimeout(int seconds) {
		this.seeds.set(List.of(this.two.address().toString()));
		GossipNode first = start(this.one, named("first"));
		run(seconds);
		start(this.two, named("second"));
		run(60);
		assertThatNothingWasReported(first);
	}

	@Test
	void theWarningEndsWhenTheOtherSeedsAreRemoved() {
		GossipNode first = start(this.one, named("first"));
		run(30);
		this.seeds.set(List.of(this.one.address().toString()));
		run(5);
		assertThat(warningsOf(first)).isEmpty();
		assertThat(first.diagnostics().status().isolated()).isFalse();
	}

	@Test
	void aSeedOfAnotherClusterIsAWarningAtOnceAndIsNeverCalledSilent() {
		GossipNode other = this.hosts.started(named("seed").set(Settings.CLUSTER, "blue"), null);
		GossipNode node = this.hosts.started(named("first"), through(other));
		run(1);
		assertThat(warningsOf(node)).singleElement().asString().contains("belongs to another cluster");
		run(600);
		assertThat(warningsOf(node)).hasSize(2).anyMatch((warning) -> warning.contains("did not match this node"));
		assertThat(this.log.text().lines()).hasSize(2);
		assertThat(warningsOf(other)).isEmpty();
	}

	@Test
	void instancesThatShareAWrongClusterNameWarnUntilTheSeedIsRemoved() {
		GossipNode other = this.hosts.started(named("seed").set(Settings.CLUSTER, "blue"), null);
		List<String> own = this.seeds.get();
		this.seeds.set(Stream.concat(own.stream(), through(other).seeds().stream()).toList());
		List<GossipNode> nodes = List.of(start(this.one, named("first")), start(this.two, named("second")));
		run(600);
		assertThat(nodes.get(0).cluster().view().size()).isEqualTo(2);
		assertThat(nodes)
			.allSatisfy((node) -> assertThat(warningsOf(node)).singleElement().asString().contains("another cluster"));
		assertThat(this.log.text().lines()).hasSize(2);
		this.seeds.set(own);
		run(15);
		assertThat(nodes).allSatisfy((node) -> assertThat(warningsOf(node)).isEmpty());
	}

	@Test
	void aNodeThatHasLeftNoLongerWarns() {
		GossipNode first = start(this.one, named("first"));
		run(30);
		first.leave();
		run(30);
		assertThat(warningsOf(first)).isEmpty();
		assertThat(first.diagnostics().status().isolated()).isFalse();
	}

}
