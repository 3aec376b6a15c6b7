package io.gossip.testing;

import java.time.Duration;
import java.util.Collections;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.protocol.wire.MemberRecord;

/** Creates members and events from the number of a member. */
public final class Events {

	private Events() {
	}

	public static Member member(int number) {
		return member(number, 1);
	}

	public static Member member(int number, int contentVersion) {
		return new MemberRecord(new NodeId(number), 1, "m" + number, Address.ofIpv4(0x7F000001, number), Zone.NONE,
				Collections.unmodifiableSortedMap(new TreeMap<>()), contentVersion, 1, 1);
	}

	public static ClusterEvent joined(int number) {
		return new MemberEvent.Joined(member(number), 1);
	}

	public static ClusterEvent suspected(int number) {
		return new MemberEvent.Suspected(member(number), 1, new NodeId(99));
	}

	public static ClusterEvent recovered(int number) {
		return new MemberEvent.Recovered(member(number), 2);
	}

	public static ClusterEvent failed(int number) {
		return new MemberEvent.Failed(member(number), 1, false, new NodeId(99), 0, Duration.ZERO);
	}

	public static ClusterEvent left(int number) {
		return new MemberEvent.Left(member(number), 1);
	}

	public static ClusterEvent updated(int number, int from, int to) {
		return new MemberEvent.Updated(member(number, to), 1, member(number, from));
	}

	/** Returns whether an event is about a member. */
	public static boolean isAbout(ClusterEvent event, NodeId member) {
		return event instanceof MemberEvent change && change.member().id().equals(member);
	}

}
