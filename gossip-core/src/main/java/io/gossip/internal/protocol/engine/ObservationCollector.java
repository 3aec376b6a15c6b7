package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.diagnostics.Observations;
import io.gossip.internal.protocol.membership.MembershipTable;

/**
 * Collects what a node has observed of other members. It does so only on request, because
 * recording it for later would cost time with every packet.
 */
final class ObservationCollector {

	private ObservationCollector() {
	}

	static Observations of(EngineParts parts, long nowNanos) {
		return new Observations(stateAges(parts, nowNanos), accusers(parts), parts.divergence.heard(nowNanos),
				roundTrips(parts), parts.packet.ages().summary(), parts.connections.failing());
	}

	private static Map<NodeId, Duration> stateAges(EngineParts parts, long nowNanos) {
		MembershipTable table = parts.table;
		Map<NodeId, Duration> ages = new TreeMap<>();
		for (int slot = 0; slot < table.slots(); slot++) {
			if (table.isUsed(slot)) {
				ages.put(new NodeId(table.id(slot)), Duration.ofMillis(parts.times.stateAgeMillis(nowNanos, slot)));
			}
		}
		return ages;
	}

	private static Map<NodeId, List<NodeId>> accusers(EngineParts parts) {
		Map<NodeId, List<NodeId>> accusers = new TreeMap<>();
		for (int place = 0; place < parts.suspicions.size(); place++) {
			int slot = parts.suspicions.slotAt(place);
			accusers.put(new NodeId(parts.table.id(slot)), parts.suspicions.accusers(slot));
		}
		return accusers;
	}

	private static Map<Zone, Duration> roundTrips(EngineParts parts) {
		Map<Zone, Duration> roundTrips = new TreeMap<>(Comparator.comparing(Zone::name));
		for (int zone = 0; zone <= parts.table.zones().count(); zone++) {
			long nanos = parts.roundTrips.usualNanos(zone);
			if (nanos > 0) {
				roundTrips.put(parts.table.zones().zone(zone), Duration.ofNanos(nanos));
			}
		}
		return roundTrips;
	}

}
