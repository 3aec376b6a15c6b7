package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.diagnostics.Observations;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A node can say what it has observed of other members, beyond its view. */
class ObservationsTests {

	private final EngineHarness harness = new EngineHarness(5);

	private List<Node> nodes;

	@BeforeEach
	void start() {
		this.nodes = this.harness.cluster(4, (config) -> config);
		this.harness.run(10 * EngineHarness.SECOND);
	}

	private Observations observations(Node node) {
		return node.engine.observations(this.harness.now);
	}

	private static NodeId id(Node node) {
		return node.engine.self().id();
	}

	@Test
	void allAccusersOfASuspectAreKnown() {
		Node victim = this.nodes.get(3);
		assertThat(observations(this.nodes.get(0)).accusers()).isEmpty();
		this.harness.crash(victim);
		assertThat(this.harness.runUntil(
				() -> observations(this.nodes.get(0)).accusers().getOrDefault(id(victim), List.of()).size() > 1,
				10 * EngineHarness.SECOND))
			.isTrue();
		assertThat(observations(this.nodes.get(0)).accusers()).containsOnlyKeys(id(victim));
		assertThat(observations(this.nodes.get(0)).accusers().get(id(victim))).doesNotHaveDuplicates()
			.isSubsetOf(this.nodes.subList(0, 3).stream().map(ObservationsTests::id).toList());
	}

	@Test
	void theLastViewHashOfEachHeardMemberIsKnown() {
		List<Observations.HeardView> heard = observations(this.nodes.get(0)).heard();
		assertThat(heard).extracting(Observations.HeardView::member)
			.containsExactlyInAnyOrder(id(this.nodes.get(1)), id(this.nodes.get(2)), id(this.nodes.get(3)));
		assertThat(heard).allSatisfy((view) -> {
			assertThat(view.viewHash()).isEqualTo(this.nodes.get(0).engine.viewHash());
			assertThat(view.divergent()).isFalse();
			assertThat(view.ago()).isBetween(Duration.ZERO, Duration.ofSeconds(10));
		});
	}

	@Test
	void aJoinerKnowsSinceWhenAMemberHadItsState() {
		this.harness.run(50 * EngineHarness.SECOND);
		Node joiner = this.harness.node("joiner");
		joiner.join(List.of(this.nodes.get(0).address));
		this.harness.run(5 * EngineHarness.SECOND);
		Map<NodeId, Duration> ages = observations(joiner).stateAges();
		assertThat(ages).hasSize(5);
		assertThat(joiner.engine.count(MemberState.ALIVE)).isEqualTo(5);
		assertThat(ages.get(id(this.nodes.get(1)))).isGreaterThan(Duration.ofSeconds(60));
		assertThat(ages.get(id(joiner))).isLessThan(Duration.ofSeconds(6));
	}

	@Test
	void roundTripsAndTheAgesOfUpdatesAreMeasured() {
		assertThat(observations(this.nodes.get(0)).roundTrips()).containsOnlyKeys(Zone.NONE)
			.containsValue(Duration.ofNanos(2 * this.harness.latency));
		this.nodes.get(1).engine.updateMetadata(this.harness.now, new TreeMap<>(Map.of("key", "value")));
		this.harness.run(EngineHarness.SECOND);
		Observations.UpdateAges ages = observations(this.nodes.get(0)).updateAges();
		assertThat(ages).isNotNull();
		assertThat(ages.median()).isLessThanOrEqualTo(ages.p99());
		assertThat(ages.p99()).isLessThan(Duration.ofSeconds(2));
	}

}
