package io.gossip.internal.protocol.membership;

import java.util.Collections;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.protocol.wire.MemberRecord;

/** Creates members for tests that only need ids, versions and zones. */
public final class TestMembers {

	private TestMembers() {
	}

	/** Returns a member with the given id, instance 1 and content version 1. */
	public static Member member(long id) {
		return member(id, 1, 1);
	}

	/** Returns a member with the given id, instance and content version. */
	public static Member member(long id, int startId, int contentVersion) {
		return member(id, startId, contentVersion, Zone.NONE);
	}

	/** Returns a member in the given zone, with instance 1 and content version 1. */
	public static Member member(long id, Zone zone) {
		return member(id, 1, 1, zone);
	}

	private static Member member(long id, int startId, int contentVersion, Zone zone) {
		return new MemberRecord(new NodeId(id), startId, "m" + id, Address.ofIpv4((int) id | 1, 7946), zone,
				Collections.emptySortedMap(), contentVersion, 1, 1);
	}

}
