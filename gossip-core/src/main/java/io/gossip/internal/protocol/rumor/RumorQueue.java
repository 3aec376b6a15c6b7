package io.gossip.internal.protocol.rumor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The updates that wait to be sent. A rumor stores only the member and the kind of the
 * update. Its bytes are made from the member table when it is sent, so that outdated
 * information does not spread. Rumors are ordered by {@link RumorPriority}. Within a
 * priority, those that were sent least often go first, and among them those that have
 * waited longest. The priorities take turns in going first. A rumor is removed when it
 * has been sent often enough.
 *
 * <p>
 * A member has at most one rumor about its content, and one about its state for each
 * accuser. If a member's rumor is replaced again and again before it was sent often
 * enough, its next rumor queues behind all others of the same priority. This node also
 * does not push it, which means to send it immediately to its successors in the rings. A
 * member that changes all the time therefore delays only its own updates.
 */
public final class RumorQueue {

	/**
	 * If a rumor does not fit a packet, a shorter one may still fit. After this many that
	 * do not fit, the packet counts as full for rumors of that priority.
	 */
	private static final int MAX_SKIPPED = 4;

	/**
	 * A rumor may be sent a few times and then replaced by a newer one about the same
	 * member. If the replaced rumors of a member add up to more sends than this, its next
	 * rumor queues behind the others of its priority.
	 */
	private static final int MAX_SUPERSEDED_SENDS = 12;

	private static final int KINDS = RumorKind.values().length;

	private static final RumorPriority[] PRIORITIES = RumorPriority.values();

	/** The priority that goes first in a packet, for each turn. */
	private static final int[] TURNS = turns();

	private final int capacity;

	private final int maxSends;

	/**
	 * The waiting rumors, in the order of their arrival. There is one list for each
	 * priority and number of sends. The last list of each priority has the rumors that
	 * queue behind the others.
	 */
	private final List<RumorList> lists = new ArrayList<>();

	/**
	 * For each slot: the first rumor about the member. Each rumor has a link to the next.
	 */
	private @Nullable Rumor[] firstOfSlot = new Rumor[8];

	/**
	 * For each slot and kind: how many times this node sent rumors that were then
	 * replaced by newer ones. The count starts again when a rumor has been sent often
	 * enough.
	 */
	private byte[] supersededSends = new byte[8 * KINDS];

	/** The rumors that were written to the current packet. */
	private final List<Rumor> picked = new ArrayList<>();

	private int size;

	private int freshLeft;

	private int turn;

	/**
	 * Creates an empty queue.
	 * @param capacity the maximum number of rumors
	 * @param maxSends how many times this node may send a rumor, 0 to 64; if it is 0,
	 * nothing is queued
	 */
	public RumorQueue(int capacity, int maxSends) {
		this.capacity = capacity;
		this.maxSends = maxSends;
		for (int i = 0; i < PRIORITIES.length * (maxSends + 1); i++) {
			this.lists.add(new RumorList());
		}
	}

	/** Returns the priority for each turn, the most urgent first. */
	private static int[] turns() {
		int[] turns = new int[RumorPriority.TURNS];
		int turn = 0;
		for (RumorPriority priority : PRIORITIES) {
			for (int i = 0; i < priority.turns(); i++) {
				turns[turn++] = priority.ordinal();
			}
		}
		return turns;
	}

	/**
	 * Adds a rumor. It replaces an earlier rumor about the same information. If the queue
	 * is full, the new rumor replaces one of the lowest priority, and among those the one
	 * that was sent most often. If no rumor has a lower priority than the new one, the
	 * new one is not added.
	 * @param slot the slot of the member that the rumor is about
	 * @param kind the kind of information
	 * @param accuser the identity of the accuser, or zero if there is none
	 * @param priority the priority of the rumor
	 * @param born when the update was created
	 * @return whether there was room; if not, the new rumor or another one is lost
	 */
	public boolean offer(int slot, RumorKind kind, long accuser, RumorPriority priority, long born) {
		if (this.maxSends == 0) {
			return true;
		}
		Rumor replaced = find(slot, kind, accuser);
		boolean hasRoom = replaced != null || this.size < this.capacity;
		if (replaced != null) {
			countSupersededSends(replaced);
			remove(replaced);
		}
		else if (!hasRoom && !dropMostSentBelow(priority)) {
			return false;
		}
		if (slot >= this.firstOfSlot.length) {
			int slots = Math.max(slot + 1, 2 * this.firstOfSlot.length);
			this.firstOfSlot = Arrays.copyOf(this.firstOfSlot, slots);
			this.supersededSends = Arrays.copyOf(this.supersededSends, slots * KINDS);
		}
		boolean isBehind = this.supersededSends[slot * KINDS + kind.ordinal()] > MAX_SUPERSEDED_SENDS;
		add(new Rumor(slot, kind, accuser, priority, born, isBehind));
		return hasRoom;
	}

	private @Nullable Rumor find(int slot, RumorKind kind, long accuser) {
		Rumor rumor = firstOf(slot);
		while (rumor != null && (rumor.kind != kind || (kind == RumorKind.LIVENESS && rumor.accuser != accuser))) {
			rumor = rumor.next;
		}
		return rumor;
	}

	private @Nullable Rumor firstOf(int slot) {
		return (slot < this.firstOfSlot.length) ? this.firstOfSlot[slot] : null;
	}

	private boolean dropMostSentBelow(RumorPriority priority) {
		int first = (priority.ordinal() + 1) * (this.maxSends + 1);
		for (int list = this.lists.size() - 1; list >= first; list--) {
			Rumor waiting = this.lists.get(list).first();
			if (waiting != null) {
				remove(waiting);
				return true;
			}
		}
		return false;
	}

	/** Removes all rumors about the state of a member. */
	public void retractLiveness(int slot) {
		for (Rumor rumor = firstOf(slot); rumor != null; rumor = rumor.next) {
			if (rumor.kind == RumorKind.LIVENESS) {
				countSupersededSends(rumor);
				remove(rumor);
			}
		}
	}

	/** Removes all rumors about a member. */
	public void retract(int slot) {
		for (Rumor rumor = firstOf(slot); rumor != null; rumor = rumor.next) {
			remove(rumor);
		}
		if (slot < this.firstOfSlot.length) {
			Arrays.fill(this.supersededSends, slot * KINDS, (slot + 1) * KINDS, (byte) 0);
		}
	}

	private void countSupersededSends(Rumor rumor) {
		int cell = rumor.slot * KINDS + rumor.kind.ordinal();
		this.supersededSends[cell] = (byte) Math.min(this.supersededSends[cell] + rumor.sends,
				MAX_SUPERSEDED_SENDS + 1);
	}

	/**
	 * Writes rumors to a packet until it is full, and counts them as sent.
	 * @param sink writes to the packet
	 * @param sendsLimit how many times a node sends one rumor
	 * @return the number of rumors written
	 */
	public int drainTo(RumorSink sink, int sendsLimit) {
		return drain(sink, this.maxSends + 1, 1, sendsLimit);
	}

	/**
	 * Writes only rumors that this node has never sent, until the packet is full.
	 * @param sink writes to the packet
	 * @param receivers the number of members that get the packet
	 * @param sendsLimit how many times a node sends one rumor
	 * @return the number of rumors written
	 */
	public int drainFreshTo(RumorSink sink, int receivers, int sendsLimit) {
		return drain(sink, 1, receivers, sendsLimit);
	}

	/**
	 * Writes rumors of all priorities to a packet, and counts them as sent.
	 * @param listCount how many lists of each priority to read; 1 for rumors that were
	 * never sent
	 * @param times the number of members that get the packet
	 */
	private int drain(RumorSink sink, int listCount, int times, int sendsLimit) {
		int first = TURNS[this.turn];
		pick(sink, first, listCount);
		for (int priority = 0; priority < PRIORITIES.length; priority++) {
			if (priority != first) {
				pick(sink, priority, listCount);
			}
		}
		this.turn = (this.turn + 1) % TURNS.length;
		int count = this.picked.size();
		this.picked.forEach((rumor) -> markSent(rumor, times, Math.min(sendsLimit, this.maxSends)));
		this.picked.clear();
		return count;
	}

	private void pick(RumorSink sink, int priority, int listCount) {
		int skipped = 0;
		int start = priority * (this.maxSends + 1);
		for (int list = start; list < start + listCount && skipped < MAX_SKIPPED; list++) {
			for (Rumor rumor = this.lists.get(list).first(); rumor != null; rumor = rumor.after) {
				RumorSink.Verdict verdict = sink.accept(rumor.slot, rumor.kind, rumor.accuser, rumor.bornNanos);
				if (verdict == RumorSink.Verdict.WRITTEN) {
					this.picked.add(rumor);
				}
				else if (verdict == RumorSink.Verdict.FULL && ++skipped == MAX_SKIPPED) {
					break;
				}
			}
		}
	}

	private void markSent(Rumor rumor, int times, int limit) {
		int sends = Math.min(rumor.sends + times, this.maxSends);
		if (sends >= limit) {
			this.supersededSends[rumor.slot * KINDS + rumor.kind.ordinal()] = 0;
			remove(rumor);
		}
		else {
			unlink(rumor);
			rumor.sends = sends;
			link(rumor);
		}
	}

	/** Removes all rumors. */
	public void clear() {
		this.lists.forEach(RumorList::clear);
		Arrays.fill(this.firstOfSlot, null);
		this.size = 0;
		this.freshLeft = 0;
	}

	/** Returns the number of rumors in the queue. */
	public int size() {
		return this.size;
	}

	/**
	 * Returns about when the oldest waiting update was created. To be fast, this method
	 * checks only the first rumor of each list.
	 * @param none the result if the queue is empty
	 */
	public long oldestNanos(long none) {
		Rumor oldest = null;
		for (int i = 0; i < this.lists.size() && this.size > 0; i++) {
			Rumor first = this.lists.get(i).first();
			oldest = (first != null && (oldest == null || first.bornNanos - oldest.bornNanos < 0)) ? first : oldest;
		}
		return (oldest != null) ? oldest.bornNanos : none;
	}

	/** Returns the number of rumors that were never sent and may be pushed. */
	public int fresh() {
		return this.freshLeft;
	}

	private void add(Rumor rumor) {
		link(rumor);
		rumor.next = this.firstOfSlot[rumor.slot];
		this.firstOfSlot[rumor.slot] = rumor;
		this.size++;
	}

	private void remove(Rumor rumor) {
		unlink(rumor);
		for (Rumor before = this.firstOfSlot[rumor.slot]; before != null; before = before.next) {
			before.next = (before.next == rumor) ? rumor.next : before.next;
		}
		if (this.firstOfSlot[rumor.slot] == rumor) {
			this.firstOfSlot[rumor.slot] = rumor.next;
		}
		this.size--;
	}

	private void link(Rumor rumor) {
		listOf(rumor).add(rumor);
		this.freshLeft += rumor.isFresh() ? 1 : 0;
	}

	private void unlink(Rumor rumor) {
		listOf(rumor).remove(rumor);
		this.freshLeft -= rumor.isFresh() ? 1 : 0;
	}

	private RumorList listOf(Rumor rumor) {
		int place = rumor.isBehind ? this.maxSends : rumor.sends;
		return this.lists.get(rumor.priority.ordinal() * (this.maxSends + 1) + place);
	}

}
