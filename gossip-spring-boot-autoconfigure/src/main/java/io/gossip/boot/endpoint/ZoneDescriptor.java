package io.gossip.boot.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.Zone;
import io.gossip.diagnostics.Observations;
import org.jspecify.annotations.Nullable;

/**
 * A zone as this node sees it.
 *
 * @param name the name, empty for members that have none
 * @param reachable whether any member of the zone answers
 * @param members the number of members of the zone in each state
 * @param roundTripMillis the mean round trip to the members of the zone, or null if none
 * was measured
 */
record ZoneDescriptor(String name, boolean reachable, Map<MemberState, Integer> members,
		@Nullable Double roundTripMillis) {

	/** Returns the zones of a view, sorted by name. */
	static List<ZoneDescriptor> of(ClusterView view, Observations observations) {
		Map<Zone, Map<MemberState, Integer>> counts = new TreeMap<>(Comparator.comparing(Zone::name));
		for (MemberStatus status : view.all()) {
			counts.computeIfAbsent(status.member().zone(), (zone) -> new TreeMap<>())
				.merge(status.state(), 1, Integer::sum);
		}
		List<ZoneDescriptor> zones = new ArrayList<>();
		counts.forEach(
				(zone, members) -> zones.add(new ZoneDescriptor(zone.name(), !view.unreachableZones().contains(zone),
						members, roundTripMillis(observations.roundTrips().get(zone)))));
		return zones;
	}

	/** Returns a round trip in milliseconds, rounded up to one decimal. */
	private static @Nullable Double roundTripMillis(@Nullable Duration roundTrip) {
		return (roundTrip != null) ? Math.ceil(roundTrip.toNanos() / 1e5) / 10 : null;
	}

}
