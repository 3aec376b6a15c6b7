package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodePhase;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the engine's state that any thread may read. The node thread updates it after
 * each step, without allocating unless something has changed.
 */
final class PublishedState {

	private volatile ClusterView view = ClusterView.of();

	private volatile NodePhase phase = NodePhase.STOPPED;

	private volatile @Nullable Member self;

	private @Nullable Member engineSelf;

	private volatile @Nullable Throwable failure;

	private boolean isolated;

	private int joinAttempts;

	private int localHealth;

	private int rumorsQueued;

	private long oldestRumorNanos;

	private double divergence;

	private boolean divergenceConfirmed;

	private int divergentPeers;

	private int messagesQueued;

	void open(GossipEngine engine) {
		this.engineSelf = engine.self();
		this.self = this.engineSelf;
		this.view = (engine.phase() != NodePhase.STOPPED) ? engine.view()
				: ClusterView.of(new MemberStatus(engine.self(), MemberState.ALIVE, engine.incarnation()));
	}

	/** Copies what the last step has changed, except for the phase. */
	@SuppressWarnings("ReferenceEquality") // the engine reuses unchanged objects
	void publish(GossipEngine engine) {
		// Isolation is published before the small view and ends after the larger one, so
		// that a reader can always find out why a view is small.
		boolean isBack = this.isolated && !engine.isolated();
		if (!isBack) {
			publishFigures(engine);
		}
		if (engine.phase() != NodePhase.STOPPED && engine.view() != this.view) {
			this.view = engine.view();
		}
		if (isBack) {
			publishFigures(engine);
		}
		if (engine.self() != this.engineSelf) {
			this.engineSelf = engine.self();
			this.self = this.engineSelf;
		}
	}

	private synchronized void publishFigures(GossipEngine engine) {
		this.isolated = engine.isolated();
		this.joinAttempts = engine.joinAttempts();
		// Only probes lower the score, so it stands still while there is nobody to probe.
		this.localHealth = (engine.view().size() > 1) ? engine.localHealth() : 0;
		this.rumorsQueued = engine.rumorsQueued();
		this.oldestRumorNanos = engine.oldestRumorNanos();
		this.messagesQueued = engine.messagesQueued();
		this.divergentPeers = engine.divergentPeers();
		this.divergence = (this.divergentPeers > 0) ? engine.divergence() : 0;
		this.divergenceConfirmed = engine.isDivergenceConfirmed();
	}

	/** Shows metadata in the local member that the engine cannot take at the moment. */
	synchronized void announceLater(Supplier<SortedMap<String, String>> metadata) {
		MemberRecord old = (MemberRecord) self();
		this.self = new MemberRecord(old.id(), old.startId(), old.name(), old.address(), old.zone(),
				Collections.unmodifiableSortedMap(metadata.get()), old.contentVersion(), old.minProtocol(),
				old.maxProtocol(), old.toleratedPauseMillis(), old.predecessors(), old.keyId());
	}

	ClusterView view() {
		return this.view;
	}

	NodePhase phase() {
		return this.phase;
	}

	void phase(NodePhase next) {
		this.phase = next;
	}

	Member self() {
		return Objects.requireNonNull(this.self, "a node is published only after it has been opened");
	}

	@Nullable Throwable failure() {
		return this.failure;
	}

	/** Records why the node has stopped, or returns false if that is already known. */
	synchronized boolean fail(Throwable cause) {
		if (this.failure != null) {
			return false;
		}
		this.failure = cause;
		return true;
	}

	synchronized Figures figures(long nowNanos) {
		long ageNanos = (this.rumorsQueued > 0) ? Math.max(0, nowNanos - this.oldestRumorNanos) : 0;
		return new Figures(this.isolated, this.joinAttempts, this.localHealth, this.divergence,
				this.divergenceConfirmed, this.divergentPeers, this.rumorsQueued, Duration.ofNanos(ageNanos),
				this.messagesQueued);
	}

	/** The part of a {@link NodeStatus} that comes from the engine. */
	record Figures(boolean isolated, int joinAttempts, int localHealth, double divergence, boolean divergenceConfirmed,
			int divergentPeers, int rumorsQueued, Duration oldestRumorAge, int messagesQueued) {

		static final Figures NONE = new Figures(false, 0, 0, 0, false, 0, 0, Duration.ZERO, 0);

	}

}
