package io.gossip.internal.runtime;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.gossip.NodePhase;
import io.gossip.ClusterValueChanged;
import io.gossip.GossipCluster;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.SharedGauge;
import io.gossip.config.GossipConfig;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LocalGossipClusterIT {

	private final GossipCluster cluster = new LocalGossipCluster(
			GossipConfig.builder().node((node) -> node.withName("only")).build());

	@Test
	void theOnlyMemberIsTheLocalNode() {
		this.cluster.start();
		assertThat(this.cluster.view().members()).extracting(MemberStatus::member)
			.containsExactly(this.cluster.localMember());
		assertThat(this.cluster.joined().toCompletableFuture()).isCompleted();
		assertThat(this.cluster.status().phase()).isEqualTo(NodePhase.JOINED);
		assertThat(this.cluster.leave().toCompletableFuture()).isCompleted();
		assertThat(this.cluster.status().phase()).isEqualTo(NodePhase.LEFT);
		this.cluster.close();
		assertThat(this.cluster.status().phase()).isEqualTo(NodePhase.STOPPED);
	}

	@Test
	void onceStartedTheNodeIsAlwaysInItsOwnView() {
		assertThat(this.cluster.view().size()).isZero();
		this.cluster.start();
		this.cluster.leave();
		assertThat(this.cluster.view().size()).isEqualTo(1);
		this.cluster.stop();
		assertThat(this.cluster.view().size()).isEqualTo(1);
	}

	@Test
	void itsTerminationCanBeAwaitedBeforeItStops() {
		this.cluster.start();
		CompletableFuture<Void> terminated = this.cluster.terminated().toCompletableFuture();
		assertThat(terminated).isNotDone();
		this.cluster.stop();
		assertThat(terminated).isCompleted();
		this.cluster.start();
		assertThat(this.cluster.terminated().toCompletableFuture()).isNotDone();
	}

	@Test
	void valuesWorkAndListenersHearOfChangesInOrder() {
		Queue<ClusterValueChanged> changes = new ConcurrentLinkedQueue<>();
		this.cluster.values().subscribe((change) -> {
			throw new IllegalStateException("planted");
		});
		this.cluster.values().subscribe(changes::add);
		this.cluster.values().put("flag", "on");
		this.cluster.values().put("flag", "on");
		assertThat(this.cluster.values().get("flag")).contains("on");
		assertThat(this.cluster.values().all()).isEqualTo(Map.of("flag", "on"));
		this.cluster.values().remove("flag");
		Eventually.eventually("both changes", () -> changes.size() == 2);
		assertThat(changes).extracting(ClusterValueChanged::newValue).containsExactly("on", null);
	}

	@Test
	void gaugesAreReadWhenSomebodyAsks() {
		GossipCluster.Subscription subscription = this.cluster.gauges().share(SharedGauge.of("queue", () -> 7));
		assertThat(this.cluster.gauges().readings("queue").of(this.cluster.localMember()).orElseThrow().value())
			.isEqualTo(7);
		assertThat(this.cluster.gauges().readings("queue").coverage()).isEqualTo(1);
		subscription.cancel();
		assertThat(this.cluster.gauges().readings("queue").all()).isEmpty();
	}

	@Test
	void metadataAndBroadcastsWorkButDirectMessagesFail() {
		this.cluster.start();
		this.cluster.putMetadata("role", "reader");
		assertThat(this.cluster.localMember().metadata()).isEqualTo(Map.of("role", "reader"));
		assertThat(this.cluster.broadcast("topic", new byte[1]).toCompletableFuture()).isCompleted();
		assertThat(this.cluster.send(new NodeId(7), "topic", new byte[1]).toCompletableFuture())
			.isCompletedExceptionally();
	}

}
