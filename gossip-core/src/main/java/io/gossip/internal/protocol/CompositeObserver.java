package io.gossip.internal.protocol;

import java.util.List;

import io.gossip.Address;
import io.gossip.GossipMessage;
import io.gossip.Member;
import io.gossip.Zone;
import io.gossip.diagnostics.DropReason;
import io.gossip.diagnostics.ProbeOutcome;
import io.gossip.diagnostics.ProtocolObserver;
import io.gossip.diagnostics.TrafficClass;
import io.gossip.diagnostics.UpdateSource;

/** Passes each call to two observers. */
public final class CompositeObserver implements ProtocolObserver {

	private final ProtocolObserver first;

	private final ProtocolObserver second;

	private CompositeObserver(ProtocolObserver first, ProtocolObserver second) {
		this.first = first;
		this.second = second;
	}

	/**
	 * Combines observers into one, which passes each call to them in the given order.
	 * @param observers the observers; {@link ProtocolObserver#NONE} is left out
	 * @return the combined observer, or {@code NONE} if no observer is left
	 */
	public static ProtocolObserver of(ProtocolObserver... observers) {
		ProtocolObserver all = NONE;
		for (ProtocolObserver observer : observers) {
			if (observer != NONE) {
				all = (all != NONE) ? new CompositeObserver(all, observer) : observer;
			}
		}
		return all;
	}

	@Override
	public void onMessageSent(GossipMessage.Kind kind, int bytes) {
		this.first.onMessageSent(kind, bytes);
		this.second.onMessageSent(kind, bytes);
	}

	@Override
	public void onMessageReceived(GossipMessage.Kind kind, int bytes) {
		this.first.onMessageReceived(kind, bytes);
		this.second.onMessageReceived(kind, bytes);
	}

	@Override
	public void onMessageDuplicate() {
		this.first.onMessageDuplicate();
		this.second.onMessageDuplicate();
	}

	@Override
	public void onDatagramSent(TrafficClass trafficClass, int bytes) {
		this.first.onDatagramSent(trafficClass, bytes);
		this.second.onDatagramSent(trafficClass, bytes);
	}

	@Override
	public void onFrameSent(TrafficClass trafficClass, int bytes) {
		this.first.onFrameSent(trafficClass, bytes);
		this.second.onFrameSent(trafficClass, bytes);
	}

	@Override
	public void onDatagramReceived(int bytes) {
		this.first.onDatagramReceived(bytes);
		this.second.onDatagramReceived(bytes);
	}

	@Override
	public void onFrameReceived(int bytes) {
		this.first.onFrameReceived(bytes);
		this.second.onFrameReceived(bytes);
	}

	@Override
	public void onDropped(DropReason reason) {
		this.first.onDropped(reason);
		this.second.onDropped(reason);
	}

	@Override
	public void onProbe(ProbeOutcome outcome, long roundTripNanos) {
		this.first.onProbe(outcome, roundTripNanos);
		this.second.onProbe(outcome, roundTripNanos);
	}

	@Override
	public void onSuspicionStarted(Member subject) {
		this.first.onSuspicionStarted(subject);
		this.second.onSuspicionStarted(subject);
	}

	@Override
	public void onSuspicionRefuted(Member subject) {
		this.first.onSuspicionRefuted(subject);
		this.second.onSuspicionRefuted(subject);
	}

	@Override
	public void onFailure(Member subject) {
		this.first.onFailure(subject);
		this.second.onFailure(subject);
	}

	@Override
	public void onFailureRefuted(Member subject) {
		this.first.onFailureRefuted(subject);
		this.second.onFailureRefuted(subject);
	}

	@Override
	public void onSelfRefuted(int incarnation) {
		this.first.onSelfRefuted(incarnation);
		this.second.onSelfRefuted(incarnation);
	}

	@Override
	public void onLocalHealth(int score) {
		this.first.onLocalHealth(score);
		this.second.onLocalHealth(score);
	}

	@Override
	public void onUpdateHeard(UpdateSource way, long ageNanos) {
		this.first.onUpdateHeard(way, ageNanos);
		this.second.onUpdateHeard(way, ageNanos);
	}

	@Override
	public void onRumorDuplicate() {
		this.first.onRumorDuplicate();
		this.second.onRumorDuplicate();
	}

	@Override
	public void onViewHashCompared(long sender, long viewHash, boolean divergent) {
		this.first.onViewHashCompared(sender, viewHash, divergent);
		this.second.onViewHashCompared(sender, viewHash, divergent);
	}

	@Override
	public void onJoinAttempt(int attempt, long retryDelayNanos) {
		this.first.onJoinAttempt(attempt, retryDelayNanos);
		this.second.onJoinAttempt(attempt, retryDelayNanos);
	}

	@Override
	public void onIdentityConflict(Member self, Address rival) {
		this.first.onIdentityConflict(self, rival);
		this.second.onIdentityConflict(self, rival);
	}

	@Override
	public void onUnsteadyMembers(List<Member> members) {
		this.first.onUnsteadyMembers(members);
		this.second.onUnsteadyMembers(members);
	}

	@Override
	public void onStall(long stallNanos) {
		this.first.onStall(stallNanos);
		this.second.onStall(stallNanos);
	}

	@Override
	public void onSyncStarted() {
		this.first.onSyncStarted();
		this.second.onSyncStarted();
	}

	@Override
	public void onZoneUnreachable(Zone zone) {
		this.first.onZoneUnreachable(zone);
		this.second.onZoneUnreachable(zone);
	}

	@Override
	public void onZoneReachable(Zone zone) {
		this.first.onZoneReachable(zone);
		this.second.onZoneReachable(zone);
	}

}
