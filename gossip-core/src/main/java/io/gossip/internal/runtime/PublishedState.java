package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.List;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.NodeStatus;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.internal.ownership.SettledOwners;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.sentinel.SentinelView;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the engine's state that other threads may read. After each input to the
 * engine, the event loop updates the values that have changed.
 */
final class PublishedState {

	private static final long RIVAL_NANOS = 120_000_000_000L;

	private final ProtocolCounters counters;

	private final int maxLocalHealth;

	private final NodeWarnings warnings;

	private final SettledOwners owners = new SettledOwners();

	private volatile ClusterView view;

	private volatile NodePhase phase = NodePhase.JOINING;

	private volatile Member self;

	private boolean isolated;

	private int joinAttempts;

	private int localHealth;

	private int rumorsQueued;

	/** When the oldest queued rumor was created. Valid only while a rumor is queued. */
	private long oldestRumorNanos;

	private double divergence;

	private int divergentPeers;

	/**
	 * The engine's revision number at the last count of {@link #divergentPeers}. The
	 * members are counted again only if this number has changed, because counting takes
	 * time.
	 */
	private int divergenceRevision;

	private volatile List<SentinelView> sentinels;

	private int messagesQueued;

	private @Nullable Address rival;

	/**
	 * When the process at the address {@link #rival} was last heard. Valid only if there
	 * is one.
	 */
	private long rivalNanos;

	private volatile @Nullable Throwable failure;

	PublishedState(GossipEngine engine, ProtocolCounters counters, int maxLocalHealth, NodeWarnings warnings) {
		this.counters = counters;
		this.maxLocalHealth = maxLocalHealth;
		this.warnings = warnings;
		this.self = engine.self();
		this.view = ClusterView.of(new MemberStatus(this.self, MemberState.ALIVE, engine.incarnation()));
		this.sentinels = engine.sentinels();
	}

	/**
	 * Copies the values that the last input to the engine has changed.
	 * @return whether the phase has changed
	 */
	@SuppressWarnings("ReferenceEquality") // the engine reuses unchanged objects
	boolean publish(GossipEngine engine) {
		// An isolated node sees no other member. Publish that it is isolated before its
		// small view, and the end of the isolation after the larger view. So a reader can
		// always find out why a view is small.
		boolean isBack = this.isolated && !engine.isolated();
		if (!isBack) {
			publishFigures(engine);
		}
		ClusterView newView = engine.view();
		if (newView != this.view && engine.phase() != NodePhase.STOPPED) {
			this.owners.replaced(System.nanoTime(), this.view);
			this.view = newView;
		}
		if (isBack) {
			publishFigures(engine);
		}
		Member newSelf = engine.self();
		if (newSelf != this.self) {
			this.self = newSelf;
		}
		// The engine is STOPPED until the node has looked up its seeds. The application
		// sees this as a part of JOINING.
		NodePhase newPhase = (engine.phase() != NodePhase.STOPPED) ? engine.phase() : NodePhase.JOINING;
		if (newPhase == this.phase) {
			return false;
		}
		if (newPhase == NodePhase.JOINED && this.view.size() > 1) {
			this.owners.joined(System.nanoTime());
		}
		this.phase = newPhase;
		return true;
	}

	private synchronized void publishFigures(GossipEngine engine) {
		this.isolated = engine.isolated();
		this.joinAttempts = engine.joinAttempts();
		this.localHealth = engine.localHealth();
		this.rumorsQueued = engine.rumorsQueued();
		this.oldestRumorNanos = engine.oldestRumorNanos();
		this.sentinels = engine.sentinels();
		this.messagesQueued = engine.messagesQueued();
		this.rival = engine.rival();
		this.rivalNanos = engine.rivalNanos();
		this.divergence = engine.divergence();
		if (engine.divergenceRevision() != this.divergenceRevision) {
			this.divergenceRevision = engine.divergenceRevision();
			this.divergentPeers = engine.divergentPeers();
		}
	}

	void fail(Throwable cause) {
		this.failure = cause;
		this.phase = NodePhase.BROKEN;
	}

	/**
	 * Marks the node as stopped. If an internal error stopped it before, the error
	 * remains readable.
	 */
	synchronized void stop() {
		this.phase = NodePhase.STOPPED;
		this.isolated = false;
	}

	ClusterView view() {
		return this.view;
	}

	/** Returns whether this node owns a key and may act as its owner. */
	boolean owns(String key) {
		return this.phase == NodePhase.JOINED && this.owners.owns(System.nanoTime(), this.view, this.self, key);
	}

	NodePhase phase() {
		return this.phase;
	}

	Member self() {
		return this.self;
	}

	/**
	 * Returns the last view hash of each sentinel, in the order of the settings.
	 * Sentinels are the members whose view this node compares with its own.
	 */
	List<SentinelView> sentinels() {
		return this.sentinels;
	}

	/**
	 * Returns the address of another process that has this node's name. If that process
	 * was silent for two minutes, it has probably stopped or got another name, so the
	 * result is null.
	 */
	private @Nullable Address freshRival() {
		Address heard = this.rival;
		return (heard != null && System.nanoTime() - this.rivalNanos < RIVAL_NANOS) ? heard : null;
	}

	synchronized NodeStatus status() {
		int queued = this.rumorsQueued;
		Duration age = (queued > 0) ? Duration.ofNanos(Math.max(0, System.nanoTime() - this.oldestRumorNanos))
				: Duration.ZERO;
		return new NodeStatus(this.phase, this.isolated, this.joinAttempts, this.localHealth, this.maxLocalHealth,
				this.divergence, this.divergentPeers, queued, age, this.messagesQueued,
				this.counters.suspicionsPerMinute(), this.counters.suspicions(), this.counters.suspicionsRefuted(),
				this.counters.failures(), this.counters.failuresRefuted(), this.counters.drops(), freshRival(),
				this.warnings.sentences(), this.failure);
	}

}
