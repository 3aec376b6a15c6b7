package io.gossip.internal.observer;

import java.util.List;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.Zone;

/**
 * Callbacks for protocol activity, which feed the counters, meters and log. All methods
 * are called on the node thread, so they must be quick and must not block: a slow
 * observer makes this node miss its probes. An exception is logged and has no other
 * effect.
 *
 * @see ObservableNode
 */
public interface ProtocolObserver {

	/** An observer that does nothing. */
	ProtocolObserver NONE = new ProtocolObserver() {
	};

	/** Called when a datagram with {@code bytes} of UDP payload is sent. */
	default void onDatagramSent(TrafficClass trafficClass, int bytes) {
	}

	/** Called when a TCP frame with {@code bytes} of payload is sent. */
	default void onFrameSent(TrafficClass trafficClass, int bytes) {
	}

	/** Called when a datagram with {@code bytes} of UDP payload arrives. */
	default void onDatagramReceived(int bytes) {
	}

	/** Called when a TCP frame with {@code bytes} of payload arrives. */
	default void onFrameReceived(int bytes) {
	}

	/** Called when an input is dropped or some work is skipped. */
	default void onDropped(DropReason reason) {
	}

	/**
	 * Called when a probe ends. The round-trip time is meaningful only if the target
	 * answered.
	 */
	default void onProbe(ProbeOutcome outcome, long roundTripNanos) {
	}

	/** Called when a member becomes suspected. */
	default void onSuspicionStarted(Member subject) {
	}

	/** Called when a suspected member is considered alive again. */
	default void onSuspicionRefuted(Member subject) {
	}

	/** Called when a member is declared failed. */
	default void onFailure(Member subject) {
	}

	/**
	 * Called when a failed member comes back without a restart, which indicates a false
	 * positive or a network partition.
	 */
	default void onFailureRefuted(Member subject) {
	}

	/**
	 * Called when this node refutes a false claim about itself, such as that it has
	 * failed.
	 * @param incarnation this node's new incarnation number
	 */
	default void onSelfRefuted(int incarnation) {
	}

	/**
	 * Called when Lifeguard's local health score changes, where 0 is healthy and higher
	 * is worse.
	 */
	default void onLocalHealth(int score) {
	}

	/**
	 * Called when a new membership update arrives.
	 * @param ageNanos the time since the update was made, or since this node started if
	 * that is shorter
	 */
	default void onUpdateHeard(UpdateSource source, long ageNanos) {
	}

	/** Called when a membership update arrives that this node already knows. */
	default void onRumorDuplicate() {
	}

	/**
	 * Called when an application message with {@code bytes} of topic and payload is
	 * gossiped or sent to one member.
	 */
	default void onMessageSent(int bytes) {
	}

	/**
	 * Called when an application message with {@code bytes} of topic and payload arrives.
	 */
	default void onMessageReceived(int bytes) {
	}

	/**
	 * Called when an application broadcast arrives that this node has already received.
	 */
	default void onMessageDuplicate() {
	}

	/**
	 * Called when a member's view hash is compared with this node's.
	 * @param divergent true if this node has not had the same view hash in the last few
	 * seconds
	 */
	default void onViewHashCompared(long sender, long viewHash, boolean divergent) {
	}

	/**
	 * Called when an attempt to join the cluster fails.
	 * @param attempt the number of the attempt, starting at 1
	 * @param retryDelayNanos the delay before the next attempt
	 */
	default void onJoinAttempt(int attempt, long retryDelayNanos) {
	}

	/**
	 * Called when another running process, at the address {@code duplicate}, is found to
	 * use this node's identity.
	 */
	default void onIdentityConflict(Member self, Address duplicate) {
	}

	/**
	 * Called with the members that are flapping: twice within a short time, they were
	 * suspected or declared failed and came back without a restart. Packet loss or pauses
	 * are the likely cause.
	 */
	default void onUnsteadyMembers(List<Member> members) {
	}

	/**
	 * Called when the set of live members that respond only over TCP changes. This node
	 * sends their datagrams over TCP instead.
	 * @param members all such members, or an empty list if UDP works again
	 */
	default void onTcpOnlyMembers(List<Member> members) {
	}

	/** Called when a member reaches this node over TCP at its advertised address. */
	default void onAddressReached() {
	}

	/**
	 * Called when a member has repeatedly failed to reach this node over TCP at its
	 * advertised address, although this node reaches the member.
	 * @param member the address at which this node reaches the member
	 * @param seenAt the source address that the member sees in this node's connection
	 * @param passesUdp whether the member's datagrams have arrived
	 */
	default void onAddressUnreachable(Address member, Address seenAt, boolean passesUdp) {
	}

	/**
	 * Called when a node of this cluster has no protocol version in common with this one,
	 * so the two cannot communicate. This is reported for as long as one of them keeps
	 * trying.
	 * @param peer the peer's advertised address, or the source of its packet if it is not
	 * a member
	 * @param lowestVersion the peer's lowest protocol version
	 * @param highestVersion the peer's highest protocol version
	 */
	default void onIncompatiblePeer(Address peer, int lowestVersion, int highestVersion) {
	}

	/** Called after this process was paused, for example by a long garbage collection. */
	default void onStall(long stallNanos) {
	}

	/** Called when this node starts an anti-entropy exchange with a peer. */
	default void onSyncStarted() {
	}

	/**
	 * Called when all members of a zone have stopped responding, which suggests a network
	 * partition. This node does not accuse members of that zone until it hears from the
	 * zone again.
	 */
	default void onZoneUnreachable(Zone zone) {
	}

	/** Called when this node hears from an unreachable zone again. */
	default void onZoneReachable(Zone zone) {
	}

}
