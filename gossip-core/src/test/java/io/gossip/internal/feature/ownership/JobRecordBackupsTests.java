package io.gossip.internal.feature.ownership;

import java.time.Duration;
import java.util.List;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class JobRecordBackupsTests {

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(150)
		.zones(3)
		.recordsEvents(false)
		.configure((node, config) -> config.set(Settings.SERVICE, (node.index() % 2 == 0) ? "Orders" : "other"))
		.build();

	@Test
	void theBackupsAreTheBestReachableMembersOfOtherServicesAfterEveryChange() {
		this.world.startConverged();
		Node best = this.world.node(backupsAt(this.world.node(0)).get(0).id());
		Node observer = this.world.node((best.zoneIndex() + 1) % 3);
		best.leave();
		assertThat(backupsAt(observer)).extracting(Member::id).doesNotContain(best.id());
		best.start();
		assertThat(backupsAt(observer)).extracting(Member::id).contains(best.id());
		this.world.cutZone(best.zoneIndex());
		assertThat(backupsAt(observer)).extracting(Member::zone).doesNotContain(best.zone());
	}

	private List<Member> backupsAt(Node observer) {
		this.world.run(Duration.ofSeconds(15));
		ClusterView view = observer.view();
		List<Member> backups = JobRecordBackups.of(view, "orders");
		assertThat(backups).isEqualTo(view.members()
			.stream()
			.filter((member) -> KeyOwner.serviceOf(member).equals("other") && view.isAvailable(member))
			.sorted(KeyOwner.ranking("orders").reversed())
			.limit(3)
			.toList());
		return backups;
	}

}
