package io.gossip.internal.protocol.membership;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import io.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The running suspicions: when each began, how long it may last, and which members have
 * accused the suspect. Each accuser counts once, however often and through however many
 * members its accusation arrives.
 */
public final class Suspicions {

	/** The maximum number of accusers to store: the first one and eight confirmations. */
	private static final int MAX_ACCUSERS = 9;

	/**
	 * The answer to a ping spreads this many times faster than it takes all nodes to end
	 * a suspicion, see {@link #earlyPingNanos}.
	 */
	private static final int TURNS_PER_PING = 8;

	private final int capacity;

	/**
	 * For each slot of the member table: the position of the suspicion in {@link #places}
	 * plus one, or zero if there is none.
	 */
	private int[] placeOfSlot = new int[1];

	private @Nullable Suspicion[] places = new Suspicion[4];

	private int size;

	public Suspicions(int capacity) {
		this.capacity = capacity;
	}

	/** Returns whether there is no room for another suspicion. */
	public boolean isFull() {
		return this.size >= this.capacity;
	}

	/** Returns the number of running suspicions. */
	public int size() {
		return this.size;
	}

	/**
	 * Starts a suspicion. It replaces a running one of the same member.
	 * @param slot the slot of the suspect
	 * @param accuser the identity of the accuser, or zero if it is unknown
	 * @param expectedConfirmations the number of confirmations that reduce the timeout to
	 * its minimum, 0 to 8
	 * @param min the minimum timeout in nanoseconds
	 * @param max the maximum timeout in nanoseconds
	 * @param turnNanos how long this node waits after the timeout, so that the accuser
	 * can declare the suspect failed first; 0 if this node is the accuser
	 */
	public void start(int slot, long nowNanos, long accuser, int expectedConfirmations, long min, long max,
			long turnNanos) {
		end(slot);
		if (slot >= this.placeOfSlot.length) {
			this.placeOfSlot = Arrays.copyOf(this.placeOfSlot, Math.max(slot + 1, this.placeOfSlot.length * 2));
		}
		if (this.size == this.places.length) {
			this.places = Arrays.copyOf(this.places, this.size * 2);
		}
		this.places[this.size++] = new Suspicion(slot, nowNanos, accuser, expectedConfirmations, min, max, turnNanos);
		this.placeOfSlot[slot] = this.size;
	}

	/**
	 * Counts another accuser of a suspect. The first confirmation counts even if none was
	 * expected, because the cluster may have grown since, as it does for a joiner.
	 * @return whether the accuser is new and further confirmations were expected
	 */
	public boolean confirm(int slot, long accuser) {
		Suspicion suspicion = find(slot);
		if (suspicion == null || accuser == 0 || suspicion.accuserCount > Math.max(suspicion.expected, 1)
				|| suspicion.indexOf(accuser) >= 0) {
			return false;
		}
		suspicion.accusers[suspicion.accuserCount++] = accuser;
		return suspicion.expected > 0;
	}

	/**
	 * Makes a suspicion end after its minimum timeout, unless there is a sign of life
	 * before.
	 */
	public void expedite(int slot) {
		get(slot).isExpedited = true;
	}

	/**
	 * Adds the evidence of an accusation, unless the suspect has been heard since.
	 * @param silentSinceNanos when the first unanswered ping was sent
	 * @param hasCrashed whether an established connection was closed and a new one
	 * refused
	 * @return whether this is the first evidence of a crash
	 */
	public boolean addEvidence(int slot, long silentSinceNanos, boolean hasCrashed) {
		Suspicion suspicion = get(slot);
		boolean isEarlier = silentSinceNanos - suspicion.silentSinceNanos < 0;
		if (isEarlier && suspicion.isHeard) {
			return false;
		}
		if (isEarlier) {
			suspicion.silentSinceNanos = silentSinceNanos;
		}
		boolean isNews = hasCrashed && !suspicion.hasCrashed;
		suspicion.hasCrashed |= hasCrashed;
		return isNews;
	}

	/** Records that somebody has received a packet of a suspect at the given time. */
	public void onHeard(int slot, long heardNanos) {
		Suspicion suspicion = get(slot);
		if (heardNanos - suspicion.silentSinceNanos > 0) {
			suspicion.silentSinceNanos = heardNanos;
			suspicion.isHeard = true;
		}
	}

	/** Returns since when a suspect is known to be silent. */
	public long silentSinceNanos(int slot) {
		return get(slot).silentSinceNanos;
	}

	/** Returns whether a member is suspected on the evidence of a crash. */
	public boolean hasCrashed(int slot) {
		Suspicion suspicion = find(slot);
		return suspicion != null && suspicion.hasCrashed;
	}

	/** Ends the suspicion of a member, if there is one. */
	public void end(int slot) {
		int place = placeOf(slot);
		if (place < 0) {
			return;
		}
		Suspicion last = at(--this.size);
		this.places[place] = last;
		this.placeOfSlot[last.slot] = place + 1;
		this.places[this.size] = null;
		this.placeOfSlot[slot] = 0;
	}

	/** Returns whether a member is suspected. */
	public boolean isRunning(int slot) {
		return placeOf(slot) >= 0;
	}

	/**
	 * Returns when the suspicion of a member ends, unless the member refutes before.
	 * @param excusedUntilNanos until when the member may be silent. Unless it has
	 * crashed, it then still has the minimum timeout to refute.
	 */
	public long deadlineNanos(int slot, long excusedUntilNanos) {
		Suspicion suspicion = get(slot);
		boolean isConfirmed = suspicion.isExpedited || suspicion.hasCrashed
				|| suspicion.accuserCount > suspicion.expected;
		long timeoutNanos = isConfirmed ? suspicion.minNanos : suspicion.maxNanos;
		if (!suspicion.hasCrashed) {
			timeoutNanos = Math.max(timeoutNanos, excusedUntilNanos - suspicion.evidenceNanos + suspicion.minNanos);
		}
		return suspicion.evidenceNanos + timeoutNanos + (suspicion.isExpedited ? 0 : suspicion.turnNanos);
	}

	/** Returns when the suspicion of a member began. */
	public long startNanos(int slot) {
		return get(slot).startNanos;
	}

	/**
	 * Returns when the timeout of a suspicion last started. Only a sign of life after
	 * this time extends the suspicion.
	 */
	public long evidenceNanos(int slot) {
		return get(slot).evidenceNanos;
	}

	/**
	 * Returns when this node pings the suspect: soon after the minimum timeout. The nodes
	 * take turns, so that most of them hear the answer to the first ping before.
	 */
	public long earlyPingNanos(int slot) {
		return get(slot).evidenceNanos + get(slot).minNanos + get(slot).turnNanos / TURNS_PER_PING;
	}

	/**
	 * Counts that this node has asked witnesses about a suspect, shortly before the
	 * suspicion ends. A witness is a member that may have heard from the suspect.
	 */
	public void countAsk(int slot) {
		get(slot).asks++;
	}

	/**
	 * Returns how many times this node has asked witnesses about the suspect since the
	 * timeout last started.
	 */
	public int asks(int slot) {
		return get(slot).asks;
	}

	/**
	 * Starts the timeout of a suspicion again, for example after a sign of life. The
	 * evidence of a crash and {@link #expedite} no longer count.
	 */
	public void restartTimeout(int slot, long nowNanos) {
		get(slot).restart(nowNanos);
	}

	/**
	 * Counts the answer of a witness, but not more answers than questions. The network
	 * may duplicate an answer.
	 */
	public void countAnswer(int slot) {
		get(slot).answers = Math.min(answers(slot) + 1, asks(slot));
	}

	/**
	 * Returns how many answers witnesses have given since the timeout last started.
	 */
	public int answers(int slot) {
		return get(slot).answers;
	}

	/**
	 * Returns the identity of the first accuser of a member. It is zero if the accuser is
	 * unknown or the member is not suspected.
	 */
	public long accuser(int slot) {
		Suspicion suspicion = find(slot);
		return (suspicion == null) ? 0 : suspicion.accusers[0];
	}

	/** Returns the known accusers of a suspect, the first one first. */
	public List<NodeId> accusers(int slot) {
		Suspicion suspicion = get(slot);
		return Arrays.stream(suspicion.accusers, 0, suspicion.accuserCount)
			.filter((accuser) -> accuser != 0)
			.mapToObj(NodeId::new)
			.toList();
	}

	/** Returns the number of accusers after the first one. */
	public int confirmations(int slot) {
		return get(slot).accuserCount - 1;
	}

	/** Returns the slot of the suspect at a position in this list, 0 to size - 1. */
	public int slotAt(int place) {
		return at(place).slot;
	}

	/**
	 * Gives all suspects more time. This process itself was paused, so it may not have
	 * read their refutations yet.
	 * @param stallNanos the length of the pause
	 */
	public void extendAll(long stallNanos) {
		for (int place = 0; place < this.size; place++) {
			Suspicion suspicion = at(place);
			suspicion.startNanos += stallNanos;
			suspicion.evidenceNanos += stallNanos;
			suspicion.silentSinceNanos += stallNanos;
		}
	}

	private int placeOf(int slot) {
		return (slot < this.placeOfSlot.length) ? this.placeOfSlot[slot] - 1 : -1;
	}

	private @Nullable Suspicion find(int slot) {
		int place = placeOf(slot);
		return (place < 0) ? null : this.places[place];
	}

	private Suspicion get(int slot) {
		return at(placeOf(slot));
	}

	private Suspicion at(int place) {
		return Objects.requireNonNull(this.places[place]);
	}

	/** One suspicion. */
	private static final class Suspicion {

		private final int slot;

		private final long turnNanos;

		private final long minNanos;

		private final long maxNanos;

		private final int expected;

		private final long[] accusers = new long[MAX_ACCUSERS];

		private int accuserCount = 1;

		private long startNanos;

		/** When the current timeout began, see {@link Suspicions#evidenceNanos}. */
		private long evidenceNanos;

		private int asks;

		private int answers;

		private boolean isExpedited;

		private long silentSinceNanos;

		/** Whether a packet of the suspect has moved {@link #silentSinceNanos}. */
		private boolean isHeard;

		private boolean hasCrashed;

		Suspicion(int slot, long nowNanos, long accuser, int expected, long minNanos, long maxNanos, long turnNanos) {
			this.turnNanos = turnNanos;
			this.slot = slot;
			this.minNanos = minNanos;
			this.maxNanos = maxNanos;
			this.expected = expected;
			this.accusers[0] = accuser;
			this.startNanos = nowNanos;
			this.silentSinceNanos = nowNanos;
			restart(nowNanos);
		}

		private void restart(long nowNanos) {
			this.evidenceNanos = nowNanos;
			this.asks = 0;
			this.answers = 0;
			this.hasCrashed = false;
			this.isExpedited = false;
		}

		private int indexOf(long accuser) {
			for (int i = 0; i < this.accuserCount; i++) {
				if (this.accusers[i] == accuser) {
					return i;
				}
			}
			return -1;
		}

	}

}
