package io.gossip.internal.protocol.zone;

import java.time.Duration;
import java.util.function.IntPredicate;

import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.PerZone;
import io.gossip.internal.protocol.membership.ScatteredSlots;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.send.PeerExchange;

/**
 * Tests whether other zones are unreachable. A test pings some random members of a zone,
 * and some members outside it. If only the members outside the zone answer, the zone is
 * unreachable.
 */
public final class ZoneProbes {

	/**
	 * The number of random members of the zone that a test pings. Even if half of the
	 * zone's members are down, at least one of these answers in 255 of 256 tests.
	 */
	private static final int TEST_PINGS = 8;

	/**
	 * The minimum number of members that a test must ping. A zone with fewer members is
	 * never considered unreachable.
	 */
	private static final int MIN_TEST_PINGS = 5;

	/**
	 * The number of members outside the zone that a test pings. If these members are
	 * silent too, the problem may be this node's own network.
	 */
	private static final int CONTROL_PINGS = 4;

	/** The minimum time between the starts of two tests of the same zone. */
	private static final long MIN_TEST_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

	private final NodeContext node;

	private final MembershipTable table;

	private final UnreachableZones zones;

	private final PeerExchange peers;

	private final Timer timer;

	private final ZoneLastHeard lastHeard;

	/** How long a test of a zone waits for answers. */
	private final long testTimeoutNanos;

	private final int sequence;

	/** The number of running tests. */
	private int running;

	private final PerZone<Test> tests = new PerZone<>(Test::new);

	public ZoneProbes(NodeContext node, MembershipState membership, ZoneLastHeard lastHeard, PeerExchange peers,
			Timer timer, int sequence) {
		this.node = node;
		this.table = membership.table();
		this.zones = membership.zones();
		this.lastHeard = lastHeard;
		this.peers = peers;
		this.timer = timer;
		this.sequence = sequence;
		this.testTimeoutNanos = node.config().get(AdvancedSettings.PROBE_TIMEOUT).toNanos();
	}

	/**
	 * Starts a test of a zone, at most once per second. If the zone is already known to
	 * be unreachable, this method only sends the pings. Answers to them show that the
	 * zone is reachable again.
	 */
	void begin(long nowNanos, int zone) {
		Test test = this.tests.of(zone);
		boolean isTooSoon = test.hasBegun && nowNanos - test.startNanos < MIN_TEST_INTERVAL_NANOS;
		if (test.isRunning || isTooSoon) {
			return;
		}
		test.hasBegun = true;
		if (!this.zones.contains(zone)) {
			test.isRunning = true;
			this.running++;
		}
		test.startNanos = nowNanos;
		test.isHeardElsewhere = false;
		// Failed members may show that a zone is back, but their silence proves nothing.
		test.pinged = ping(TEST_PINGS, (slot) -> this.table.zone(slot) == zone
				&& (this.table.isLive(slot) || (this.zones.isDeduced(slot) && this.zones.contains(zone))));
		int returned = this.table.slotOf(test.returnedId);
		if (returned != MembershipTable.NO_SLOT && this.table.isLive(returned)) {
			this.peers.sendPlainPing(returned, this.sequence);
		}
		int own = this.table.zone(MembershipTable.SELF);
		if (ping(CONTROL_PINGS, (slot) -> this.table.zone(slot) == own && isWell(slot)) == 0) {
			// Ping members of other zones, even though those may be unreachable too,
			// because this node's own zone has no other live members.
			ping(CONTROL_PINGS, (slot) -> this.table.zone(slot) != zone && isWell(slot));
		}
		this.timer.armBy(nowNanos + this.testTimeoutNanos);
	}

	private boolean isWell(int slot) {
		return this.table.state(slot) == MemberState.ALIVE && this.zones.isReachable(slot);
	}

	private int ping(int wanted, IntPredicate isWanted) {
		ScatteredSlots slots = ScatteredSlots.of(this.table.slots(), this.node.random());
		int pings = 0;
		for (int i = 0; i < this.table.slots() && pings < wanted; i++) {
			int slot = slots.at(i);
			if (slot != MembershipTable.SELF && this.table.isUsed(slot) && isWanted.test(slot)) {
				this.peers.sendPlainPing(slot, this.sequence);
				pings++;
			}
		}
		return pings;
	}

	/**
	 * Returns whether an ACK answers a ping of a zone test. The caller can then ignore
	 * the ACK, because every received packet already shows that its sender's zone is
	 * reachable.
	 */
	public boolean isAnswer(int answered) {
		return answered == this.sequence;
	}

	/**
	 * Records a packet from a member of a zone. For the running tests of other zones, it
	 * shows that this node's network works.
	 */
	void onHeard(int zone) {
		for (int other = 1; this.running > 0 && other <= this.table.zones().count(); other++) {
			this.tests.of(other).isHeardElsewhere |= other != zone;
		}
	}

	/**
	 * Records the member that has made a zone reachable again. Later tests also ping it,
	 * because it may be the only one there that runs, and a sample would often miss it.
	 */
	void onReturned(int zone, int slot) {
		this.tests.of(zone).returnedId = this.table.id(slot);
	}

	/**
	 * Ends the test of a zone if its time is over.
	 * @return whether a test has ended
	 */
	boolean end(long nowNanos, int zone) {
		if (!isRunning(zone)) {
			return false;
		}
		long endNanos = this.tests.of(zone).startNanos + this.testTimeoutNanos;
		if (endNanos - nowNanos > 0) {
			this.timer.armBy(endNanos);
			return false;
		}
		this.tests.of(zone).isRunning = false;
		this.running--;
		return true;
	}

	/** Returns whether the last test of a zone found it unreachable. */
	boolean findsUnreachable(int zone) {
		Test test = this.tests.of(zone);
		return test.pinged >= MIN_TEST_PINGS && test.isHeardElsewhere && isSilent(zone);
	}

	/**
	 * Cancels all tests after a pause of this process, because it may have missed
	 * answers.
	 */
	public void onStall() {
		for (int zone = 1; zone <= this.table.zones().count(); zone++) {
			this.tests.of(zone).isRunning = false;
		}
		this.running = 0;
	}

	void forget(int zone) {
		this.running -= isRunning(zone) ? 1 : 0;
		this.tests.forget(zone);
	}

	private boolean isRunning(int zone) {
		return this.running > 0 && this.tests.of(zone).isRunning;
	}

	private boolean isSilent(int zone) {
		return !this.lastHeard.isHeardSince(this.tests.of(zone).startNanos, zone);
	}

	/** The last test of a zone. */
	private static final class Test {

		private boolean hasBegun;

		private boolean isRunning;

		private long startNanos;

		/** The number of members of the zone that were pinged. */
		private int pinged;

		/** The identity of the member that has made the zone reachable again, or 0. */
		private long returnedId;

		/**
		 * Whether this node has received a packet from another zone since the test began.
		 */
		private boolean isHeardElsewhere;

	}

}
