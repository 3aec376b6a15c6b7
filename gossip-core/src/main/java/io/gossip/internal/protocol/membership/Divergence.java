package io.gossip.internal.protocol.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.NodeId;
import io.gossip.diagnostics.Observations.HeardView;

/**
 * Measures how many received view hashes differ from this node's view hash. A view hash
 * is a hash over all live members that a node knows. A received hash counts as equal if
 * this node had the same hash at most five seconds earlier or later, which ignores
 * differences that last only until updates arrive.
 */
public final class Divergence {

	private static final long WINDOW_NANOS = 5_000_000_000L;

	private static final int SAMPLES = 128;

	private static final int OWN = 16;

	private static final byte EMPTY = 0;

	private static final byte PENDING = 1;

	private static final byte MATCHED = 2;

	private static final byte DIVERGENT = 3;

	private final long[] hashes = new long[SAMPLES];

	private final long[] senders = new long[SAMPLES];

	private final long[] times = new long[SAMPLES];

	private final byte[] verdicts = new byte[SAMPLES];

	private final long[] ownHashes = new long[OWN];

	private final long[] ownUntil = new long[OWN];

	private int next;

	private int oldestPending;

	private int ownNext;

	private int known;

	private int divergent;

	private int revision;

	private boolean differs;

	private long differsSince;

	private long staysNanos;

	/**
	 * Records that this node's view hash has changed.
	 * @param before the old hash
	 * @param after the new hash
	 */
	public void onOwnHash(long nowNanos, long before, long after) {
		this.ownHashes[this.ownNext] = before;
		this.ownUntil[this.ownNext] = nowNanos;
		this.ownNext = (this.ownNext + 1) % OWN;
		for (int i = this.oldestPending; i != this.next; i = (i + 1) % SAMPLES) {
			if (this.verdicts[i] == PENDING && this.hashes[i] == after && nowNanos - this.times[i] <= WINDOW_NANOS) {
				judge(i, MATCHED);
			}
		}
	}

	/**
	 * Compares a received view hash with the current and the recent ones of this node.
	 * @param sender the member that sent the hash
	 * @param own this node's current hash
	 * @return whether the hash equals one that this node had in the last five seconds
	 */
	public boolean onReceived(long nowNanos, long sender, long hash, long own) {
		settle(nowNanos);
		int at = this.next;
		if (this.verdicts[at] == PENDING) {
			judge(at, DIVERGENT);
		}
		forget(at);
		this.hashes[at] = hash;
		this.senders[at] = sender;
		this.times[at] = nowNanos;
		this.verdicts[at] = PENDING;
		this.next = (at + 1) % SAMPLES;
		if (this.oldestPending == this.next) {
			this.oldestPending = (this.oldestPending + 1) % SAMPLES;
		}
		boolean matches = hash == own || wasOurs(nowNanos, hash);
		if (matches) {
			judge(at, MATCHED);
			this.differs = false;
		}
		else if (!this.differs) {
			this.differs = true;
			this.differsSince = nowNanos;
		}
		this.staysNanos = matches ? 0 : nowNanos - firstSeenNanos(at, hash);
		return matches;
	}

	/**
	 * Returns for how long the received view hashes have differed from this node's.
	 * Usually, this is the time since the first different hash after an equal one.
	 * However, if half of the members lack the same update, every second hash is equal,
	 * and this time is always short. The result is therefore at least the time since the
	 * most recently received hash first arrived.
	 * @return the time in nanoseconds, or zero if the last received hash was equal
	 */
	public long differsForNanos(long nowNanos) {
		return this.differs ? Math.max(nowNanos - this.differsSince, this.staysNanos) : 0;
	}

	/** Returns the share of received hashes that differ, 0 to 1. */
	public double share() {
		return (this.known == 0) ? 0 : (double) this.divergent / this.known;
	}

	/**
	 * Returns a number that changes whenever the result of {@link #peers()} may change.
	 */
	public int revision() {
		return this.revision;
	}

	/** Returns the number of members that recently sent differing hashes. */
	public int peers() {
		int count = 0;
		for (int i = 0; i < SAMPLES && this.divergent > 0; i++) {
			count += (this.verdicts[i] == DIVERGENT && isFirstOfSender(i)) ? 1 : 0;
		}
		return count;
	}

	/**
	 * Returns the last view hash of each member that recently sent one, the newest first.
	 * A hash that differs is not counted as different for five seconds. During this time,
	 * the member keeps the verdict on its previous hash.
	 */
	public List<HeardView> heard(long nowNanos) {
		List<HeardView> heard = new ArrayList<>();
		Set<Long> seen = new TreeSet<>();
		for (int back = 1; back <= SAMPLES; back++) {
			int i = (this.next + SAMPLES - back) % SAMPLES;
			if (this.verdicts[i] != EMPTY && seen.add(this.senders[i])) {
				heard.add(new HeardView(new NodeId(this.senders[i]), this.hashes[i], wasDivergent(i),
						Duration.ofNanos(nowNanos - this.times[i])));
			}
		}
		return heard;
	}

	/**
	 * Returns whether the last judged hash of a member differed from this node's. A hash
	 * that differs is judged only five seconds after it has arrived.
	 */
	private boolean wasDivergent(int at) {
		int i = at;
		for (int back = 0; back < SAMPLES; back++, i = (i + SAMPLES - 1) % SAMPLES) {
			if (this.senders[i] == this.senders[at] && (this.verdicts[i] == MATCHED || this.verdicts[i] == DIVERGENT)) {
				return this.verdicts[i] == DIVERGENT;
			}
		}
		return false;
	}

	private boolean isFirstOfSender(int at) {
		for (int i = 0; i < at; i++) {
			if (this.verdicts[i] == DIVERGENT && this.senders[i] == this.senders[at]) {
				return false;
			}
		}
		return true;
	}

	private long firstSeenNanos(int at, long hash) {
		long first = this.times[at];
		for (int i = 0; i < SAMPLES; i++) {
			if (this.hashes[i] == hash && (this.verdicts[i] == PENDING || this.verdicts[i] == DIVERGENT)
					&& this.times[i] - first < 0) {
				first = this.times[i];
			}
		}
		return first;
	}

	private boolean wasOurs(long nowNanos, long hash) {
		for (int i = 0; i < OWN; i++) {
			if (this.ownHashes[i] == hash && this.ownUntil[i] != 0 && nowNanos - this.ownUntil[i] <= WINDOW_NANOS) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Counts received hashes as different if five seconds have passed and this node did
	 * not have the same hash.
	 */
	private void settle(long nowNanos) {
		while (this.oldestPending != this.next && (this.verdicts[this.oldestPending] != PENDING
				|| nowNanos - this.times[this.oldestPending] > WINDOW_NANOS)) {
			if (this.verdicts[this.oldestPending] == PENDING) {
				judge(this.oldestPending, DIVERGENT);
			}
			this.oldestPending = (this.oldestPending + 1) % SAMPLES;
		}
	}

	private void judge(int at, byte verdict) {
		this.verdicts[at] = verdict;
		this.known++;
		countDivergent(verdict, 1);
	}

	private void forget(int at) {
		if (this.verdicts[at] != EMPTY) {
			this.known--;
			countDivergent(this.verdicts[at], -1);
			this.verdicts[at] = EMPTY;
		}
	}

	private void countDivergent(byte verdict, int change) {
		if (verdict == DIVERGENT) {
			this.divergent += change;
			this.revision++;
		}
	}

}
