package io.gossip.internal.runtime;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.Subscription;
import io.gossip.internal.seeds.SeedResolver;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to look up the addresses of the seeds: at the start, before each new
 * attempt to join, and then regularly, more often while the node is alone. A lookup may
 * block, so it runs in the background. Only the node thread calls the methods.
 *
 * <p>
 * A node without seeds forms a cluster of its own at once. If it has seeds but none of
 * them resolves yet, it keeps looking.
 *
 * <p>
 * A seed that restarts while no other seed runs cannot find the cluster, so the cluster
 * must find it. A node that sees none of its seeds therefore pings them all after each
 * pause, and twice a second for a minute after the loss of any member. It cannot tell
 * whether the lost member was the seed, because a seed such as {@code localhost} is not
 * the address that it advertises.
 */
final class SeedSearch {

	/** A node that sees other members looks up its seeds only after this many pauses. */
	private static final int PAUSES_IN_COMPANY = 6;

	/** After this time, the node starts to join although its first lookup still runs. */
	private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

	/** Seeds without addresses. An empty list would mean that there are no seeds. */
	private static final List<Address> NOWHERE = List.of(EngineDriver.NOWHERE);

	private static final long HURRY_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final long PING_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(500);

	/** In larger clusters, all members together ping a seed ten times per second. */
	private static final long PING_NANOS_PER_MEMBER = TimeUnit.MILLISECONDS.toNanos(100);

	private static final int PINGED_SEEDS_MAX = 8;

	private final @Nullable Supplier<SeedResolver.Seeds> resolver;

	private final Scheduler scheduler;

	private final Node node;

	private final NodeLog log;

	private final long pauseNanos;

	private int pausesInCompany;

	private @Nullable Future<?> lookup;

	private Subscription nextLookup = () -> {
	};

	private List<Address> seeds = List.of();

	private Subscription nextPing = () -> {
	};

	private long hurryEndNanos;

	private int hurriedPings;

	private boolean isBegun;

	private boolean isEnded;

	SeedSearch(@Nullable Supplier<SeedResolver.Seeds> resolver, Scheduler scheduler, Node node, NodeLog log,
			long pauseNanos) {
		this.resolver = resolver;
		this.scheduler = scheduler;
		this.node = node;
		this.log = log;
		this.pauseNanos = pauseNanos;
		this.hurryEndNanos = scheduler.nanoTime();
	}

	void start() {
		if (this.resolver == null) {
			begin(List.of());
		}
		else {
			lookUp();
			pingAfter(this.pauseNanos);
			this.scheduler.schedule(PATIENCE_NANOS, () -> begin(NOWHERE));
		}
	}

	/** Interrupts a running lookup and prevents further ones. */
	void end() {
		this.isEnded = true;
		this.nextPing.close();
		this.nextLookup.close();
		if (this.lookup != null) {
			this.lookup.cancel(true);
		}
	}

	/** Plans a lookup before the next attempt to join. */
	void onJoinAttempt(long retryDelayNanos) {
		after(retryDelayNanos / 2, this::lookUp);
	}

	private void begin(List<Address> found) {
		if (!this.isEnded && !this.isBegun) {
			this.isBegun = true;
			join(found);
			if (found.equals(NOWHERE)) {
				this.node.onNoAddress();
			}
		}
	}

	private void join(List<Address> found) {
		this.seeds = found;
		this.node.join(found);
	}

	/** Handles a member that is suspected, has failed or has left. */
	void onMemberLost() {
		boolean wasHurrying = isHurrying();
		this.hurryEndNanos = this.scheduler.nanoTime() + HURRY_NANOS;
		if (!wasHurrying) {
			pingAfter(0);
		}
	}

	private boolean isHurrying() {
		return this.scheduler.nanoTime() - this.hurryEndNanos < 0;
	}

	private void pingAfter(long delayNanos) {
		this.nextPing.close();
		if (this.resolver != null && !this.isEnded) {
			this.nextPing = this.scheduler.schedule(delayNanos, this::pingIfNoneIsSeen);
		}
	}

	private void pingIfNoneIsSeen() {
		ClusterView view = this.node.view();
		long hurriedNanos = Math.max(PING_NANOS_MIN, view.size() * PING_NANOS_PER_MEMBER);
		// Among that many members, the engine's pings of one random seed are enough.
		boolean isSmall = hurriedNanos < this.pauseNanos;
		boolean isHurried = isSmall && isHurrying();
		if (isSmall && !this.seeds.isEmpty()
				&& view.all()
					.stream()
					.noneMatch((status) -> status.state() == MemberState.ALIVE
							&& this.seeds.contains(status.member().address()))) {
			this.seeds.stream().limit(PINGED_SEEDS_MAX).forEach(this.node::ping);
			if (isHurried && ++this.hurriedPings % 2 == 0) {
				// A restarted container may have another address.
				lookUp();
			}
		}
		pingAfter(isHurried ? hurriedNanos : this.pauseNanos);
	}

	private void lookUp() {
		Supplier<SeedResolver.Seeds> source = this.resolver;
		if (source != null && this.lookup == null && !this.isEnded) {
			FutureTask<Boolean> task = new FutureTask<>(() -> {
				SeedResolver.Seeds found = source.get();
				return this.scheduler.execute(() -> onFound(found));
			});
			this.lookup = task;
			this.scheduler.executeInBackground(task);
		}
	}

	/** If no seed resolves, a node that has begun to join keeps the last addresses. */
	private void onFound(SeedResolver.Seeds found) {
		this.lookup = null;
		if (this.isEnded) {
			return;
		}
		this.log.resolved(found);
		after(this.pauseNanos, this::lookUpAgain);
		boolean isUsable = found.isNone() || !found.addresses().isEmpty();
		if (!this.isBegun) {
			begin(isUsable ? found.addresses() : NOWHERE);
		}
		else if (isUsable) {
			// This may be an empty list: the node must stop contacting removed seeds.
			join(found.addresses());
		}
	}

	/** Seeds may get new addresses, which the node needs after a partition. */
	private void lookUpAgain() {
		if (this.node.view().size() <= 1 || ++this.pausesInCompany >= PAUSES_IN_COMPANY) {
			this.pausesInCompany = 0;
			lookUp();
		}
		else {
			after(this.pauseNanos, this::lookUpAgain);
		}
	}

	private void after(long delayNanos, Runnable action) {
		this.nextLookup.close();
		if (this.resolver != null && !this.isEnded) {
			this.nextLookup = this.scheduler.schedule(delayNanos, action);
		}
	}

	/** The node that joins through the seeds. */
	interface Node {

		/** Sets the addresses of the seeds. The first call begins the join. */
		void join(List<Address> seeds);

		/** Reports that the join begins without the address of any seed. */
		void onNoAddress();

		void ping(Address seed);

		ClusterView view();

	}

}
