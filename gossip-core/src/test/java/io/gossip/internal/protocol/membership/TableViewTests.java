package io.gossip.internal.protocol.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.config.Settings;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Views of three chunks, over which the ten instances of each service are spread. */
class TableViewTests {

	private final Simulation world = Simulation.builder()
		.nodes(300)
		.recordsEvents(false)
		.configure((node, config) -> config.set(Settings.SERVICE, "Service-" + node.index() % 30)
			.set(Settings.HTTP_PORT, 80))
		.build();

	@BeforeEach
	void start() {
		this.world.startConverged();
	}

	@Test
	void eachLookupAppliesItsFilterToTheInstancesOfItsServiceAlone() {
		ClusterView view = this.world.node(0).view();
		List<Member> tested = new ArrayList<>();
		assertThat(view.instancesOf("SERVICE-7", tested::add)).hasSize(10).containsExactlyInAnyOrderElementsOf(tested);
		assertThat(view.instancesOf("SERVICE-7", (member) -> !member.equals(tested.get(0)))).hasSize(9);
	}

	@Test
	void viewsThatShareChunksEachAnswerForTheirOwnMembers() {
		ClusterView before = this.world.node(0).view();
		assertConsistent(before, 10);
		this.world.node(157).leave();
		this.world.run(Duration.ofSeconds(2));
		assertConsistent(this.world.node(0).view(), 9);
		assertConsistent(before, 10);
	}

	private static void assertConsistent(ClusterView view, int instances) {
		ClusterView plain = ClusterView.of(view.all().toArray(MemberStatus[]::new));
		assertThat(view.all()).hasSize(300)
			.allSatisfy((each) -> assertThat(view.find(each.member().id())).contains(each));
		assertThat(view.members()).isEqualTo(plain.members());
		assertThat(view.membersOf("service-7")).hasSize(instances).isEqualTo(plain.membersOf("service-7"));
	}

}
