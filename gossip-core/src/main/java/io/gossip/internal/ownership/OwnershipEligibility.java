package io.gossip.internal.ownership;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether and from when this node may own keys during one of its runs, and passes
 * the result to {@link NodeOwnership}. Only the node thread calls the methods, unless
 * noted.
 *
 * <p>
 * Two rules keep owners apart. A node that becomes a candidate waits for the settling
 * time, in which the instances that it outranks hear of it and stop. A node that stops
 * being one keeps its successors waiting for the same time, unless it confirms earlier
 * that it has stopped, which it does in its metadata or by leaving. A cluster whose
 * members have all just started also waits until an older one would have found it.
 */
public final class OwnershipEligibility {

	static final String DECLINED = "declined";

	/** The node has lost its quorum, but its listeners or jobs have not stopped yet. */
	static final String RELEASING = "releasing";

	static final String RELEASED = "released";

	private static final int TICKS_PER_INTERVAL = 4;

	private static final int NOTICES = 2;

	/** With more instances than this, gossip has enough paths to each of them. */
	private static final int NOTIFIED_MAX = 50;

	/** A start may take this long to become ready or to find its quorum. */
	private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

	private final Scheduler scheduler;

	private final NodeOwnership ownership;

	private final Node node;

	private final GossipConfig config;

	private final long probeNanos;

	private final long toleratedNanos;

	/** The settling time, and with a quorum also the time in which a lease runs out. */
	private final long takeoverNanos;

	/** Whether a running cluster may know this node's address from an earlier run. */
	private final boolean isFindable;

	/** The time within which such a cluster contacts a seed that is back. */
	private final long discoveryNanos;

	private final @Nullable QuorumLease lease;

	private final long startedNanos;

	private final PreviousOwners previousOwners;

	private final CompletableFuture<Void> drained = new CompletableFuture<>();

	private volatile boolean isMember;

	private int members;

	private @Nullable String service;

	private boolean isDraining;

	private volatile boolean isOutOfService;

	private boolean hasBeenCandidate;

	private volatile @Nullable IneligibleReason ineligibleReason = IneligibleReason.NOT_JOINED;

	private long ineligibleSinceNanos;

	/** Completes when the work on the keys that this node last gave up has stopped. */
	private CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);

	private volatile boolean isReleased;

	private long settledNanos;

	/** Until then, this node's cluster is so young that an older one may yet find it. */
	private long foundNanos;

	private long tickNanos;

	private int noticesDue;

	/** When the service last had an instance that could own keys, or needed none. */
	private long ownableNanos;

	/**
	 * Creates the eligibility of a node that has not joined yet.
	 * @param isFindable whether other nodes can have this node's address among their
	 * seeds
	 */
	public OwnershipEligibility(Scheduler scheduler, NodeOwnership ownership, Node node, GossipConfig config,
			boolean isFindable) {
		long nowNanos = scheduler.nanoTime();
		int quorum = config.get(Settings.QUORUM);
		this.scheduler = scheduler;
		this.ownership = ownership;
		this.node = node;
		this.config = config;
		this.probeNanos = config.get(Settings.PROBE_INTERVAL).toNanos();
		this.toleratedNanos = Math.max(config.get(Settings.TOLERATED_PAUSE).toNanos(), 2 * this.probeNanos);
		this.lease = (quorum > 1) ? new QuorumLease(nowNanos, quorum, this.probeNanos, node) : null;
		this.takeoverNanos = config.get(Settings.SETTLING_TIME).toNanos()
				+ ((quorum > 1) ? QuorumLease.INTERVALS * this.probeNanos : 0);
		this.isFindable = isFindable;
		this.discoveryNanos = config.get(AdvancedSettings.HEALING_INTERVAL).toNanos() + this.probeNanos;
		this.previousOwners = new PreviousOwners(this.takeoverNanos);
		this.isReleased = quorum > 1;
		this.settledNanos = nowNanos;
		this.startedNanos = nowNanos;
		this.foundNanos = nowNanos;
	}

	static boolean declines(Member member) {
		return DECLINED.equals(member.metadata().get(ServiceMetadata.OWNERSHIP));
	}

	/**
	 * Adds what the other members must know to the metadata. Any thread may call this
	 * method.
	 */
	public void describe(Map<String, String> metadata) {
		if (this.isOutOfService) {
			metadata.put(ServiceMetadata.READY, "draining");
		}
		if (!this.config.get(Settings.OWNERSHIP_ENABLED)) {
			metadata.put(ServiceMetadata.OWNERSHIP, DECLINED);
		}
		else if (this.isReleased) {
			metadata.put(ServiceMetadata.OWNERSHIP, RELEASED);
		}
		else if (this.ineligibleReason == IneligibleReason.NO_QUORUM) {
			metadata.put(ServiceMetadata.OWNERSHIP, RELEASING);
		}
	}

	/**
	 * Records that this node has become a member.
	 * @param isEstablished whether it has long been one, as in a simulation that starts
	 * converged
	 */
	public void joined(boolean isEstablished) {
		long nowNanos = this.scheduler.nanoTime();
		this.isMember = true;
		this.members = this.node.view().size();
		this.service = Assignment.serviceOf(this.node.self());
		this.ownableNanos = nowNanos;
		this.tickNanos = nowNanos;
		this.previousOwners.scan(nowNanos, this.node.view(), this.node.self());
		if (this.isFindable && !isEstablished) {
			this.foundNanos = nowNanos + this.discoveryNanos - clusterAgeNanos(nowNanos);
		}
		decide(nowNanos);
		if (isEstablished) {
			this.settledNanos = nowNanos;
			this.noticesDue = 0;
		}
		this.scheduler.execute(this::tick);
		this.ownership.announceSoon();
	}

	/** Handles a new view together with the events that led to it. */
	public void onView(List<ClusterEvent> events) {
		if (!this.isMember) {
			return;
		}
		long nowNanos = this.scheduler.nanoTime();
		ClusterView view = this.node.view();
		Member self = this.node.self();
		boolean isOtherService = !Objects.equals(this.service, Assignment.serviceOf(self));
		boolean isFound = nowNanos - this.foundNanos < 0 && view.size() > this.members;
		if (isFound && clusterAgeNanos(nowNanos) >= this.discoveryNanos) {
			this.foundNanos = nowNanos;
		}
		this.members = view.size();
		this.service = Assignment.serviceOf(self);
		events.forEach((event) -> this.previousOwners.onEvent(nowNanos, view, self, event));
		if (isOtherService) {
			this.previousOwners.scan(nowNanos, view, self);
		}
		if (isFound || (isOtherService && !isAlone())) {
			settleUntil(nowNanos + this.takeoverNanos);
		}
		decide(nowNanos);
		this.ownership.announceSoon();
	}

	/** Records that this node is no longer a member. Any thread may call this method. */
	public void left() {
		if (this.isMember) {
			this.isMember = false;
			this.ownership.assign(null);
			this.ownership.announceSoon();
			this.node.warn(null);
		}
	}

	/**
	 * Like {@link #withdraw()}, but always tells the others to stop calling this node.
	 */
	public CompletableFuture<Void> drain() {
		CompletableFuture<Void> withdrawn = withdraw();
		this.isOutOfService = true;
		this.node.publishMetadata();
		return withdrawn;
	}

	/**
	 * Gives up all keys for the rest of the run. If there is no work to wait for, the
	 * others are not told, because this node is about to leave anyway.
	 * @return a future that completes on the node thread when the listeners and jobs have
	 * stopped, or when the settling time is over
	 */
	public CompletableFuture<Void> withdraw() {
		if (this.isDraining) {
			return this.drained;
		}
		this.isDraining = true;
		if (this.isMember) {
			decide(this.scheduler.nanoTime());
			this.ownership.announceSoon();
		}
		if (this.stopped.isDone()) {
			this.drained.complete(null);
			return this.drained;
		}
		this.isOutOfService = true;
		this.node.publishMetadata();
		Duration patience = this.config.get(Settings.SETTLING_TIME);
		this.scheduler.schedule(patience.toNanos(), () -> {
			if (!this.stopped.isDone()) {
				reportOverrun();
			}
			this.drained.complete(null);
		});
		var unused = this.stopped.thenRun(() -> this.scheduler.execute(() -> this.drained.complete(null)));
		return this.drained;
	}

	/** Notices stalls, and renews the lease and the assignment. */
	private void tick() {
		if (!this.isMember) {
			return;
		}
		this.scheduler.schedule(this.probeNanos / TICKS_PER_INTERVAL, this::tick);
		long nowNanos = this.scheduler.nanoTime();
		boolean hasStalled = nowNanos - this.tickNanos > this.toleratedNanos && !isSolitary();
		if (hasStalled) {
			// The others learn that this node is back when it sends its next probe.
			settleUntil(nowNanos + this.probeNanos + this.takeoverNanos);
			if (this.ineligibleReason == null && this.ownership.isUsed()) {
				this.node.onStalled(Duration.ofNanos(nowNanos - this.tickNanos));
			}
		}
		this.tickNanos = nowNanos;
		notifyPeers();
		IneligibleReason before = this.ineligibleReason;
		decide(nowNanos);
		if (hasStalled || this.ineligibleReason != before) {
			this.ownership.announceSoon();
		}
		if (this.lease != null) {
			this.lease.renew(nowNanos, this.node.view(), this.node.self(),
					this.ineligibleReason == IneligibleReason.NO_QUORUM || nowNanos - this.settledNanos < 0);
		}
		warnIfNeeded(nowNanos);
		if (this.ownership.findOverrun(nowNanos, this.config.get(Settings.SETTLING_TIME).toNanos())) {
			reportOverrun();
		}
	}

	private void reportOverrun() {
		if (!isAlone()) {
			this.node.onOverrun(this.config.get(Settings.SETTLING_TIME));
		}
	}

	/**
	 * Gossip may miss a member for seconds if others have just crashed, which is too long
	 * for the settling time. A change of eligibility therefore also goes to each
	 * instance.
	 */
	private void notifyPeers() {
		if (this.noticesDue > 0) {
			this.noticesDue--;
			Member self = this.node.self();
			List<Member> peers = this.node.view()
				.members()
				.stream()
				.filter((each) -> Assignment.isPeer(self, each))
				.toList();
			if (peers.size() <= NOTIFIED_MAX) {
				this.node.sendRecord(peers);
			}
		}
	}

	private void decide(long nowNanos) {
		long leaseNanos = (this.lease != null) ? this.lease.remainingNanos(nowNanos, this.node.view(), this.node.self())
				: Long.MAX_VALUE / 2;
		IneligibleReason before = this.ineligibleReason;
		this.ineligibleReason = findIneligibleReason(leaseNanos > 0);
		if (this.ineligibleReason != before) {
			this.ineligibleSinceNanos = nowNanos;
			this.noticesDue = NOTICES;
		}
		if (this.ineligibleReason == null && before != null) {
			stand(nowNanos);
		}
		long freshNanos = isSolitary() ? Long.MAX_VALUE / 2 : this.tickNanos + this.toleratedNanos - nowNanos;
		this.ownership.assign(new Assignment(this.node.view(), this.node.self(), this.ineligibleReason,
				(this.foundNanos - this.settledNanos > 0) ? this.foundNanos : this.settledNanos,
				nowNanos + Math.min(leaseNanos, freshNanos), this.previousOwners.snapshot(nowNanos, this.node.self())));
		if (this.ineligibleReason != null && before == null) {
			release();
		}
		// The other reasons show in the metadata by themselves. If no work is running,
		// the release follows at once, and one update is enough.
		if (this.ineligibleReason != before && (before == IneligibleReason.NO_QUORUM
				|| (this.ineligibleReason == IneligibleReason.NO_QUORUM && !this.stopped.isDone()))) {
			this.node.publishMetadata();
		}
	}

	private @Nullable IneligibleReason findIneligibleReason(boolean hasQuorum) {
		if (!this.config.get(Settings.OWNERSHIP_ENABLED)) {
			return IneligibleReason.DECLINED;
		}
		if (this.isDraining) {
			return IneligibleReason.DRAINING;
		}
		if (!this.node.view().isAvailable(this.node.self())) {
			return IneligibleReason.UNAVAILABLE;
		}
		return hasQuorum ? null : IneligibleReason.NO_QUORUM;
	}

	/** Makes this node a candidate. */
	private void stand(long nowNanos) {
		this.hasBeenCandidate = true;
		if (!isAlone()) {
			settleUntil(nowNanos + this.takeoverNanos);
		}
		if (this.isReleased) {
			this.isReleased = false;
			this.node.publishMetadata();
		}
	}

	/** Confirms to the successors that this node has stopped, as soon as it has. */
	@SuppressWarnings("ReferenceEquality") // each release has a future of its own
	private void release() {
		CompletableFuture<Void> pending = this.ownership.whenStopped();
		this.stopped = pending;
		var unused = pending.thenRun(() -> this.scheduler.execute(() -> {
			if (this.isMember && this.ineligibleReason != null && this.stopped == pending) {
				this.isReleased = true;
				this.noticesDue = NOTICES;
				this.node.publishMetadata();
			}
		}));
	}

	/** Returns for how long the oldest member has been running, up to a day. */
	private long clusterAgeNanos(long nowNanos) {
		Instant now = this.scheduler.now();
		long ageMillis = this.node.view()
			.members()
			.stream()
			.filter((member) -> !member.equals(this.node.self()))
			.mapToLong((member) -> ageMillis(member, now))
			.max()
			.orElse(0);
		return Math.max(nowNanos - this.startedNanos, TimeUnit.MILLISECONDS.toNanos(ageMillis));
	}

	private static long ageMillis(Member member, Instant now) {
		long dayMillis = TimeUnit.DAYS.toMillis(1);
		try {
			// The start time is rounded down to a second.
			Instant started = Instant.parse(member.metadata().getOrDefault(ServiceMetadata.STARTED, "")).plusSeconds(1);
			return Math.min(Duration.between(started, now).toMillis(), dayMillis);
		}
		catch (DateTimeException | ArithmeticException ex) {
			return dayMillis;
		}
	}

	private void settleUntil(long endNanos) {
		if (endNanos - this.settledNanos > 0) {
			this.settledNanos = endNanos;
		}
	}

	private boolean isAlone() {
		return this.members <= 1;
	}

	/** Returns whether nobody else can have this node's keys, as in most tests. */
	private boolean isSolitary() {
		return !this.isFindable && isAlone();
	}

	private void warnIfNeeded(long nowNanos) {
		if (this.ineligibleReason == null || this.isDraining || !this.ownership.isUsed()
				|| KeyOwner.countCandidates(this.node.view(), this.service) > 0) {
			this.ownableNanos = nowNanos;
		}
		boolean isLasting = nowNanos - this.ineligibleSinceNanos >= PATIENCE_NANOS;
		boolean lacksQuorum = this.ineligibleReason == IneligibleReason.NO_QUORUM
				&& (this.hasBeenCandidate || isLasting);
		boolean isNeverReady = this.ineligibleReason == IneligibleReason.UNAVAILABLE && !this.hasBeenCandidate
				&& isLasting && this.ownership.isUsed()
				&& this.node.self().metadata().containsKey(ServiceMetadata.READY);
		if (lacksQuorum) {
			this.node.warn("This instance owns no keys, because fewer than " + this.config.get(Settings.QUORUM)
					+ " instances of its service answer, itself included. Start more instances, check the network"
					+ " between them, or lower gossip.ownership.quorum.");
		}
		else if (isNeverReady) {
			this.node.warn("This instance owns no keys, because it has not become ready. A Spring Boot application"
					+ " is ready once all its runners have returned and its readiness checks pass.");
		}
		else if (nowNanos - this.ownableNanos >= PATIENCE_NANOS) {
			this.node.warn("No instance of this service can own keys, so its singleton jobs do not run."
					+ " This instance cannot, because " + Objects.requireNonNull(this.ineligibleReason).description()
					+ ". Bring an instance into service.");
		}
		else {
			this.node.warn(null);
		}
	}

	/** The node that stands as a candidate. */
	public interface Node {

		ClusterView view();

		Member self();

		/** Publishes the metadata again, because {@link #describe} has changed. */
		void publishMetadata();

		/** Sends this node's record, with its metadata, straight to some members. */
		void sendRecord(List<Member> receivers);

		void sendHeartbeats(List<Member> members);

		/** Returns when the last heartbeat that a member answered was sent, or null. */
		@Nullable Long reachedNanos(Member member);

		/** Sets the problem that keeps this node from owning keys, or clears it. */
		void warn(@Nullable String problem);

		/** Reports that this node gave up its keys because of a stall. */
		void onStalled(Duration stall);

		/** Reports that listeners or jobs did not stop within the settling time. */
		void onOverrun(Duration settlingTime);

	}

}
