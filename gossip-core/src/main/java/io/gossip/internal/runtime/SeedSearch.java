package io.gossip.internal.runtime;

import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.gossip.Address;
import io.gossip.internal.seeds.SeedResolver;
import io.gossip.diagnostics.ProtocolObserver;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to look up the addresses of the seeds: at the start, before each new
 * attempt to join, and then at regular intervals, which are shorter while the node sees
 * no other member. Only the event loop may call the methods, unless noted.
 *
 * <p>
 * A node without seeds forms a cluster of its own at once. If a node has seeds but none
 * of them has an address yet, it keeps looking for the addresses.
 */
final class SeedSearch implements ProtocolObserver {

	/**
	 * The number of pauses between two lookups of the seeds while the node sees other
	 * members. While it sees none, it looks up the seeds after each pause.
	 */
	private static final int PAUSES_IN_COMPANY = 6;

	/**
	 * The maximum time that the first lookup may delay the start of the node. After that,
	 * the node starts without seed addresses and uses them once they are found.
	 */
	private static final long PATIENCE_SECONDS = 3;

	/**
	 * The addresses to pass to the node if it has seeds, but none of them has an address
	 * yet. An empty list would mean that the node has no seeds.
	 */
	private static final List<Address> NOWHERE = List.of(DriverEffects.NOWHERE);

	private final EventLoop loop;

	private final Node node;

	private final NodeLog log;

	private final long alonePauseNanos;

	private int pausesInCompany;

	private final @Nullable SeedResolver resolver;

	private @Nullable ScheduledFuture<?> nextLookup;

	private @Nullable ScheduledFuture<?> impatience;

	private boolean begun;

	private boolean ended;

	SeedSearch(@Nullable SeedResolver resolver, EventLoop loop, Node node, NodeLog log, long alonePauseNanos) {
		this.resolver = resolver;
		this.loop = loop;
		this.node = node;
		this.log = log;
		this.alonePauseNanos = alonePauseNanos;
	}

	/** The node that joins through the seeds. */
	interface Node {

		/**
		 * Sets the addresses of the seeds. The first call makes the node begin to join.
		 */
		void join(List<Address> seeds);

		/** Returns whether the node sees no other member. */
		boolean isAlone();

	}

	void start() {
		if (this.resolver == null) {
			begin(List.of());
		}
		else {
			lookUp();
			this.impatience = this.loop.schedule(() -> begin(NOWHERE), PATIENCE_SECONDS, TimeUnit.SECONDS);
		}
	}

	/**
	 * Interrupts a running lookup and prevents further ones. Any thread may call this
	 * method.
	 */
	void interrupt() {
		if (this.resolver != null) {
			this.resolver.close();
		}
	}

	void end() {
		this.ended = true;
		interrupt();
		cancel(this.nextLookup);
		cancel(this.impatience);
	}

	/** Returns whether the node has begun to join. */
	boolean isBegun() {
		return this.begun;
	}

	private void begin(List<Address> seeds) {
		if (!this.ended && !this.begun) {
			this.begun = true;
			cancel(this.impatience);
			this.node.join(seeds);
		}
	}

	private void lookUp() {
		if (this.resolver != null) {
			this.resolver.request((found) -> {
				this.log.resolved(found);
				try {
					this.loop.execute(() -> found(found));
				}
				catch (RejectedExecutionException ex) {
					this.log.late("Seeds were found");
				}
			});
		}
	}

	/**
	 * Passes the seed addresses to the node. If there are seeds but no address was found,
	 * a node that has begun to join keeps the addresses of the last lookup.
	 */
	private void found(SeedResolver.Seeds found) {
		if (this.ended) {
			return;
		}
		boolean isUsable = found.isNone() || !found.addresses().isEmpty();
		if (!this.begun) {
			begin(isUsable ? found.addresses() : NOWHERE);
		}
		else if (isUsable) {
			// Pass an empty list as well: if all seeds were removed, the node must stop
			// contacting them.
			this.node.join(found.addresses());
		}
		lookUpAfter(this.alonePauseNanos, this::lookUpAgain);
	}

	/** Looks up the seeds again before the next attempt to join. */
	@Override
	public void onJoinAttempt(int attempt, long retryDelayNanos) {
		if (this.resolver != null && !this.ended) {
			lookUpAfter(retryDelayNanos / 2, this::lookUp);
		}
	}

	private void lookUpAfter(long pauseNanos, Runnable lookup) {
		cancel(this.nextLookup);
		this.nextLookup = this.loop.schedule(lookup, pauseNanos, TimeUnit.NANOSECONDS);
	}

	/**
	 * Looks up the seeds again: often while the node sees no other member, otherwise
	 * seldom. Seeds may get new addresses, and after a partition the node may need them.
	 */
	private void lookUpAgain() {
		if (this.ended) {
			return;
		}
		if (this.node.isAlone() || ++this.pausesInCompany >= PAUSES_IN_COMPANY) {
			this.pausesInCompany = 0;
			lookUp();
		}
		else {
			lookUpAfter(this.alonePauseNanos, this::lookUpAgain);
		}
	}

	private static void cancel(@Nullable ScheduledFuture<?> scheduled) {
		if (scheduled != null) {
			scheduled.cancel(false);
		}
	}

}
