package io.gossip.diagnostics;

import java.util.List;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.Zone;

/**
 * Observes the protocol, for metrics and tracing. All methods are called on the node
 * thread, so they must be quick and must not block: a slow observer makes this node miss
 * its probes. An exception is logged and has no other effect. Register an observer with
 * {@link Diagnostics#observe}, or make it a Spring bean.
 */
public interface ProtocolObserver {

	/** An observer that does nothing. */
	ProtocolObserver NONE = new ProtocolObserver() {
	};

	/** A datagram with {@code bytes} of UDP payload was sent. */
	default void onDatagramSent(TrafficClass trafficClass, int bytes) {
	}

	/** A TCP frame with {@code bytes} of payload was sent. */
	default void onFrameSent(TrafficClass trafficClass, int bytes) {
	}

	/** A datagram with {@code bytes} of UDP payload arrived. */
	default void onDatagramReceived(int bytes) {
	}

	/** A frame with {@code bytes} of payload arrived. */
	default void onFrameReceived(int bytes) {
	}

	/** An input was dropped, or some work was skipped. */
	default void onDropped(DropReason reason) {
	}

	/** A probe ended. The round trip is only meaningful if the target answered. */
	default void onProbe(ProbeOutcome outcome, long roundTripNanos) {
	}

	/** A member became suspect. */
	default void onSuspicionStarted(Member subject) {
	}

	/** A suspect counts as alive again, so its suspicion ended. */
	default void onSuspicionRefuted(Member subject) {
	}

	/** A member was declared failed. */
	default void onFailure(Member subject) {
	}

	/**
	 * A member that was declared failed came back without a restart. It had never really
	 * failed, or the network was partitioned.
	 */
	default void onFailureRefuted(Member subject) {
	}

	/**
	 * This node refuted a wrong claim about itself, for example that it has failed. It
	 * now has the given incarnation.
	 */
	default void onSelfRefuted(int incarnation) {
	}

	/**
	 * Lifeguard's local health score changed: 0 is healthy, and higher is worse.
	 */
	default void onLocalHealth(int score) {
	}

	/**
	 * A membership update arrived that this node did not know yet. {@code ageNanos} is
	 * the time since the update was made. If this node started later than that, it is the
	 * time since the start.
	 */
	default void onUpdateHeard(UpdateSource source, long ageNanos) {
	}

	/** A membership update arrived that this node already knew. */
	default void onRumorDuplicate() {
	}

	/**
	 * An application message with {@code bytes} of topic and payload was gossiped, or
	 * sent to one member.
	 */
	default void onMessageSent(int bytes) {
	}

	/** An application message with {@code bytes} of topic and payload was received. */
	default void onMessageReceived(int bytes) {
	}

	/** A broadcast of the application arrived that this node already knew. */
	default void onMessageDuplicate() {
	}

	/**
	 * A member sent its view hash, which stands for the live members that it sees. {@code
	 * divergent} is true if this node had no equal view hash within the last seconds.
	 */
	default void onViewHashCompared(long sender, long viewHash, boolean divergent) {
	}

	/**
	 * An attempt to join the cluster failed. The first attempt has number 1. The next one
	 * starts after the delay.
	 */
	default void onJoinAttempt(int attempt, long retryDelayNanos) {
	}

	/**
	 * Another running process uses this node's identity. Its address is
	 * {@code duplicate}.
	 */
	default void onIdentityConflict(Member self, Address duplicate) {
	}

	/**
	 * These members were suspected or declared failed, and came back without a restart,
	 * twice within a short time. Probably they often lose packets or pause.
	 */
	default void onUnsteadyMembers(List<Member> members) {
	}

	/**
	 * The live members that answer this node only over TCP have changed. Their datagrams
	 * are sent over TCP.
	 * @param members all such members, none if UDP passes again
	 */
	default void onTcpOnlyMembers(List<Member> members) {
	}

	/** A member has reached this node over TCP at its advertised address. */
	default void onAddressReached() {
	}

	/**
	 * A member has repeatedly failed to reach this node over TCP at its advertised
	 * address, although this node reaches the member.
	 * @param member the address at which this node reaches the member
	 * @param seenAt the source address that the member sees in this node's connection
	 * @param passesUdp whether the member's datagrams have arrived
	 */
	default void onAddressUnreachable(Address member, Address seenAt, boolean passesUdp) {
	}

	/**
	 * A node of this cluster has no protocol version in common with this one, so the two
	 * cannot communicate. This is reported for as long as one of them keeps trying.
	 * @param peer the peer's advertised address, or the source of its packet if it is no
	 * member
	 * @param lowestVersion the peer's lowest protocol version
	 * @param highestVersion the peer's highest protocol version
	 */
	default void onIncompatiblePeer(Address peer, int lowestVersion, int highestVersion) {
	}

	/** This process was paused, for example by a long garbage collection. */
	default void onStall(long stallNanos) {
	}

	/**
	 * This node started an anti-entropy exchange with a peer.
	 */
	default void onSyncStarted() {
	}

	/**
	 * No member of a zone answers any more, so the network is probably partitioned. This
	 * node accuses no members of the zone until it hears from the zone again.
	 */
	default void onZoneUnreachable(Zone zone) {
	}

	/** This node hears from an unreachable zone again. */
	default void onZoneReachable(Zone zone) {
	}

}
