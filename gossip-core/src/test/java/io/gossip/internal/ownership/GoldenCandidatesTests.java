package io.gossip.internal.ownership;

import java.util.List;
import java.util.Map;

import io.gossip.ClusterView;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.ServiceMetadata;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.testing.Golden;
import org.junit.jupiter.api.Test;

/**
 * The metadata from which all nodes must conclude alike who may own keys.
 */
class GoldenCandidatesTests {

	private static MemberStatus member(String name, String key, String value) {
		Map<String, String> metadata = Map.of(ServiceMetadata.SERVICE, "orders", key, value);
		return new MemberStatus(Member.of(name, "10.0.0.7:7946", metadata), MemberState.ALIVE, 1);
	}

	@Test
	void candidatesAndTheStartTimeKeepTheirMeaning() {
		Golden golden = new Golden().add("declined", OwnershipEligibility.DECLINED)
			.add("released", OwnershipEligibility.RELEASED)
			.add("releasing", OwnershipEligibility.RELEASING);
		for (String entry : List.of("gossip.ownership:declined", "gossip.ownership:released", "gossip.ready:false",
				"gossip.status:UP", "gossip.status:OUT_OF_SERVICE", "gossip.revoked:true", "gossip.unregistered:true",
				"version:2")) {
			String[] parts = entry.split(":");
			golden.add("may-own." + parts[0] + "." + parts[1],
					KeyOwner.of(ClusterView.of(member("a", parts[0], parts[1])), "job", "orders").isPresent());
		}
		SimulatedNode node = Simulation.builder().nodes(1).build().node(0);
		GossipCluster cluster = node.cluster();
		node.start();
		golden.add("started", cluster.localMember().metadata().get(ServiceMetadata.STARTED).replaceAll("\\d", "0"))
			.assertMatches("candidates");
	}

}
