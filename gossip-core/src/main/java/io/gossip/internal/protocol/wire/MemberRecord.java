package io.gossip.internal.protocol.wire;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.gossip.Address;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.Zone;
import org.jspecify.annotations.Nullable;

/**
 * A member as it travels on the wire. Every {@link Member} in the engine is of this type.
 *
 * @param id the identity
 * @param startId a random number that is new at each start of the node
 * @param name the name, at most 128 bytes of UTF-8
 * @param address the UDP and TCP address
 * @param zone the failure domain
 * @param metadata the unmodifiable keys and values
 * @param contentVersion the version of address, zone and metadata, 1 or more
 * @param minProtocol the lowest protocol version that the member understands
 * @param maxProtocol the highest protocol version that the member understands
 * @param toleratedPauseMillis how long the member may be silent without being declared
 * failed
 * @param predecessors the earlier instances of the member that this one has replaced, the
 * latest first
 * @param keyId the id of the member's {@code security.key}, or {@link #NO_KEY}
 * @param content the bytes from which all fields after the start id were read
 */
@JsonIgnoreProperties({ "minProtocol", "maxProtocol", "toleratedPauseMillis", "predecessors", "keyId", "content" })
public record MemberRecord(NodeId id, int startId, String name, Address address, Zone zone,
		SortedMap<String, String> metadata, int contentVersion, int minProtocol, int maxProtocol,
		int toleratedPauseMillis, List<Integer> predecessors, int keyId, MemberContent content) implements Member {

	/** The tolerated pause of a member whose record does not state one. */
	public static final int USUAL_PAUSE_MILLIS = 2000;

	public static final int NO_KEY = -1;

	/** Creates the record that a member writes about itself. */
	@SuppressWarnings("checkstyle:ParameterNumber")
	public MemberRecord(NodeId id, int startId, String name, Address address, Zone zone,
			SortedMap<String, String> metadata, int contentVersion, int minProtocol, int maxProtocol,
			int toleratedPauseMillis, List<Integer> predecessors, int keyId) {
		this(id, startId, name, address, zone, metadata, contentVersion, minProtocol, maxProtocol, toleratedPauseMillis,
				predecessors, keyId,
				new MemberContent(id, startId,
						MemberContent.encode(contentVersion, new VersionRange(minProtocol, maxProtocol), address, name,
								zone, metadata, toleratedPauseMillis, predecessors, keyId)));
	}

	/**
	 * Creates a member that has the usual tolerated pause and has replaced no instance.
	 */
	@SuppressWarnings("checkstyle:ParameterNumber")
	public MemberRecord(NodeId id, int startId, String name, Address address, Zone zone,
			SortedMap<String, String> metadata, int contentVersion, int minProtocol, int maxProtocol) {
		this(id, startId, name, address, zone, metadata, contentVersion, minProtocol, maxProtocol, USUAL_PAUSE_MILLIS,
				List.of(), NO_KEY);
	}

	/** Returns a copy that fits the smallest datagram. */
	public MemberRecord withoutMetadata() {
		return new MemberRecord(this.id, this.startId, this.name, this.address, this.zone, Collections.emptySortedMap(),
				this.contentVersion, this.minProtocol, this.maxProtocol, this.toleratedPauseMillis, this.predecessors,
				this.keyId);
	}

	/** Compares all fields of two members, whereas {@code equals} compares only ids. */
	public static boolean isIdentical(Member one, Member other) {
		return one instanceof MemberRecord first && other instanceof MemberRecord second && first.equals(second)
				&& first.startId == second.startId && Arrays.equals(first.content.bytes(), second.content.bytes());
	}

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
		String text = this.address.toString();
		return this.name.endsWith(text) ? this.name : this.name + " (" + text + ")";
	}

}
