package io.gossip.internal.protocol.probe;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.gossip.Member;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.PeerExchange;
import org.jspecify.annotations.Nullable;

/**
 * Pings chosen members on request, and remembers when the last ping that each of them has
 * answered was sent. Unlike the time at which the answer arrived, that proves when the
 * member could be reached, however long the answer was delayed. Heartbeats never cause a
 * suspicion.
 */
public final class Heartbeats {

	/** Answers to older rounds are ignored. */
	private static final int ROUNDS = 8;

	/** Only the answers to this many of the latest single pings are recognized. */
	public static final int SINGLE_PINGS = 1024;

	private final MembershipTable table;

	private final PeerExchange peers;

	/** When the latest rounds were sent, by their sequence number. */
	private final Map<Integer, Long> rounds = new TreeMap<>();

	private final Set<Long> asked = new TreeSet<>();

	private final Map<Long, Long> reachedNanos = new TreeMap<>();

	private int sequence;

	private int singleSequence;

	public Heartbeats(MembershipTable table, PeerExchange peers, int firstSequence) {
		this.table = table;
		this.peers = peers;
		this.sequence = firstSequence;
		this.singleSequence = firstSequence + Integer.MIN_VALUE;
	}

	/** Pings members in any state, and forgets the answers of all others. */
	public void send(long nowNanos, List<Member> members) {
		this.rounds.put(++this.sequence, nowNanos);
		this.rounds.remove(this.sequence - ROUNDS);
		this.asked.clear();
		for (Member member : members) {
			int slot = this.table.slotOf(member.id().value());
			if (slot != MembershipTable.NO_SLOT) {
				this.asked.add(member.id().value());
				this.peers.sendPlainPing(slot, this.sequence);
			}
		}
		this.reachedNanos.keySet().retainAll(this.asked);
	}

	/** Handles an ACK, and returns whether it answers a heartbeat. */
	public boolean onAck(int answeredSequence, long sender) {
		Long sentNanos = this.rounds.get(answeredSequence);
		if (sentNanos != null && this.asked.contains(sender)) {
			this.reachedNanos.merge(sender, sentNanos, (known, sent) -> (sent - known > 0) ? sent : known);
		}
		return sentNanos != null;
	}

	/** Returns when the last ping that a member has answered was sent, or null. */
	public @Nullable Long reachedNanos(Member member) {
		return this.reachedNanos.get(member.id().value());
	}

	/** Pings a member outside the rounds, and returns the sequence number. */
	public int sendSingle(Member member) {
		this.singleSequence++;
		int slot = this.table.slotOf(member.id().value());
		if (slot != MembershipTable.NO_SLOT) {
			this.peers.sendPlainPing(slot, this.singleSequence);
		}
		return this.singleSequence;
	}

	/** Returns whether an ACK answers a ping of {@link #sendSingle}. */
	public boolean isSingle(int answeredSequence) {
		return Integer.compareUnsigned(this.singleSequence - answeredSequence, SINGLE_PINGS) < 0;
	}

}
