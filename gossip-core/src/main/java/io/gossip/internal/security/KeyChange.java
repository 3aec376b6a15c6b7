package io.gossip.internal.security;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.gossip.ClusterView;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.internal.protocol.wire.PacketDecoder;

/**
 * Records which members already seal their packets with the first key of this node,
 * {@code security.key}. This matters while the cluster introduces or changes its key.
 * When {@link #lacking} is empty on all nodes, nobody needs the old key or packets
 * without a seal any more. The event loop writes, and any thread may read.
 */
public final class KeyChange {

	private final PacketDecoder decoder = new PacketDecoder();

	private final int membersMax;

	private final boolean isRunning;

	/**
	 * For each member, by its identity: the instance that last sent a packet under the
	 * first key. An instance is one start of a member. If there are too many entries, all
	 * are removed. The next packets of live members add them again.
	 */
	private final Map<Long, Integer> heard = new ConcurrentHashMap<>();

	public KeyChange(boolean isRunning, int membersMax) {
		this.isRunning = isRunning;
		this.membersMax = membersMax;
	}

	/** Records the sender of a packet that has shown the first key. */
	public void onHeard(byte[] packet, int offset, int length) {
		if (this.isRunning && this.decoder.open(packet, offset, length) == null) {
			long sender = this.decoder.header().sender();
			int instance = this.decoder.header().instance();
			Integer known = this.heard.get(sender);
			if (known == null || known != instance) {
				if (this.heard.size() >= 2 * this.membersMax) {
					this.heard.clear();
				}
				this.heard.put(sender, instance);
			}
		}
	}

	/**
	 * Returns the names of the live members from which no packet under the first key has
	 * arrived yet. If a member or this node restarts, the member is lacking again until
	 * its next such packet. If the cluster neither introduces nor changes its key, the
	 * list is empty.
	 */
	public List<String> lacking(ClusterView view, NodeId self) {
		return this.isRunning ? view.all()
			.stream()
			.filter((status) -> status.state().isIn() && !status.member().id().equals(self) && isLacking(status))
			.map((status) -> status.member().name())
			.sorted()
			.toList() : List.of();
	}

	private boolean isLacking(MemberStatus status) {
		Integer instance = this.heard.get(status.member().id().value());
		return instance == null || instance != status.member().instance();
	}

}
