package io.gossip.internal.protocol;

import java.util.Arrays;

import io.gossip.Member;

/**
 * A broadcast or direct message that this node received from another member.
 *
 * @param origin the member that sent the message
 * @param topic what the message is about
 * @param payload the content, which is not copied, and which nobody may change
 * @param kind how the message was sent
 */
@SuppressWarnings("ArrayRecordComponent")
public record GossipMessage(Member origin, String topic, byte[] payload, Kind kind) {

	/** Returns the size of the content in bytes. */
	public int size() {
		return this.payload.length;
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof GossipMessage that && this.kind == that.kind && this.topic.equals(that.topic)
				&& this.origin.equals(that.origin) && Arrays.equals(this.payload, that.payload);
	}

	@Override
	public int hashCode() {
		return 31 * this.topic.hashCode() + Arrays.hashCode(this.payload);
	}

	@Override
	public String toString() {
		return this.kind + " '" + this.topic + "' of " + this.payload.length + " bytes from " + this.origin.name();
	}

	/** How a message was sent. */
	public enum Kind {

		/** To all members, best effort. */
		BROADCAST,

		/** To one member, over a connection. */
		DIRECT

	}

}
