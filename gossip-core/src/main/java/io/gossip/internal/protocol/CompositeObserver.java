package io.gossip.internal.protocol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.Subscription;
import io.gossip.Zone;
import io.gossip.internal.observer.DropReason;
import io.gossip.internal.observer.ProbeOutcome;
import io.gossip.internal.observer.ProtocolObserver;
import io.gossip.internal.observer.TrafficClass;
import io.gossip.internal.observer.UpdateSource;
import org.jspecify.annotations.Nullable;

/** Passes each call to a list of observers. One thread at a time calls it. */
public final class CompositeObserver implements ProtocolObserver {

	private volatile ProtocolObserver[] observers;

	private @Nullable Consumer<Throwable> onFailure;

	/** Combines observers of the library, whose exceptions are internal errors. */
	public CompositeObserver(ProtocolObserver... observers) {
		this.observers = observers.clone();
	}

	/** Returns an empty list whose observers cannot harm the node or each other. */
	public static CompositeObserver guarded(Consumer<Throwable> onFailure) {
		CompositeObserver composite = new CompositeObserver();
		composite.onFailure = onFailure;
		return composite;
	}

	/** Adds an observer. Any thread may call this method. */
	public synchronized Subscription add(ProtocolObserver observer) {
		ProtocolObserver[] more = Arrays.copyOf(this.observers, this.observers.length + 1);
		more[more.length - 1] = observer;
		this.observers = more;
		return new Registration(observer);
	}

	private synchronized void remove(Registration registration) {
		if (!registration.isClosed) {
			registration.isClosed = true;
			List<ProtocolObserver> rest = new ArrayList<>(Arrays.asList(this.observers));
			rest.remove(registration.observer);
			this.observers = rest.toArray(ProtocolObserver[]::new);
		}
	}

	private void each(Consumer<ProtocolObserver> call) {
		for (ProtocolObserver observer : this.observers) {
			try {
				call.accept(observer);
			}
			catch (Throwable ex) {
				if (this.onFailure == null) {
					throw ex;
				}
				this.onFailure.accept(ex);
			}
		}
	}

	@Override
	public void onMessageSent(int bytes) {
		each((observer) -> observer.onMessageSent(bytes));
	}

	@Override
	public void onMessageReceived(int bytes) {
		each((observer) -> observer.onMessageReceived(bytes));
	}

	@Override
	public void onMessageDuplicate() {
		each(ProtocolObserver::onMessageDuplicate);
	}

	@Override
	public void onDatagramSent(TrafficClass trafficClass, int bytes) {
		each((observer) -> observer.onDatagramSent(trafficClass, bytes));
	}

	@Override
	public void onFrameSent(TrafficClass trafficClass, int bytes) {
		each((observer) -> observer.onFrameSent(trafficClass, bytes));
	}

	@Override
	public void onDatagramReceived(int bytes) {
		each((observer) -> observer.onDatagramReceived(bytes));
	}

	@Override
	public void onFrameReceived(int bytes) {
		each((observer) -> observer.onFrameReceived(bytes));
	}

	@Override
	public void onDropped(DropReason reason) {
		each((observer) -> observer.onDropped(reason));
	}

	@Override
	public void onProbe(ProbeOutcome outcome, long roundTripNanos) {
		each((observer) -> observer.onProbe(outcome, roundTripNanos));
	}

	@Override
	public void onSuspicionStarted(Member subject) {
		each((observer) -> observer.onSuspicionStarted(subject));
	}

	@Override
	public void onSuspicionRefuted(Member subject) {
		each((observer) -> observer.onSuspicionRefuted(subject));
	}

	@Override
	public void onFailure(Member subject) {
		each((observer) -> observer.onFailure(subject));
	}

	@Override
	public void onFailureRefuted(Member subject) {
		each((observer) -> observer.onFailureRefuted(subject));
	}

	@Override
	public void onSelfRefuted(int incarnation) {
		each((observer) -> observer.onSelfRefuted(incarnation));
	}

	@Override
	public void onLocalHealth(int score) {
		each((observer) -> observer.onLocalHealth(score));
	}

	@Override
	public void onUpdateHeard(UpdateSource source, long ageNanos) {
		each((observer) -> observer.onUpdateHeard(source, ageNanos));
	}

	@Override
	public void onRumorDuplicate() {
		each(ProtocolObserver::onRumorDuplicate);
	}

	@Override
	public void onViewHashCompared(long sender, long viewHash, boolean divergent) {
		each((observer) -> observer.onViewHashCompared(sender, viewHash, divergent));
	}

	@Override
	public void onJoinAttempt(int attempt, long retryDelayNanos) {
		each((observer) -> observer.onJoinAttempt(attempt, retryDelayNanos));
	}

	@Override
	public void onIdentityConflict(Member self, Address duplicate) {
		each((observer) -> observer.onIdentityConflict(self, duplicate));
	}

	@Override
	public void onUnsteadyMembers(List<Member> members) {
		each((observer) -> observer.onUnsteadyMembers(members));
	}

	@Override
	public void onTcpOnlyMembers(List<Member> members) {
		each((observer) -> observer.onTcpOnlyMembers(members));
	}

	@Override
	public void onAddressReached() {
		each(ProtocolObserver::onAddressReached);
	}

	@Override
	public void onAddressUnreachable(Address member, Address seenAt, boolean passesUdp) {
		each((observer) -> observer.onAddressUnreachable(member, seenAt, passesUdp));
	}

	@Override
	public void onIncompatiblePeer(Address peer, int lowestVersion, int highestVersion) {
		each((observer) -> observer.onIncompatiblePeer(peer, lowestVersion, highestVersion));
	}

	@Override
	public void onStall(long stallNanos) {
		each((observer) -> observer.onStall(stallNanos));
	}

	@Override
	public void onSyncStarted() {
		each(ProtocolObserver::onSyncStarted);
	}

	@Override
	public void onZoneUnreachable(Zone zone) {
		each((observer) -> observer.onZoneUnreachable(zone));
	}

	@Override
	public void onZoneReachable(Zone zone) {
		each((observer) -> observer.onZoneReachable(zone));
	}

	/** Removes its observer only once, because the same one may be added again. */
	private final class Registration implements Subscription {

		private final ProtocolObserver observer;

		private boolean isClosed;

		private Registration(ProtocolObserver observer) {
			this.observer = observer;
		}

		@Override
		public void close() {
			remove(this);
		}

	}

}
