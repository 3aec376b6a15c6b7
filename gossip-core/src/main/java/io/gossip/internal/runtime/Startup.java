package io.gossip.internal.runtime;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.events.RunListener;
import io.gossip.internal.monitor.JoinMonitor;
import io.gossip.internal.monitor.NodeLog;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.FoundSeeds;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.seeds.FixedSeeds;
import io.gossip.internal.seeds.KnownSeeds;
import io.gossip.internal.seeds.SeedLookups;
import io.gossip.internal.seeds.SeedResolver;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Gets a run into its cluster. The engine asks the seeds and retries. This class supplies
 * their addresses, decides how long the application waits, and handles
 * {@linkplain #onJoinTimeout the join timeout}. It listens for the whole run, because a
 * node that works alone may find its cluster at any time. Only the node thread calls the
 * methods, unless noted.
 */
final class Startup implements RunListener {

	/**
	 * This long before the join timeout, a node asks its seeds once more, so that it does
	 * not give up on one that has started during the backoff.
	 */
	private static final long LAST_ATTEMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** The {@link #unheard} seeds have the attempt timeout divided by this. */
	private static final int UNHEARD_TIMEOUT_DIVISOR = 10;

	private final GossipConfig config;

	private final Scheduler scheduler;

	private final EngineDriver driver;

	private final PublishedState state;

	private final NodeLog log;

	private final JoinMonitor monitor;

	private final MetadataPublisher metadata;

	private final Consumer<NodeEvent> events;

	private final BooleanSupplier admitsNobody;

	private final boolean hasFixedSeeds;

	/** Null if the node has no seeds. */
	private final @Nullable SeedLookups lookups;

	/** Completes with the join, or fails with the reason why there will be none. */
	private final CompletableFuture<Void> joined;

	private final CompletableFuture<Void> attempted = new CompletableFuture<>();

	/**
	 * The seeds that may still refuse a node which has joined only starting members. The
	 * engine pings them right after the join.
	 */
	private final Set<Address> unheard = new HashSet<>();

	private volatile Search search = Search.FIRST_LOOKUP;

	private volatile Problem problem = Problem.NONE;

	private KnownSeeds seeds = KnownSeeds.NONE;

	/** Why a seed has not trusted this node during the current attempt. */
	private @Nullable String mismatch;

	/**
	 * The latest {@link #mismatch} of any attempt, until a member has let the node in.
	 */
	private @Nullable String refusal;

	Startup(NodeComponents node, Transport.Endpoint endpoint, EngineDriver driver, PublishedState state, NodeLog log,
			JoinMonitor monitor, MetadataPublisher metadata, Consumer<NodeEvent> events,
			CompletableFuture<Void> joined) {
		this.config = node.config();
		this.scheduler = node.scheduler();
		this.driver = driver;
		this.state = state;
		this.log = log;
		this.monitor = monitor;
		this.metadata = metadata;
		this.events = events;
		this.lookups = (node.seeds() != null) ? lookupsOf(node.seeds(), endpoint) : null;
		this.joined = joined;
		this.hasFixedSeeds = node.seeds() instanceof FixedSeeds;
		this.admitsNobody = () -> this.config.sslContext().isPresent()
				&& Objects.requireNonNull(node.refused().get()).isAll();
	}

	private SeedLookups lookupsOf(SeedProvider provider, Transport.Endpoint endpoint) {
		return new SeedLookups(this.scheduler,
				(executor, onAnswer) -> SeedResolver.ofHost(provider, endpoint::addresses, executor, onAnswer),
				(found) -> {
					if (!found.routes().isEmpty()) {
						endpoint.routeTo(found.routes());
					}
					this.scheduler.execute(() -> onLookup(found));
				});
	}

	void begin() {
		if (this.lookups == null) {
			join(FoundSeeds.none());
		}
		else {
			this.lookups.search();
			this.scheduler.schedule(SeedLookups.TIMEOUT_NANOS, this::stopWaitingForNames);
		}
		beginTimeout();
	}

	/** A node that admits nobody cannot join, so its time to do so begins afterwards. */
	private void beginTimeout() {
		boolean isPostponed = this.admitsNobody.getAsBoolean() && !isJoinRequired();
		long timeoutNanos = this.config.get(Settings.JOIN_TIMEOUT).toNanos();
		this.scheduler.schedule(Math.max(0, timeoutNanos - LAST_ATTEMPT_NANOS),
				() -> this.driver.input(GossipEngine::retryJoin));
		this.scheduler.schedule(timeoutNanos, () -> onJoinTimeout(isPostponed));
	}

	void lookUpSeeds() {
		if (this.lookups != null) {
			this.lookups.search();
		}
	}

	private void onLookup(SeedResolver.Seeds found) {
		if (this.driver.isOpen() && this.search != Search.ENDED) {
			this.seeds = this.seeds.withLookup(found);
			this.monitor.onLookup(this.seeds);
			reviewIsolation();
			join(new FoundSeeds(found.addresses(), found.bySeed(), found.mayBeFirst(), !found.problems().isEmpty()));
			this.driver.input(this::reviewAttempt);
		}
	}

	private void stopWaitingForNames() {
		if (this.search == Search.FIRST_LOOKUP) {
			// The provider blocks, but members may already be trying to reach this node.
			join(FoundSeeds.unresolved());
		}
		if (this.search == Search.AWAITING_NAMES) {
			this.search = Search.IN_BACKGROUND;
			this.driver.input(this::reviewAttempt);
		}
	}

	private void join(FoundSeeds found) {
		this.driver.input((engine, nowNanos) -> engine.onSeeds(nowNanos, found));
		if (this.search == Search.FIRST_LOOKUP) {
			this.search = Search.AWAITING_NAMES;
			this.driver.replayEarlyFrames();
			this.metadata.publish();
		}
	}

	/**
	 * Ends the wait of an application that requires the join. Otherwise, the timeout
	 * takes effect in {@link #reviewAttempt}, once all seeds have been tried.
	 */
	private void onJoinTimeout(boolean isPostponed) {
		if (this.state.phase() != NodePhase.JOINING) {
			return;
		}
		if (isPostponed) {
			beginTimeout();
		}
		else if (isJoinRequired()) {
			becomeIsolated();
			this.attempted.complete(null);
		}
		else {
			this.problem = Problem.OVERDUE;
			this.driver.input(this::reviewAttempt);
		}
	}

	/** After a failed attempt, lets the application start and applies the timeout. */
	private void reviewAttempt(GossipEngine engine, long nowNanos) {
		boolean mayStillSucceed = engine.hasSnapshot() || !engine.hasTriedAllSeeds() || this.seeds.isNoneLeft()
				|| (this.search == Search.AWAITING_NAMES && this.seeds.awaitsDns());
		if (isJoinRequired() || engine.phase() != NodePhase.JOINING || mayStillSucceed) {
			return;
		}
		this.attempted.complete(null);
		if (this.problem == Problem.OVERDUE) {
			proceedWithoutSeeds(engine, nowNanos);
		}
	}

	private void proceedWithoutSeeds(GossipEngine engine, long nowNanos) {
		if (engine.view().size() > 1) {
			missSnapshot();
		}
		else {
			becomeIsolated();
		}
		if (this.config.get(Settings.QUORUM) <= 1) {
			engine.proceedAlone(nowNanos);
		}
	}

	@Override
	public void onFinding(Finding finding) {
		switch (finding) {
			case Finding.JoinFailed _ -> onAttemptFailed();
			case Finding.OwnAddress own when this.seeds.contains(own.address()) -> {
				this.seeds = this.seeds.withOwn(own.address());
				this.monitor.onOwnSeed(this.seeds);
				reviewIsolation();
			}
			case Finding.Rejected rejected when isMismatch(rejected) -> {
				this.mismatch = rejected.problem();
				this.refusal = this.mismatch;
				if (!this.unheard.isEmpty()) {
					this.joined.obtrudeException(new GossipException.NotTrusted(rejected.problem()));
					endAttempt();
				}
			}
			case Finding.Refuted _ -> {
				// A firewall or a route may have changed since the check at the join.
				this.driver.input(GossipEngine::checkAddress);
			}
			default -> {
			}
		}
	}

	/**
	 * A seed without encryption does not count, because it may be about to be replaced.
	 * Nor does an optional one from a provider, whose expired address may have been
	 * reused.
	 */
	private boolean isMismatch(Finding.Rejected rejected) {
		boolean isSeed = this.seeds.contains(rejected.peer())
				|| (this.hasFixedSeeds && this.state.phase() == NodePhase.JOINING && this.state.view().size() <= 1);
		return rejected.contact() == Finding.Rejected.Contact.ASKED && isSeed
				&& (rejected.reason() == DropReason.UNKNOWN_KEY || rejected.reason() == DropReason.NOT_TRUSTED);
	}

	private void onAttemptFailed() {
		if (this.state.phase() == NodePhase.JOINED && knowsOlderMember()) {
			// A member goes on trying only while it is alone, or has no snapshot.
			missSnapshot();
		}
		reviewIsolation();
		if (this.mismatch != null) {
			this.joined.completeExceptionally(new GossipException.NotTrusted(this.mismatch));
			this.mismatch = null;
			if (isJoinRequired()) {
				this.attempted.complete(null);
			}
		}
		this.driver.input(this::reviewAttempt);
	}

	/**
	 * A node that has worked alone misses nothing if all others came later. One of them
	 * that cannot be reached must not cost it its keys.
	 */
	private boolean knowsOlderMember() {
		// The times are in ISO format, and rounded down to a second.
		String own = this.state.self().metadata().getOrDefault(ServiceMetadata.STARTED, "");
		return this.state.view()
			.members()
			.stream()
			.anyMatch((member) -> member.metadata().getOrDefault(ServiceMetadata.STARTED, own).compareTo(own) < 0);
	}

	private void missSnapshot() {
		this.problem = Problem.NO_SNAPSHOT;
		this.monitor.onSnapshotMissing();
	}

	/** Ends the wait for a snapshot if it has arrived, or if the members are gone. */
	void reviewSnapshot(GossipEngine engine) {
		if (lacksSnapshot() && (engine.hasSnapshot() || this.state.view().size() <= 1)) {
			this.problem = Problem.NONE;
			this.monitor.onSnapshotSettled();
			if (!engine.hasSnapshot()) {
				becomeIsolated();
			}
			else if (this.state.phase() == NodePhase.JOINED) {
				this.log.joined(this.state.view());
			}
		}
	}

	/** A node that is its own only seed is simply the first. */
	private void becomeIsolated() {
		this.problem = this.seeds.hasOthers() ? Problem.NOT_JOINED : Problem.NONE;
		if (isIsolated()) {
			this.monitor.onIsolated();
			this.events.accept(new NodeEvent.Isolated());
		}
	}

	private void reviewIsolation() {
		if (!this.seeds.hasOthers()) {
			endIsolation();
		}
		else if (isIsolated()) {
			this.monitor.onIsolated();
		}
	}

	private void endIsolation() {
		if (isIsolated()) {
			this.problem = Problem.NONE;
			this.monitor.onReconnected();
			reviewRejection();
			this.events.accept(new NodeEvent.Reconnected());
		}
	}

	/**
	 * A seed that has not trusted this node fails the wait for the join, but only until
	 * the node is a member that misses no seed.
	 */
	private void reviewRejection() {
		if (this.state.phase() == NodePhase.JOINED && !isIsolated() && (this.refusal == null || isAdmitted())) {
			this.refusal = null;
			this.joined.obtrudeValue(null);
		}
	}

	/**
	 * A member that is still starting proves nothing, because it may have been refused
	 * too.
	 */
	private boolean isAdmitted() {
		return this.state.view()
			.members()
			.stream()
			.anyMatch((member) -> !member.id().equals(this.state.self().id())
					&& !"starting".equals(member.metadata().get(ServiceMetadata.NOT_READY)));
	}

	@Override
	public void onView(ClusterView previous, ClusterView view) {
		if (previous.size() <= 1 && view.size() > 1) {
			endIsolation();
			this.driver.input(GossipEngine::catchUp);
			this.driver.input(GossipEngine::checkAddress);
		}
		if (view.size() > 1 && (previous.size() <= 1 || this.joined.isCompletedExceptionally())) {
			reviewRejection();
		}
		if (!this.unheard.isEmpty()) {
			reviewUnheard();
		}
	}

	void onConnectionRefused(Address by) {
		if (this.unheard.remove(by)) {
			reviewUnheard();
		}
	}

	private void reviewUnheard() {
		this.state.view().members().forEach((member) -> this.unheard.remove(member.address()));
		if (this.unheard.isEmpty() || isAdmitted()) {
			endAttempt();
		}
	}

	private void endAttempt() {
		this.unheard.clear();
		this.attempted.complete(null);
	}

	@Override
	public void afterPhase(NodePhase phase) {
		switch (phase) {
			case JOINED -> onJoined();
			case CONFLICT -> fail(new GossipException.NameConflict(this.monitor.nameConflict()));
			case STOPPED -> fail(new GossipException("The node was stopped before it had joined"));
			case LEAVING -> this.attempted.complete(null);
			default -> {
			}
		}
	}

	private void onJoined() {
		if (this.problem == Problem.OVERDUE) {
			this.problem = Problem.NONE;
		}
		if (!lacksSnapshot()) {
			this.log.joined(this.state.view());
		}
		if (this.state.view().size() > 1) {
			endIsolation();
			this.driver.input(GossipEngine::checkAddress);
		}
		// A node founds a cluster even if an optional seed has refused it.
		if (this.refusal != null && !isAdmitted()) {
			this.joined.completeExceptionally(new GossipException.NotTrusted(this.refusal));
		}
		else {
			this.joined.complete(null);
			reviewRejection();
			awaitUnheardSeeds();
		}
		reviewUnheard();
	}

	/** New instances with the same wrong key may meet before they ask an old one. */
	private void awaitUnheardSeeds() {
		if (this.state.view().size() > 1 && !isAdmitted() && !this.attempted.isDone()) {
			this.unheard.addAll(this.seeds.others());
			this.scheduler.schedule(
					this.config.get(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT).toNanos() / UNHEARD_TIMEOUT_DIVISOR,
					this::endAttempt);
		}
	}

	/** Fails all waits for a join that will not happen. Any thread may call this. */
	void fail(GossipException reason) {
		this.joined.completeExceptionally(reason);
		this.attempted.complete(null);
	}

	/** Stops looking for seeds. Any thread may call this method. */
	void endSearch() {
		this.search = Search.ENDED;
		if (this.lookups != null) {
			this.lookups.end();
		}
	}

	private boolean isJoinRequired() {
		return this.config.get(Settings.JOIN_REQUIRED);
	}

	/**
	 * Completes when the start of the application need not wait any longer: when the join
	 * is decided, or else after the first attempt or, if the join is required, at its
	 * timeout. Any thread may call this method.
	 */
	CompletableFuture<Void> attempted() {
		return this.attempted;
	}

	/** Any thread may call this method. */
	boolean isIsolated() {
		return this.problem == Problem.NOT_JOINED;
	}

	boolean lacksSnapshot() {
		return this.problem == Problem.NO_SNAPSHOT;
	}

	/** The stages of the search for seeds, in order. */
	private enum Search {

		/** The engine has not started, because it has no addresses yet. */
		FIRST_LOOKUP,

		/** The engine has started, and a slow name still prolongs its first attempt. */
		AWAITING_NAMES,

		/** The lookups go on, but nobody waits for them. */
		IN_BACKGROUND,

		/** The node has left or stopped. */
		ENDED

	}

	/** What keeps the node from being an ordinary member. */
	private enum Problem {

		NONE,

		/** The join timeout is over, but the first attempt is not. */
		OVERDUE,

		/** No seed has let this node in within the join timeout, nor since. */
		NOT_JOINED,

		/** This node sees members, but has failed to get their snapshot. */
		NO_SNAPSHOT

	}

}
