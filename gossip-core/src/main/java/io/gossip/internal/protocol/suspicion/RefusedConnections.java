package io.gossip.internal.protocol.suspicion;

import java.util.Arrays;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Suspicions;

/**
 * Counts the accusers that could not open a stream to a suspect, because the suspect's
 * host refused it. A refusal is better evidence than silence: it shows that no process
 * listens at the address. After refusals to two accusers, the suspicion therefore ends
 * early. But a firewall or a wrong port can also cause refusals while the suspect is
 * alive. If such a suspect refutes, refusals by its host are ignored until it restarts.
 */
final class RefusedConnections {

	/**
	 * The number of accusers whose refused streams end a suspicion early. In a cluster of
	 * two, one accuser that is refused twice is enough.
	 */
	private static final int NEEDED = 2;

	private final GossipConfig config;

	private final MembershipTable table;

	private final Suspicions suspicions;

	private final SuspicionTimes suspicionTimes;

	/**
	 * By slot, one bit: whether to ignore refusals by the host of this member until the
	 * member restarts.
	 */
	private long[] spent = new long[1];

	RefusedConnections(GossipConfig config, MembershipTable table, Suspicions suspicions,
			SuspicionTimes suspicionTimes) {
		this.config = config;
		this.table = table;
		this.suspicions = suspicions;
		this.suspicionTimes = suspicionTimes;
	}

	/**
	 * Returns whether a refusal by a member's host counts as evidence that the member has
	 * failed.
	 */
	boolean areTrusted(int slot) {
		int word = slot >>> 6;
		return word >= this.spent.length || (this.spent[word] & (1L << slot)) == 0;
	}

	/**
	 * Returns whether the suspect's host has refused the streams of at least two
	 * accusers. The suspect's process has then probably ended.
	 */
	boolean areEnough(int slot) {
		return this.suspicions.refusers(slot) >= NEEDED;
	}

	/**
	 * Counts an accuser that could not open a stream, because the suspect's host refused
	 * it.
	 * @return whether the refusal is new evidence that the suspect has failed
	 */
	boolean count(long nowNanos, int slot, long accuser) {
		if (!this.suspicions.isRunning(slot) || !areTrusted(slot)) {
			return false;
		}
		boolean isFirst = this.suspicions.refusers(slot) == 0 && this.suspicions.accuser(slot) == accuser;
		boolean isNews = this.suspicions.refuse(slot, accuser);
		if (isFirst && isNews) {
			// The accuser has not waited for an answer of the suspect. So make the
			// suspicion longer by the usual waiting time.
			this.suspicions.lengthen(slot, this.suspicionTimes.waitedNanos());
		}
		int members = this.table.sizeIn();
		boolean isEnough = areEnough(slot);
		if (!isEnough && !isNews && members == 2) {
			// The cluster has only this node and the suspect, so no other member can
			// confirm. A second refusal is then enough, if it comes at least half a probe
			// interval after the suspicion began.
			long interval = this.config.get(Settings.PROBE_INTERVAL).toNanos();
			isEnough = nowNanos - this.suspicions.startNanos(slot) >= interval / 2;
			isNews = isEnough;
		}
		if (isEnough) {
			this.suspicions.hasten(slot, nowNanos + this.suspicionTimes.spreadNanos(members));
		}
		return isNews;
	}

	/**
	 * If a suspect's host has refused a stream, ignores its refusals until the suspect
	 * restarts. Call this when the suspect shows a sign of life, and when its suspicion
	 * ends. If the suspect is alive in spite of the refusals, they prove nothing.
	 */
	void spend(int slot) {
		if (this.suspicions.refusers(slot) > 0) {
			int word = slot >>> 6;
			if (word >= this.spent.length) {
				this.spent = Arrays.copyOf(this.spent, Math.max(word + 1, this.spent.length * 2));
			}
			this.spent[word] |= 1L << slot;
		}
	}

	/**
	 * Lets refusals by the host of a member count again, because the member has restarted
	 * or was removed.
	 */
	void forget(int slot) {
		if (!areTrusted(slot)) {
			this.spent[slot >>> 6] &= ~(1L << slot);
		}
	}

}
