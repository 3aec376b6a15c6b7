package io.gossip.boot.endpoint;

import java.util.HexFormat;

import io.gossip.Member;
import io.gossip.NodePhase;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * This node, as the endpoint shows it. While the node is stopped, everything except the
 * phase is null.
 *
 * @param phase the phase of the node
 * @param id the identity
 * @param name the name
 * @param address the address at which other members reach this node
 * @param zone the zone, or empty if this node has none
 * @param startId a random number that is new at each start of the node
 * @param incarnation the incarnation, or null if the node is not in its own view yet
 */
record NodeDescriptor(NodePhase phase, @Nullable String id, @Nullable String name, @Nullable String address,
		@Nullable String zone, @Nullable String startId, @Nullable Long incarnation) implements OperationResponseBody {

	static NodeDescriptor stopped() {
		return new NodeDescriptor(NodePhase.STOPPED, null, null, null, null, null, null);
	}

	static NodeDescriptor of(Member self, @Nullable Long incarnation, NodePhase phase) {
		return new NodeDescriptor(phase, self.id().toString(), self.name(), self.address().toString(),
				self.zone().name(), HexFormat.of().toHexDigits(self.startId()), incarnation);
	}

}
