package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.MemberState;
import io.gossip.Zone;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.membership.ZoneIndex;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The name of a zone, and all that is known about it, is released with its last record.
 */
class ZoneReleaseTests {

	private final EngineHarness harness = new EngineHarness(7);

	private final Set<Address> cut = new HashSet<>();

	private Node node;

	@BeforeEach
	void start() {
		this.node = this.harness.node("node",
				(config) -> config.set(Settings.ZONE, "own")
					.set(Settings.ZONE_UNREACHABLE_TIMEOUT, Duration.ofSeconds(30))
					.set(AdvancedSettings.RETENTION, Duration.ofMinutes(1)));
		this.node.join();
		this.harness.delivers = (packet) -> !this.cut.contains(packet.from()) && !this.cut.contains(packet.to());
		join("own", 6);
	}

	private List<TestPeer> join(String zone, int count) {
		List<TestPeer> peers = IntStream.range(0, count).mapToObj((i) -> this.harness.peer(zone + "-" + i)).toList();
		for (TestPeer peer : peers) {
			peer.zone = new Zone(zone);
			peer.introduce(this.node);
		}
		return peers;
	}

	private List<TestPeer> inventZones() {
		return IntStream.range(1, ZoneIndex.MAX_ZONES).mapToObj((i) -> join("invented" + i, 1).get(0)).toList();
	}

	private void moveHome(TestPeer peer) {
		peer.zone = new Zone("own");
		peer.contentVersion++;
		peer.introduce(this.node);
	}

	private List<Zone> unreachable() {
		return this.node.engine.view().unreachableZones();
	}

	private void assertThatAPartitionIsNoticed(List<TestPeer> peers) {
		peers.forEach((peer) -> this.cut.add(peer.address));
		this.harness.runUntil(() -> !unreachable().isEmpty(), 20 * EngineHarness.SECOND);
		assertThat(unreachable()).containsExactly(peers.get(0).zone);
	}

	@Test
	void inventedZonesLeaveRoomOnceTheirMembersAreForgotten() {
		List<TestPeer> invented = inventZones();
		for (TestPeer peer : invented) {
			peer.claim(this.node, peer, MemberState.LEFT, 1, 0);
			this.cut.add(peer.address);
		}
		this.harness.run(120 * EngineHarness.SECOND);
		assertThatAPartitionIsNoticed(join("far", 12));
		assertThat(this.node.drops(DropReason.ZONES_LIMIT)).isZero();
	}

	@Test
	void aZoneThatFoundNoRoomGetsTheNextFreeNumber() {
		List<TestPeer> invented = inventZones();
		List<TestPeer> far = join("far", 12);
		assertThat(this.node.drops(DropReason.ZONES_LIMIT)).isEqualTo(12);
		moveHome(invented.get(0));
		for (TestPeer peer : invented) {
			peer.claim(this.node, peer, MemberState.LEFT, 1, 0);
			this.cut.add(peer.address);
		}
		assertThatAPartitionIsNoticed(far);
	}

	@Test
	void aZoneInheritsNothingFromTheUnreachableOneWhoseNumberItGets() {
		List<TestPeer> gone = join("gone", 12);
		this.harness.run(20 * EngineHarness.SECOND);
		assertThatAPartitionIsNoticed(gone);
		this.harness.run(180 * EngineHarness.SECOND);
		assertThat(this.node.stateOf(gone.get(0).id)).isNull();
		assertThat(unreachable()).isEmpty();
		assertThat(this.node.engine.observations(this.harness.now).roundTrips()).containsOnlyKeys(new Zone("own"));
		List<TestPeer> next = join("next", 12);
		assertThat(this.node.engine.observations(this.harness.now).roundTrips()).containsOnlyKeys(new Zone("own"));
		assertThatAPartitionIsNoticed(next);
		this.harness.run(20 * EngineHarness.SECOND);
		assertThat(next).as("the timeout starts anew")
			.noneMatch((peer) -> this.node.stateOf(peer.id) == MemberState.FAILED);
	}

}
