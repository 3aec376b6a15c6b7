package io.gossip;

import java.util.SortedMap;

import org.jspecify.annotations.Nullable;

/** The member that {@link Member#of} creates for tests. */
record FixedMember(NodeId id, String name, Address address, Zone zone, SortedMap<String, String> metadata, int startId,
		int contentVersion) implements Member {

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Member member && this.id.equals(member.id());
	}

	@Override
	public int hashCode() {
		return this.id.hashCode();
	}

	@Override
	public String toString() {
		return this.name + " (" + this.address + ")";
	}

}
