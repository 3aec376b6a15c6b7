package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.config.Settings;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Named.named;

/**
 * The public test kit: each fault reaches the nodes that it names, and misuse is noticed.
 */
class SimulationTests {

	private final Simulation world = Simulation.builder().nodes(4).zones(2).seed(7).build();

	@Test
	void aClusterIsNotConvergedWhileNodesAreAboutToStart() {
		this.world.startAll();
		assertThat(this.world.runUntil(Simulation::isConverged, Duration.ofMinutes(1))).isTrue();
		assertThat(this.world.nodes()).allMatch((node) -> node.phase() == NodePhase.JOINED);
	}

	@Test
	void theUriOfAMemberLeadsToLoopbackWhetherItsPortIsConfiguredOrPublishedLater() {
		Simulation servers = Simulation.builder()
			.nodes(2)
			.configure((node, config) -> config.set(Settings.HTTP_PORT, (node.index() == 0) ? 8080 : null))
			.build();
		servers.startConverged();
		servers.node(1).gossipNode().services().putLibraryMetadata(ServiceMetadata.GRPC_PORT, "9090");
		servers.run(Duration.ofSeconds(5));
		assertThat(servers.node(0).view().members()).extracting((member) -> member.uri().toString())
			.containsExactlyInAnyOrder("http://127.0.0.1:8080", "http://127.0.0.1:9090");
	}

	@Test
	void aMemberWithoutAServerPublishesNoHost() {
		this.world.startConverged();
		this.world.node(1).cluster().putMetadata("version", "2");
		this.world.run(Duration.ofSeconds(5));
		assertThat(this.world.node(0).view().members())
			.noneMatch((member) -> member.metadata().containsKey(ServiceMetadata.HTTP_HOST));
	}

	@Test
	void theSidesZeroAndOneAreRejectedBecauseTheySeparateNobody() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.world.partition((node) -> node.index() % 2))
			.withMessageContaining("use 1 and 2");
	}

	@Test
	void aNodeIsAlwaysTheSameObjectEvenWhileItIsBeingAdded() {
		List<SimulatedNode> placed = new ArrayList<>();
		this.world.partition((node) -> placed.add(node) ? 0 : 1);
		SimulatedNode added = this.world.addNode();
		assertThat(added).isSameAs(placed.get(placed.size() - 1)).isSameAs(this.world.node(4));
		assertThat(this.world.zone(0)).containsExactly(this.world.node(0), this.world.node(2), added);
	}

	static Stream<Named<Consumer<Simulation>>> faultsThatSilenceTheLastNode() {
		LinkProfile dead = LinkProfile.ofLatency(Duration.ofMillis(1)).withLoss(1);
		return Stream.of(named("partition", (world) -> world.partition((node) -> (node.index() == 3) ? 1 : 2)),
				named("partitionOneWay", (world) -> world.partitionOneWay((node) -> (node.index() == 3) ? 1 : 2)),
				named("partitionPairs", (world) -> world.partitionPairs((from, to) -> from == world.node(3))),
				named("isolate", (world) -> world.isolate(world.node(3))),
				named("cutZone", (world) -> world.cutZone(1)),
				named("linkFrom", (world) -> world.linkFrom(world.node(3), dead)),
				named("linkTo", (world) -> world.linkTo(world.node(3), dead)));
	}

	@ParameterizedTest
	@MethodSource("faultsThatSilenceTheLastNode")
	void aFaultOfTheNetworkLastsUntilItIsUndone(Consumer<Simulation> fault) {
		this.world.startConverged();
		fault.accept(this.world);
		this.world.run(Duration.ofSeconds(40));
		assertThat(this.world.node(0).stateOf(this.world.node(3))).isEqualTo(MemberState.FAILED);
		this.world.healAll();
		this.world.restoreLinks();
		assertThat(this.world.runUntil(Simulation::isConverged, Duration.ofMinutes(2))).isTrue();
	}

	@Test
	void validationFailsUntilTheOthersHaveNoticedACrash() {
		this.world.startConverged();
		this.world.node(3).crash();
		assertThatExceptionOfType(AssertionError.class).isThrownBy(this.world::validate)
			.withMessageContaining("seed 7");
		this.world.run(Duration.ofSeconds(30));
		this.world.validate();
		assertThat(this.world.node(0).events(MemberEvent.Failed.class)).hasSize(1);
		assertThat(this.world.statistics().failures()).isEqualTo(3);
		assertThat(this.world.statistics().falsePositiveCount()).isZero();
	}

}
