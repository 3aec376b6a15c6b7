package io.gossip.internal.protocol.suspicion;

import java.time.Duration;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Gives more time to members that are silent for longer than their tolerated pause, and
 * come back without a restart. After the first return, a member may be silent for four
 * times as long before it is declared failed, and after the second for 16 times as long.
 * It is suspected as soon as any other member. One return is forgotten every ten minutes.
 * When a member restarts, its returns are forgotten.
 *
 * <p>
 * The idea comes from route flap damping (RFC 2439). There, routers avoid an unstable
 * route for longer. Here, nodes wait longer for an unstable member.
 */
public final class FlapDamping {

	/**
	 * The maximum number of members whose returns are counted. If there are more, the one
	 * that came back longest ago is forgotten.
	 */
	static final int MAX_MEMBERS = 128;

	static final int FORGET_MILLIS = (int) Duration.ofMinutes(10).toMillis();

	private static final int MAX_RETURNS = 2;

	private final long[] ids = new long[MAX_MEMBERS];

	private final int[] instances = new int[MAX_MEMBERS];

	private final byte[] returns = new byte[MAX_MEMBERS];

	private final int[] lastMillis = new int[MAX_MEMBERS];

	private int count;

	/**
	 * Records that a suspect or failed member has come back without a restart.
	 * @param nowMillis the current time of this node, which may overflow
	 * @return whether there was room; if not, another member was forgotten
	 */
	public boolean onReturn(int nowMillis, long id, int startId) {
		int place = find(id, startId);
		boolean hasRoom = place >= 0 || this.count < MAX_MEMBERS;
		if (place < 0) {
			place = (this.count < MAX_MEMBERS) ? this.count++ : oldest(nowMillis);
			this.ids[place] = id;
			this.instances[place] = startId;
			this.returns[place] = 0;
		}
		else {
			this.returns[place] = (byte) remembered(nowMillis, place);
		}
		this.returns[place] = (byte) Math.min(this.returns[place] + 1, MAX_RETURNS);
		this.lastMillis[place] = nowMillis;
		return hasRoom;
	}

	/**
	 * Returns how many times longer than others a member may be silent: 1, 4 or 16.
	 * @param nowMillis the current time of this node, which may overflow
	 */
	public int factor(int nowMillis, long id, int startId) {
		return 1 << (2 * returns(nowMillis, id, startId));
	}

	/**
	 * Returns whether a member stops answering for a while, and comes back, again and
	 * again.
	 * @param nowMillis the current time of this node, which may overflow
	 */
	public boolean isFlapping(int nowMillis, long id, int startId) {
		return returns(nowMillis, id, startId) == MAX_RETURNS;
	}

	/** Returns the identities of the members whose returns are counted. */
	public LongStream members() {
		return Arrays.stream(this.ids, 0, this.count).distinct();
	}

	private int returns(int nowMillis, long id, int startId) {
		int place = find(id, startId);
		return (place < 0) ? 0 : remembered(nowMillis, place);
	}

	private int remembered(int nowMillis, int place) {
		// Divide as unsigned, because the difference of these int times turns negative
		// after 24 days without a return.
		int forgotten = Integer.divideUnsigned(nowMillis - this.lastMillis[place], FORGET_MILLIS);
		return Math.max(this.returns[place] - forgotten, 0);
	}

	private int find(long id, int startId) {
		for (int place = 0; place < this.count; place++) {
			if (this.ids[place] == id && this.instances[place] == startId) {
				return place;
			}
		}
		return -1;
	}

	private int oldest(int nowMillis) {
		int oldest = 0;
		for (int place = 1; place < this.count; place++) {
			if (nowMillis - this.lastMillis[place] > nowMillis - this.lastMillis[oldest]) {
				oldest = place;
			}
		}
		return oldest;
	}

}
