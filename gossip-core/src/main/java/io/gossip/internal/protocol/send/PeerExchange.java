package io.gossip.internal.protocol.send;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.peer.RandomMembers;
import io.gossip.internal.protocol.peer.RingNeighbours;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.RecordCursor;
import org.jspecify.annotations.Nullable;

/**
 * Short direct exchanges with one peer: corrections, record requests, pings that ask a
 * member to refute, and questions to witnesses. A correction tells a member which state
 * this node has stored for it. A witness tells when it last heard from a suspect. If a
 * received packet can cause an exchange, its rate is limited, so that a flood of received
 * packets does not cause a flood of sent ones.
 */
public final class PeerExchange {

	private static final long SECOND_NANOS = 1_000_000_000L;

	/**
	 * The maximum number of record requests that this node sends per second, together
	 * with its reports that forgotten members have failed.
	 */
	private static final int QUESTIONS_PER_SECOND = 200;

	/**
	 * The maximum number of answers per second, to record requests and to questions about
	 * suspects.
	 */
	private static final int ANSWERS_PER_SECOND = 500;

	/**
	 * In a cluster of at most this many live members, a suspicion needs no confirmation
	 * by others.
	 */
	private static final int MAX_SMALL_MEMBERS = 3;

	/** About this many members ping a suspect when all have the same reason to. */
	private static final int ASKERS = 64;

	private final NodeContext node;

	private final MembershipTable table;

	private final MemberTimes times;

	private final UnreachableZones zones;

	private final RandomMembers randomMembers;

	private final ByteBudgets budgets;

	private final Outbox outbox;

	private final RateLimiter corrections;

	private final RateLimiter questions;

	private final TokenBucket answers;

	private final ReplyBatch answersDue = new ReplyBatch();

	private final RateLimiter refutationPings;

	private final int[] witness = new int[1];

	private final int refutationSequence;

	/**
	 * @param refutationSequence the sequence number of pings that ask a member to refute,
	 * and of pings to seeds
	 */
	public PeerExchange(NodeContext node, MembershipState membership, RandomMembers randomMembers, ByteBudgets budgets,
			Outbox outbox, int refutationSequence) {
		int perSecond = node.config().get(AdvancedSettings.MAX_CORRECTIONS_PER_SECOND);
		this.node = node;
		this.table = membership.table();
		this.times = membership.times();
		this.zones = membership.zones();
		this.randomMembers = randomMembers;
		this.budgets = budgets;
		this.outbox = outbox;
		this.refutationSequence = refutationSequence;
		this.corrections = new RateLimiter(SECOND_NANOS, perSecond);
		this.refutationPings = new RateLimiter(SECOND_NANOS, perSecond);
		this.questions = new RateLimiter(SECOND_NANOS / 5, QUESTIONS_PER_SECOND);
		this.answers = new TokenBucket(ANSWERS_PER_SECOND, ANSWERS_PER_SECOND);
	}

	/**
	 * Tells a member which state this node has stored for it. If that state is wrong, the
	 * member refutes it.
	 */
	public void correct(long nowNanos, Address to, boolean overConnection, int slot) {
		if (!this.corrections.tryAcquire(nowNanos, this.table.id(slot))) {
			this.node.drop(DropReason.CORRECTIONS_LIMIT);
			return;
		}
		this.outbox.begin(this.table.id(slot)).markCorrection();
		this.outbox.correction(slot);
		this.outbox.send(to, TrafficClass.PROBE, overConnection);
	}

	/** Like {@link #correct}, but with the whole record, and over a connection. */
	public void sendKnownRecord(long nowNanos, Address to, int slot) {
		sendKnownRecord(nowNanos, to, slot, null);
	}

	/**
	 * Shows a member two differing copies of its record. Only the member knows which is
	 * forged, and it replaces both by a later version. Either address may be the true
	 * one.
	 */
	public void sendCopies(long nowNanos, int slot, Member other) {
		Address held = this.table.member(slot).address();
		sendKnownRecord(nowNanos, held, slot, other);
		if (!other.address().equals(held)) {
			sendKnownRecord(nowNanos, other.address(), slot, other);
		}
	}

	private void sendKnownRecord(long nowNanos, Address to, int slot, @Nullable Member other) {
		if (!this.corrections.tryAcquire(nowNanos, this.table.id(slot) ^ to.low() ^ to.port())) {
			this.node.drop(DropReason.CORRECTIONS_LIMIT);
			return;
		}
		PacketEncoder packet = this.outbox.beginFrame(this.table.id(slot));
		packet.markCorrection();
		this.outbox.record(nowNanos, slot);
		if (other != null) {
			packet.record(other, MemberState.ALIVE, this.table.incarnation(slot), 0, 0);
		}
		this.outbox.sendFrame(to, TrafficClass.PROBE);
	}

	/**
	 * Tells a peer that a member has failed, although this node has no record of the
	 * member any more. The report is not marked as second-hand, so the peer suspects the
	 * member. Otherwise, it would only ask witnesses, which may have no record either.
	 * @param record the peer's record of the member, which it believes to be live
	 */
	public void tellForgotten(long nowNanos, Address to, long peer, RecordCursor record) {
		if (!this.questions.tryAcquire(nowNanos, peer ^ record.subject())) {
			this.node.drop(DropReason.RATE_LIMIT);
			return;
		}
		if (!this.budgets.grantsBulk(nowNanos)) {
			return;
		}
		PacketEncoder packet = this.outbox.beginRepair(peer);
		packet.liveness(record.subject(), MemberState.FAILED, record.incarnation(), record.startId(), 0,
				this.node.selfId());
		this.outbox.sendBulk(nowNanos, to);
	}

	/**
	 * Answers a node of another cluster that has opened a connection to this node.
	 * Without an answer, that node would believe that its seed is down, and its user
	 * would not notice the wrong cluster name.
	 */
	public void tellOtherCluster(long nowNanos, Address to, long stranger) {
		if (!this.corrections.tryAcquire(nowNanos, stranger)) {
			this.node.drop(DropReason.CORRECTIONS_LIMIT);
			return;
		}
		PacketEncoder packet = this.outbox.beginFrame(stranger);
		packet.markCorrection();
		packet.hideCluster();
		packet.ack(0);
		this.outbox.sendFrame(to, TrafficClass.BULK);
	}

	/**
	 * Answers a frame of this node itself, which a load balancer has sent back. Only the
	 * end that has opened the connection knows which seed that was.
	 */
	public void replyToSelf(Address to) {
		PacketEncoder packet = this.outbox.beginFrame(0);
		packet.markCorrection();
		packet.ack(0);
		this.outbox.sendFrame(to, TrafficClass.BULK);
	}

	/** Requests the record of a member from a peer. */
	public void askFor(long nowNanos, Address to, boolean overConnection, long peer, long subject) {
		if (mayAsk(nowNanos, subject)) {
			this.outbox.begin(peer).recordRequest(subject);
			this.outbox.sendBulk(nowNanos, to, overConnection);
		}
	}

	/**
	 * Asks a member that is not in the table for its own record.
	 * @param record what a peer says about the member
	 * @return whether the limits allowed the question
	 */
	public boolean askStranger(long nowNanos, RecordCursor record) {
		boolean may = mayAsk(nowNanos, ~record.subject());
		if (may) {
			this.outbox.begin(record.subject(), record.startId()).recordRequest(record.subject());
			this.outbox.sendBulk(nowNanos, record.address());
		}
		return may;
	}

	/** Asks a member for its own record over a connection. */
	public void requestRecordFromSubject(long nowNanos, Address address, long subject) {
		if (mayAsk(nowNanos, ~subject)) {
			this.outbox.begin(subject).recordRequest(subject);
			this.outbox.sendBulk(nowNanos, address, true);
		}
	}

	/** Sends a member a frame, which it answers with a frame. */
	public void askForFrame(Member member) {
		this.outbox.beginFrame(member.id().value()).recordRequest(member.id().value());
		this.outbox.sendFrame(member.address(), TrafficClass.BULK);
	}

	private boolean mayAsk(long nowNanos, long subject) {
		if (!this.node.lifecycle().isActive()) {
			return false;
		}
		if (!this.questions.tryAcquire(nowNanos, subject)) {
			this.node.drop(DropReason.RATE_LIMIT);
			return false;
		}
		return this.budgets.grantsBulk(nowNanos);
	}

	/**
	 * Remembers that the received packet requests the record of a member.
	 * {@link #flushAnswers} sends the record.
	 */
	public void answerRequest(int slot) {
		if (!this.answersDue.add(ReplyBatch.Kind.RECORD, this.table.id(slot))) {
			this.node.drop(DropReason.RATE_LIMIT);
		}
	}

	/** Sends the records that the received packet has requested to its sender. */
	public void flushAnswers(long nowNanos, Address to, boolean overConnection, long peer) {
		int count = this.answersDue.size();
		for (int first = 0; first < count;) {
			if (!this.answers.tryTake(nowNanos, 1)) {
				this.node.drop(DropReason.RATE_LIMIT);
				break;
			}
			if (!this.budgets.grantsBulk(nowNanos)) {
				break;
			}
			first = answerFrom(nowNanos, first, to, overConnection, peer);
		}
		this.answersDue.clear();
	}

	private int answerFrom(long nowNanos, int first, Address to, boolean overConnection, long peer) {
		PacketEncoder packet = overConnection ? this.outbox.beginFrame(peer) : this.outbox.beginRepair(peer);
		int next = first;
		int slot = MembershipTable.NO_SLOT;
		boolean fits = true;
		while (next < this.answersDue.size() && fits) {
			slot = this.table.slotOf(this.answersDue.value(next));
			fits = slot == MembershipTable.NO_SLOT || this.outbox.record(nowNanos, slot);
			next += fits ? 1 : 0;
		}
		if (packet.messages() > 0) {
			this.outbox.sendBulk(nowNanos, to, overConnection);
		}
		else if (!fits && this.table.id(slot) == peer) {
			// The peer asks which process has its identity. A connection would go to that
			// process instead of the peer, so leave out the metadata.
			packet.record(this.table.member(slot).withoutMetadata(), this.table.state(slot),
					this.table.incarnation(slot), 0, 0);
			this.outbox.sendBulk(nowNanos, to);
			next++;
		}
		else if (!fits) {
			// Not even one record fitted the packet. Send this record alone, over a
			// connection if necessary.
			this.outbox.sendRecord(nowNanos, to, peer, slot, /* isSecondHand= */ false);
			next++;
		}
		return next;
	}

	/**
	 * Pings a member. If the member is suspect or failed in the table of this node, the
	 * packet says so, and the member can refute. It does not say so if the member's zone
	 * is unreachable, or if this node has only deduced the failure because many members
	 * were silent.
	 * @param ring the ring in which this node observes the member, which means that it
	 * pings the member once per probe cycle; {@link RingNeighbours#NO_RING} for any other
	 * ping
	 */
	public void sendPing(long nowNanos, int slot, int sequence, int ring) {
		beginPing(slot, sequence, ring);
		this.outbox.sendProbe(nowNanos, this.table.member(slot).address(), this.table.id(slot));
	}

	/**
	 * Pings a member without sending updates. Use this for members that may be
	 * unreachable, and to send many pings at once.
	 */
	public void sendPlainPing(int slot, int sequence) {
		beginPing(slot, sequence, RingNeighbours.NO_RING);
		this.outbox.send(this.table.member(slot).address(), TrafficClass.PROBE);
	}

	private void beginPing(int slot, int sequence, int ring) {
		MembershipTable table = this.table;
		PacketEncoder packet = this.outbox.beginWithHash(table.id(slot));
		if (ring != RingNeighbours.NO_RING) {
			packet.markProber(ring);
		}
		this.outbox.unreachableZones();
		if (table.state(slot) != MemberState.ALIVE && this.zones.isReachable(slot) && !this.zones.isDeduced(slot)) {
			// Tell the member that it is suspect or failed here. This correction comes
			// before the ping, so that the ACK contains the refutation. If this node has
			// only deduced the failure from the silence of many members, no refutation is
			// needed.
			this.outbox.correction(slot);
		}
		packet.ping(sequence);
	}

	/**
	 * Returns whether the cluster has other members that could confirm what this node
	 * observes. In a cluster of three, only one other member could confirm, and it may
	 * have failed as well.
	 */
	public boolean hasOthersToAsk() {
		// A deduced failure is one that this node assumed because many members fell
		// silent at once. The table then has few live members, but the cluster may have
		// many.
		return this.table.liveCount() > MAX_SMALL_MEMBERS || this.zones.isAnyDeduced();
	}

	/**
	 * Asks a witness when it last heard from a member. If a few random tries find one,
	 * the witness is from the member's zone. The question repeats the suspicion, in case
	 * it has not spread.
	 * @return whether there was a witness to ask
	 */
	public boolean askWitness(long nowNanos, int slot) {
		long subject = this.table.id(slot);
		if (this.randomMembers.sampleAcrossZones(this.witness, 1, slot, (other) -> false) == 0) {
			return false;
		}
		this.outbox.begin(this.table.id(this.witness[0])).witnessRequest(subject);
		if (this.table.state(slot) == MemberState.SUSPECT) {
			this.outbox.liveness(nowNanos, slot);
		}
		this.outbox.send(this.table.member(this.witness[0]).address(), TrafficClass.PROBE);
		return true;
	}

	/**
	 * Decides at random whether this node sends a ping that every node has a reason to
	 * send, because a suspect that wakes up answers all of them at once.
	 */
	public boolean isChosenToPing() {
		return isAmong(ASKERS);
	}

	/** Decides at random whether this node is among about that many live members. */
	public boolean isAmong(int chosen) {
		int members = this.table.liveCount();
		return members <= chosen || this.node.random().nextInt(members) < chosen;
	}

	/**
	 * Pings a member that may have failed. If it is a suspect, it may have refuted
	 * already, and only this node may have missed that.
	 */
	public void pingForRefutation(int slot) {
		sendPlainPing(slot, this.refutationSequence);
	}

	/**
	 * Answers as a witness: tells a peer when this node last heard from a member, and in
	 * which state it sees the member.
	 */
	public void testify(long nowNanos, Address to, long asker, int slot) {
		if (!this.answers.tryTake(nowNanos, 1)) {
			this.node.drop(DropReason.RATE_LIMIT);
			return;
		}
		MembershipTable table = this.table;
		PacketEncoder packet = this.outbox.begin(asker);
		packet.witness(table.id(slot), this.times.heardAgeMillis(nowNanos, slot));
		this.outbox.liveness(nowNanos, slot);
		this.outbox.send(to, TrafficClass.PROBE);
	}

	/**
	 * Tells a member that a peer reported it as failed. If the member is alive, it
	 * refutes.
	 * @return whether the ping was sent; if not, the rate limit did not allow it
	 */
	public boolean tellOfFailure(long nowNanos, int slot, int incarnation, long accuser) {
		if (!this.refutationPings.tryAcquire(nowNanos, this.table.id(slot))) {
			this.node.drop(DropReason.CORRECTIONS_LIMIT);
			return false;
		}
		PacketEncoder packet = this.outbox.begin(this.table.id(slot));
		packet.liveness(this.table.id(slot), MemberState.FAILED, incarnation, this.table.startId(slot), 0, accuser);
		packet.ping(this.refutationSequence);
		this.outbox.send(this.table.member(slot).address(), TrafficClass.BULK);
		return true;
	}

	/**
	 * Pings a member that is suspect, failed or left according to this node. The ping
	 * tells the member this state. If the member is alive, it refutes.
	 * @return whether the ping was sent; if not, the rate limit did not allow it
	 */
	public boolean askToRefute(long nowNanos, int slot) {
		boolean may = this.refutationPings.tryAcquire(nowNanos, this.table.id(slot));
		if (may) {
			sendPlainPing(slot, this.refutationSequence);
		}
		else {
			this.node.drop(DropReason.CORRECTIONS_LIMIT);
		}
		return may;
	}

	/**
	 * Pings the address of a seed at which this node knows no member. The seed may belong
	 * to another part of the cluster, which a partition has separated.
	 */
	public void pingSeed(Address seed) {
		this.outbox.beginWithHash(0).ping(this.refutationSequence);
		sendOnNewConnection(seed);
	}

	/**
	 * Like {@link #askToRefute}, but over a connection. That is a new one, unless a live
	 * member has the same address and would lose the messages that are on their way.
	 */
	public void askToRefuteOverConnection(int slot) {
		Address to = this.table.member(slot).address();
		beginPing(slot, this.refutationSequence, RingNeighbours.NO_RING);
		if (this.table.findAt(to, this.table::isLive) == MembershipTable.NO_SLOT) {
			sendOnNewConnection(to);
		}
		else {
			this.outbox.sendFrame(to, TrafficClass.BULK);
		}
	}

	/**
	 * A new connection passes where UDP does not. Behind a virtual address, it may also
	 * reach another member each time, whereas connection tracking pins all datagrams to
	 * one.
	 */
	private void sendOnNewConnection(Address to) {
		this.node.effects().disconnect(to);
		this.outbox.sendFrame(to, TrafficClass.BULK);
	}

	/**
	 * Returns whether an ACK answers a ping that asked a member to refute, or a ping to a
	 * seed.
	 * @param sequence the sequence number in the ACK
	 */
	public boolean isRefutation(int sequence) {
		return sequence == this.refutationSequence;
	}

}
