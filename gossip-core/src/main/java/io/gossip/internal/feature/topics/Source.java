package io.gossip.internal.feature.topics;

import io.gossip.Member;
import io.gossip.NodeId;

/**
 * One process of a publisher. After a quick restart, a node deals with two processes of
 * the same member at once.
 */
record Source(NodeId member, int startId) {

	static Source of(Member member) {
		return new Source(member.id(), member.startId());
	}

}
