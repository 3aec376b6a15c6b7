package io.gossip.diagnostics;

import java.util.List;

import io.gossip.Address;
import io.gossip.GossipMessage;
import io.gossip.Member;
import io.gossip.Zone;

/**
 * Receives everything that metrics, traces and statistics need. The engine calls these
 * methods while it handles an input, on the thread that runs the engine. Implementations
 * must be quick, must not throw exceptions and must not call the engine.
 */
public interface ProtocolObserver {

	/** An observer that does nothing. */
	ProtocolObserver NONE = new ProtocolObserver() {
	};

	/** The engine gave a datagram with {@code bytes} of UDP payload to the driver. */
	default void onDatagramSent(TrafficClass trafficClass, int bytes) {
	}

	/** The engine gave a frame with {@code bytes} of payload to the driver. */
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
	 * did so with a new incarnation, which is the version of its state.
	 */
	default void onSelfRefuted(int incarnation) {
	}

	/**
	 * This node's estimate of its own health changed. Score 0 means healthy, and a higher
	 * score is worse.
	 */
	default void onLocalHealth(int score) {
	}

	/**
	 * A membership update arrived that this node did not know yet. {@code ageNanos} is
	 * the time since the update was made. If this node started later than that, it is the
	 * time since the start.
	 */
	default void onUpdateHeard(UpdateSource way, long ageNanos) {
	}

	/** A membership update arrived that this node already knew. */
	default void onRumorDuplicate() {
	}

	/** An application message with {@code bytes} of topic and payload was sent. */
	default void onMessageSent(GossipMessage.Kind kind, int bytes) {
	}

	/** An application message with {@code bytes} of topic and payload was received. */
	default void onMessageReceived(GossipMessage.Kind kind, int bytes) {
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
	 * Another running process uses this node's identity. Its address is {@code rival}.
	 */
	default void onIdentityConflict(Member self, Address rival) {
	}

	/**
	 * These members were suspected or declared failed, and came back without a restart,
	 * twice within a short time. Probably they often lose packets or pause.
	 */
	default void onUnsteadyMembers(List<Member> members) {
	}

	/** This process was paused, for example by a long garbage collection. */
	default void onStall(long stallNanos) {
	}

	/**
	 * This node started a sync with a peer, to find and repair differences between their
	 * member tables.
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
