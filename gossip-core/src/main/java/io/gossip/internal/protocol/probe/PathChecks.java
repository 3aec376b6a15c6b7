package io.gossip.internal.protocol.probe;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.config.Settings;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.Tunnels;
import io.gossip.internal.protocol.wire.PacketEncoder;

/**
 * Finds the members that answer only over TCP, and opens and closes the {@link Tunnels}
 * to them. A check sends echoes over both transports. Requiring prompt answers over TCP
 * tells a firewall from packet loss or a pause, which affect both.
 *
 * <p>
 * A member is checked when there is a reason to doubt its UDP path. While any tunnel is
 * in use, all members are checked regularly, because a firewall seldom blocks only one
 * pair, and because that is how the return of UDP is noticed.
 */
public final class PathChecks {

	/**
	 * A tunnel opens after this many unanswered echoes, which take one probe interval.
	 */
	private static final int ECHOES = 10;

	/** The minimum time between two regular checks of a member, in probe intervals. */
	private static final int RECHECK_INTERVALS = 10;

	/** Limits the traffic while a node checks a large cluster for the first time. */
	private static final int NEW_CHECKS_PER_TICK = 4;

	private final NodeContext node;

	private final MembershipTable table;

	private final Tunnels tunnels;

	private final Outbox outbox;

	private final Timer timer;

	private final long intervalNanos;

	private final int sequence;

	private final Map<Long, Path> paths = new TreeMap<>();

	private List<Member> reported = List.of();

	public PathChecks(NodeContext node, MembershipTable table, Tunnels tunnels, Outbox outbox, int sequence) {
		this.node = node;
		this.table = table;
		this.tunnels = tunnels;
		this.outbox = outbox;
		this.sequence = sequence;
		this.timer = node.timer(Timer.Kind.PATHS, this::onTimer);
		this.intervalNanos = node.config().get(Settings.PROBE_INTERVAL).toNanos();
	}

	/** Checks a member that has just been heard over TCP where UDP was expected. */
	public void checkSoon(long nowNanos, long member) {
		int slot = this.table.slotOf(member);
		if (slot == MembershipTable.NO_SLOT || slot == MembershipTable.SELF || this.tunnels.isForAll()) {
			return;
		}
		Path path = this.paths.computeIfAbsent(member, (id) -> new Path(nowNanos));
		if (path.misses == 0 && !this.tunnels.isOpen(member)) {
			path.dueNanos = nowNanos;
		}
		this.timer.armBy(nowNanos + this.intervalNanos / ECHOES);
	}

	/** Returns how long a node may need after its join to open its tunnels. */
	public long discoveryNanos() {
		return 3 * this.intervalNanos;
	}

	/** Answers an echo on the transport on which it has arrived. */
	public void answer(Address from, boolean isFrame, long sender, int asked) {
		sendEchoReply(from, sender, isFrame ? Via.TCP : Via.UDP, asked);
	}

	/** Handles the answer to an echo, and returns whether it belongs to a check. */
	public boolean onAnswer(long nowNanos, boolean isFrame, long sender, int answered) {
		Path path = this.paths.get(sender);
		if (path != null && answered == this.sequence) {
			path.awaitsTcp = false;
			if (!isFrame) {
				this.tunnels.close(sender);
				endCheck(nowNanos, path);
			}
		}
		return answered == this.sequence;
	}

	/**
	 * Handles a member that has not answered a probe for an interval. If its datagrams
	 * are tunneled, all of them may have gone into a connection that a middlebox has
	 * forgotten, which the transport would notice too late to prevent an accusation.
	 */
	public void onUnanswered(int slot) {
		if (this.tunnels.isOpen(this.table.id(slot))) {
			this.node.effects().disconnect(this.table.member(slot).address());
		}
	}

	private void onTimer(long nowNanos) {
		this.paths.keySet().removeIf(this::closeIfGone);
		if (!this.reported.isEmpty()) {
			addUnchecked(nowNanos);
		}
		boolean isChecking = false;
		for (Map.Entry<Long, Path> entry : this.paths.entrySet()) {
			int slot = this.table.slotOf(entry.getKey());
			Path path = entry.getValue();
			if (!this.table.isLive(slot)) {
				endCheck(nowNanos, path);
			}
			else if (path.dueNanos - nowNanos <= 0) {
				advance(nowNanos, slot, path);
			}
			isChecking |= path.misses > 0;
		}
		List<Member> live = this.tunnels.liveMembers();
		if (!live.equals(this.reported)) {
			this.reported = live;
			this.node.report(new Finding.TcpOnly(live));
		}
		if (isChecking || !live.isEmpty()) {
			this.timer.arm(nowNanos + this.intervalNanos / ECHOES);
		}
		else {
			this.paths.keySet().removeIf((member) -> !this.tunnels.isOpen(member));
		}
	}

	/** The tunnel to a failed member stays, because it carries the attempts to heal. */
	private boolean closeIfGone(long member) {
		int slot = this.table.slotOf(member);
		boolean isGone = slot == MembershipTable.NO_SLOT || this.table.state(slot) == MemberState.LEFT;
		if (isGone) {
			this.tunnels.close(member);
		}
		return isGone;
	}

	private void addUnchecked(long nowNanos) {
		int added = 0;
		for (int slot = 1; slot < this.table.slots() && added < NEW_CHECKS_PER_TICK; slot++) {
			if (this.table.isLive(slot) && !this.paths.containsKey(this.table.id(slot))) {
				this.paths.put(this.table.id(slot), new Path(nowNanos));
				added++;
			}
		}
	}

	private void advance(long nowNanos, int slot, Path path) {
		long member = this.table.id(slot);
		Address address = this.table.member(slot).address();
		if (this.tunnels.isOpen(member)) {
			sendEcho(address, member, Via.UDP);
			endCheck(nowNanos, path);
		}
		else if (path.awaitsTcp) {
			if (nowNanos - path.dueNanos >= this.intervalNanos / 2) {
				endCheck(nowNanos, path);
			}
		}
		else if (path.misses == ECHOES) {
			this.tunnels.open(member);
			// Any tunneled packet makes the member check its own direction.
			this.outbox.begin(member);
			this.outbox.send(address, TrafficClass.PROBE);
			endCheck(nowNanos, path);
		}
		else {
			// Most checks end with the first echo, and then need no connection.
			path.awaitsTcp = path.misses++ > 0;
			path.dueNanos = nowNanos;
			sendEcho(address, member, Via.UDP);
			if (path.awaitsTcp) {
				sendEcho(address, member, Via.TCP);
			}
		}
	}

	/** Ends a check. In a large cluster, two regular checks per interval remain. */
	private void endCheck(long nowNanos, Path path) {
		path.misses = 0;
		path.awaitsTcp = false;
		path.dueNanos = nowNanos + Math.max(RECHECK_INTERVALS, this.table.liveCount() / 2) * this.intervalNanos;
	}

	private void sendEcho(Address to, long member, Via via) {
		send(to, member, via, PacketEncoder::echo, this.sequence);
	}

	void sendEchoReply(Address to, long member, Via via, int asked) {
		send(to, member, via, PacketEncoder::echoReply, asked);
	}

	/** Sends an echo or its reply, which is never tunneled. */
	private void send(Address to, long member, Via via, ObjIntConsumer<PacketEncoder> message, int number) {
		if (via == Via.TCP) {
			message.accept(this.outbox.beginFrame(member), number);
			this.outbox.sendFrame(to, TrafficClass.PROBE);
		}
		else if (!this.tunnels.isForAll()) {
			message.accept(this.outbox.begin(member), number);
			this.outbox.sendByUdp(to, TrafficClass.PROBE);
		}
	}

	/** The transport of an echo. */
	enum Via {

		UDP, TCP

	}

	/** The check of one member. */
	private static final class Path {

		/** The echoes that the running check has sent by UDP, 0 if none is running. */
		private int misses;

		private boolean awaitsTcp;

		private long dueNanos;

		private Path(long dueNanos) {
			this.dueNanos = dueNanos;
		}

	}

}
