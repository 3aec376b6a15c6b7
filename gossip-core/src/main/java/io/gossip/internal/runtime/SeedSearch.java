package io.gossip.internal.runtime;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.Subscription;
import io.gossip.internal.seeds.SeedResolver;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to look up the seeds, and which of their addresses the engine may contact.
 * A lookup may block, so it runs in the background. Only the node thread calls the
 * methods.
 *
 * <p>
 * A node without seeds forms a cluster of its own at once. If it has seeds but none of
 * them resolves yet, it keeps looking.
 *
 * <p>
 * After each lookup, the engine pings the seeds at which it knows no member, because they
 * may belong to another part of the cluster, or have restarted while no other seed ran.
 * It never pings them at any other time, since an address that a name had a while ago may
 * have gone to another deployment.
 */
final class SeedSearch {

	/** After this time, the node starts to join although its first lookup still runs. */
	private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

	/** Seeds without addresses. An empty list would mean that there are no seeds. */
	private static final List<Address> NOWHERE = List.of(EngineDriver.NOWHERE);

	/**
	 * Seeds change most within this time after the start and after the loss of a member.
	 */
	private static final long HURRY_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** A restarted seed is found within a second, including the join. */
	private static final long HURRIED_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

	/** In larger clusters, all members together look ten times per second. */
	private static final long HURRIED_NANOS_PER_MEMBER = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long LONELY_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);

	/** If all seeds are members, the node looks them up only after this many pauses. */
	private static final int PAUSES_AT_REST = 6;

	/** How long DNS is assumed to keep the address of an instance that has gone. */
	private static final long STALE_NANOS = TimeUnit.MINUTES.toNanos(2);

	private final @Nullable Supplier<SeedResolver.Seeds> resolver;

	private final Scheduler scheduler;

	private final Node node;

	private final long pauseNanos;

	/** When members have left or failed at addresses that the last lookup has found. */
	private final Map<Address, Long> goneNanos = new LinkedHashMap<>();

	private List<Address> listed = List.of();

	private boolean hasSeeds = true;

	private @Nullable Future<?> lookup;

	private Subscription nextLookup = () -> {
	};

	private long hurryEndNanos;

	private boolean isBegun;

	private boolean isEnded;

	SeedSearch(@Nullable Supplier<SeedResolver.Seeds> resolver, Scheduler scheduler, Node node, long pauseNanos) {
		this.resolver = resolver;
		this.scheduler = scheduler;
		this.node = node;
		this.pauseNanos = pauseNanos;
		this.hurryEndNanos = scheduler.nanoTime() + HURRY_NANOS;
	}

	void start() {
		if (this.resolver == null) {
			this.hasSeeds = false;
			begin(List.of());
		}
		else {
			lookUp();
			this.scheduler.schedule(PATIENCE_NANOS, () -> begin(NOWHERE));
		}
	}

	/** Interrupts a running lookup and prevents further ones. */
	void end() {
		this.isEnded = true;
		this.nextLookup.close();
		if (this.lookup != null) {
			this.lookup.cancel(true);
		}
	}

	private void begin(List<Address> found) {
		if (!this.isEnded && !this.isBegun) {
			this.isBegun = true;
			this.node.join(found);
			if (found.equals(NOWHERE)) {
				this.node.onNoAddress();
			}
		}
	}

	/** Looks for other parts of the cluster, which seeds form if they start together. */
	void onJoined() {
		if (this.node.view().size() > 1) {
			lookUp();
		}
	}

	/** Handles a member that has failed or has left. */
	void onMemberGone(Address address) {
		boolean wasHurrying = isHurrying();
		this.hurryEndNanos = this.scheduler.nanoTime() + HURRY_NANOS;
		if (this.listed.contains(address)) {
			this.goneNanos.put(address, this.scheduler.nanoTime());
		}
		if (this.node.view().size() <= 1 && this.hasSeeds) {
			// The engine is about to join again, which it must not do with old addresses.
			this.node.confirm(NOWHERE);
			lookUp();
		}
		else if (!wasHurrying) {
			lookUpAfter(this.scheduler.random().nextLong(hurriedPauseNanos()));
		}
	}

	private boolean isHurrying() {
		return this.scheduler.nanoTime() - this.hurryEndNanos < 0;
	}

	private long hurriedPauseNanos() {
		return Math.min(this.pauseNanos,
				Math.max(HURRIED_PAUSE_NANOS, this.node.view().size() * HURRIED_NANOS_PER_MEMBER));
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

	private void onFound(SeedResolver.Seeds found) {
		this.lookup = null;
		if (this.isEnded) {
			return;
		}
		this.node.onSeeds(found);
		this.listed = found.addresses();
		if (found.isNone() || !this.listed.isEmpty()) {
			this.hasSeeds = !found.isNone();
		}
		ClusterView view = this.node.view();
		Set<Address> live = view.members().stream().map(Member::address).collect(Collectors.toSet());
		List<Address> usable = withoutStale(found, live);
		List<Address> seeds = (usable.isEmpty() && this.hasSeeds) ? NOWHERE : usable;
		if (this.isBegun) {
			this.node.confirm(seeds);
		}
		begin(seeds);
		boolean isAtRest = found.problems().isEmpty() && live.containsAll(this.listed);
		lookUpAfter(isHurrying() ? hurriedPauseNanos() : (view.size() <= 1)
				? Math.min(LONELY_PAUSE_NANOS, this.pauseNanos) : (isAtRest ? PAUSES_AT_REST : 1) * this.pauseNanos);
	}

	/**
	 * Drops the addresses of members that have just gone, if their name also leads to a
	 * live member. A successor at such an address finds the cluster through that name,
	 * whereas the only seed, once restarted, has to be found.
	 */
	private List<Address> withoutStale(SeedResolver.Seeds found, Set<Address> live) {
		long nowNanos = this.scheduler.nanoTime();
		this.goneNanos.entrySet()
			.removeIf((gone) -> nowNanos - gone.getValue() > STALE_NANOS || live.contains(gone.getKey()));
		List<Address> usable = new ArrayList<>(found.addresses());
		for (List<Address> ofName : found.bySeed()) {
			if (ofName.stream().anyMatch((address) -> live.contains(address) || found.own().contains(address))) {
				usable.removeAll(ofName.stream().filter(this.goneNanos::containsKey).toList());
			}
		}
		return usable;
	}

	private void lookUpAfter(long delayNanos) {
		this.nextLookup.close();
		if (this.resolver != null && !this.isEnded) {
			this.nextLookup = this.scheduler.schedule(delayNanos, this::lookUp);
		}
	}

	/** The node that joins through the seeds. */
	interface Node {

		/** Receives the result of each lookup. */
		void onSeeds(SeedResolver.Seeds found);

		/** Begins to join. */
		void join(List<Address> seeds);

		/** Reports that the join begins without the address of any seed. */
		void onNoAddress();

		/** Replaces the seeds, and pings those at which no member is known. */
		void confirm(List<Address> seeds);

		ClusterView view();

	}

}
