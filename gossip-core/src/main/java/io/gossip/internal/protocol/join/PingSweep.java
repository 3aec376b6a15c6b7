package io.gossip.internal.protocol.join;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.ScatteredSlots;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.send.PeerExchange;

/**
 * Pings many members in random order, a batch at a time, and keeps track of those that
 * stay silent. The first batch is a sample of all of them.
 */
final class PingSweep {

	/** The maximum number of members that are pinged at once. */
	private static final int BATCH = 128;

	private final MembershipTable table;

	private final MemberTimes times;

	private final UnreachableZones zones;

	private final PeerExchange peers;

	private final List<Call> sample = new ArrayList<>();

	/** The members that may still be silent, in the order in which they are pinged. */
	private final ArrayDeque<Call> waiting = new ArrayDeque<>();

	private final List<Call> batch = new ArrayList<>();

	private IntPredicate wanted = (slot) -> false;

	private long beganNanos;

	PingSweep(MembershipState membership, PeerExchange peers) {
		this.table = membership.table();
		this.times = membership.times();
		this.zones = membership.zones();
		this.peers = peers;
	}

	/**
	 * Chooses the members, without pinging them yet.
	 * @param order the slots of the member table in random order
	 * @param isWanted tells whether the member in a slot is still of interest
	 */
	void begin(long nowNanos, ScatteredSlots order, IntPredicate isWanted) {
		end();
		this.beganNanos = nowNanos;
		this.wanted = (slot) -> slot != MembershipTable.SELF && this.table.isUsed(slot) && isWanted.test(slot);
		IntStream.range(0, order.slots())
			.map(order::at)
			.filter(this.wanted)
			.mapToObj(Call::new)
			.forEach(this.waiting::add);
		this.waiting.stream().limit(BATCH).forEach(this.sample::add);
	}

	void end() {
		this.sample.clear();
		this.waiting.clear();
		this.batch.clear();
	}

	long beganNanos() {
		return this.beganNanos;
	}

	/** Pings the silent members of the sample. */
	void askSample(long nowNanos) {
		this.batch.clear();
		this.sample.stream().filter((call) -> isSilent(nowNanos, call)).forEach((call) -> ask(nowNanos, call));
	}

	/**
	 * Pings the next batch of silent members.
	 * @param repeats whether they get another turn later
	 * @return whether there were any
	 */
	boolean askNext(long nowNanos, boolean repeats) {
		this.batch.clear();
		while (this.batch.size() < BATCH && !this.waiting.isEmpty()) {
			Call call = this.waiting.remove();
			if (isSilent(nowNanos, call)) {
				ask(nowNanos, call);
			}
		}
		if (repeats) {
			this.waiting.addAll(this.batch);
		}
		return !this.batch.isEmpty();
	}

	private void ask(long nowNanos, Call call) {
		if (call.pings++ == 0) {
			call.firstNanos = nowNanos;
		}
		this.batch.add(call);
		this.peers.pingForRefutation(call.slot);
	}

	/**
	 * Returns the share of the sample that has been heard since the ping sweep began.
	 * Members of zones that have turned out to be unreachable do not count, because their
	 * silence is explained.
	 */
	double answeredShare(long nowNanos) {
		return this.sample.stream()
			.filter((call) -> this.zones.isReachable(call.slot))
			.mapToInt((call) -> isHeard(nowNanos, call) ? 1 : 0)
			.average()
			.orElse(0);
	}

	/** Returns the members of the last batch that have not answered. */
	List<Call> unanswered(long nowNanos) {
		return this.batch.stream().filter((call) -> isSilent(nowNanos, call)).toList();
	}

	private boolean isSilent(long nowNanos, Call call) {
		return this.wanted.test(call.slot) && !isHeard(nowNanos, call);
	}

	private boolean isHeard(long nowNanos, Call call) {
		// The times of received packets are rounded to milliseconds. Add one, so that an
		// answer within the first millisecond counts.
		return this.times.heardAgoNanos(nowNanos, call.slot) <= nowNanos - this.beganNanos + 1_000_000;
	}

	/** The pings to one member. */
	static final class Call {

		final int slot;

		int pings;

		long firstNanos;

		private Call(int slot) {
			this.slot = slot;
		}

	}

}
