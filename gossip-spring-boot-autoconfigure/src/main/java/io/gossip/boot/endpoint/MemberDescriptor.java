package io.gossip.boot.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.boot.discovery.Availability;
import io.gossip.boot.discovery.CallTargets.CallStatus;
import io.gossip.diagnostics.Observations;
import io.gossip.spi.Formats;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A member as this node knows it.
 *
 * @param id the identity
 * @param name the name
 * @param address the UDP and TCP address
 * @param zone the zone, or empty if the member has none
 * @param state the state
 * @param availability whether the member gets calls from this application, and why not
 * @param getsCalls true if the member is available, or is called for lack of better ones
 * @param tcpFails true if connections from this node to its gossip port fail or stall
 * @param since when the member got this state, or null if this node does not know the
 * time. It is at most 24 days ago, and restarts after 49 days in one state
 * @param accusers the names of the members that suspect this one, the first accuser
 * first; null if the member is not suspected
 * @param incarnation the incarnation that the state belongs to
 * @param startId a random number that is new at each start of the node
 * @param contentVersion the version of address, zone and metadata, which grows with each
 * change of them
 * @param metadata the keys and values that the member publishes, with secrets masked
 * @param comparison how the view of the member differs from the view of this node, or
 * null if the client did not ask for a comparison
 */
record MemberDescriptor(String id, String name, String address, String zone, MemberState state,
		Availability availability, boolean getsCalls, boolean tcpFails, @Nullable Instant since,
		@Nullable List<String> accusers, long incarnation, String startId, int contentVersion,
		Map<String, String> metadata, @Nullable ComparisonDescriptor comparison) implements OperationResponseBody {

	/**
	 * Describes a member.
	 * @param status the member in the view of this node
	 * @param calls which members of the view get calls
	 * @param view the view of this node
	 * @param observations what this node has observed beyond its view
	 * @param now the time of the answer
	 * @param comparison how the view of the member differs from the view of this node, or
	 * null if the client did not ask for a comparison
	 */
	static MemberDescriptor of(MemberStatus status, Map<NodeId, CallStatus> calls, ClusterView view,
			Observations observations, Instant now, @Nullable ComparisonDescriptor comparison) {
		Member member = status.member();
		CallStatus call = Objects.requireNonNull(calls.get(member.id()));
		Duration age = observations.stateAges().get(member.id());
		List<NodeId> accusers = observations.accusers().get(member.id());
		return new MemberDescriptor(member.id().toString(), member.name(), member.address().toString(),
				member.zone().name(), status.state(), call.availability(), call.getsCalls(),
				observations.tcpFails().contains(member.id()), (age != null) ? now.minus(age) : null,
				(accusers != null) ? accusers.stream().map((id) -> EventDescriptor.name(id, view)).toList() : null,
				status.incarnation(), HexFormat.of().toHexDigits(member.startId()), member.contentVersion(),
				Formats.labels(member.metadata()), comparison);
	}

}
