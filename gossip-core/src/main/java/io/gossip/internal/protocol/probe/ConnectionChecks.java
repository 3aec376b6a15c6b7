package io.gossip.internal.protocol.probe;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.wire.PacketEncoder;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members that are alive, although TCP to them does not work. After a
 * connection to a member has failed, this node sends it echoes until it gets an answer.
 * After a stall, a large echo must pass too, since a path with the wrong MTU drops only
 * large segments.
 */
public final class ConnectionChecks {

	private static final long TICK_NANOS = Duration.ofSeconds(2).toNanos();

	/** A member is reported if its check has not passed within this time. */
	private static final long TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();

	/** More than a segment even where the local link has jumbo frames. */
	private static final int PADDING_BYTES = 10_000;

	private static final int MAX_CHECKS = 16;

	private final NodeContext node;

	private final MembershipTable table;

	private final UnreachableZones zones;

	private final Outbox outbox;

	private final FailureDetector detector;

	private final ProbeActions actions;

	private final Timer timer;

	/** The number of the small echo. The large one has the next. */
	private final int sequence;

	private final Map<Long, Check> checks = new TreeMap<>();

	private List<Member> reported = List.of();

	public ConnectionChecks(NodeContext node, MembershipState membership, Outbox outbox, FailureDetector detector,
			ProbeActions actions, int sequence) {
		this.node = node;
		this.table = membership.table();
		this.zones = membership.zones();
		this.outbox = outbox;
		this.detector = detector;
		this.actions = actions;
		this.sequence = sequence;
		this.timer = node.timer(Timer.Kind.CONNECTIONS, this::onTimer);
	}

	/** Begins a check if the address of a failed connection is that of a member. */
	public void onFailure(long nowNanos, Address to, UnreachableReason why) {
		if (why == UnreachableReason.OVERLOAD || why == UnreachableReason.REPLACED
				|| this.node.phase() != NodePhase.JOINED || this.checks.size() == MAX_CHECKS) {
			return;
		}
		int slot = this.table.findAt(to, (each) -> each != MembershipTable.SELF && this.table.isLive(each));
		if (slot != MembershipTable.NO_SLOT) {
			// One close is normal for an idle connection, unlike a second soon after it.
			boolean isFault = why != UnreachableReason.CLOSED || this.checks.containsKey(this.table.id(slot));
			Check check = this.checks.computeIfAbsent(this.table.id(slot),
					(id) -> new Check(this.table.member(slot), nowNanos));
			check.isActive |= isFault;
			check.hasStalled |= why == UnreachableReason.BROKEN;
			this.timer.armBy(nowNanos + TICK_NANOS);
		}
	}

	/** Handles a frame, which may show that this node can connect to a member. */
	public void onFrame(Address from, long sender) {
		Check check = this.checks.isEmpty() ? null : this.checks.get(sender);
		if (check != null && check.member.address().equals(from)) {
			check.awaitsLarge = true;
			if (!check.hasStalled) {
				this.checks.remove(sender);
			}
		}
		else if (check != null) {
			check.inbound = from;
		}
	}

	/** Notes that a member has answered the ping of a helper. */
	public void onRelayedAck(long nowNanos, long member) {
		Check check = this.checks.get(member);
		if (check != null) {
			check.relayedNanos = nowNanos;
		}
	}

	/** Handles the answer to an echo, and returns whether it belongs to a check. */
	public boolean onAnswer(long sender, int answered) {
		if (answered == this.sequence + 1) {
			this.checks.remove(sender);
		}
		return answered == this.sequence || answered == this.sequence + 1;
	}

	/** Returns the members that are currently reported. */
	public List<NodeId> failing() {
		return this.reported.stream().map(Member::id).toList();
	}

	private void onTimer(long nowNanos) {
		this.checks.values().removeIf((check) -> isOver(nowNanos, check));
		for (Check check : this.checks.values()) {
			if (check.isActive) {
				judge(nowNanos, check);
				this.outbox.beginFrame(check.member.id().value()).echo(this.sequence);
				this.outbox.sendFrame(check.member.address(), TrafficClass.PROBE);
			}
			if (check.isFailing) {
				tell(check);
			}
		}
		// Many connections stall together in a partition, so the large echoes take turns.
		this.checks.values()
			.stream()
			.filter((check) -> check.awaitsLarge)
			.min(Comparator.comparingInt((check) -> check.largeEchoes))
			.ifPresent(this::sendLargeEcho);
		List<Member> failing = this.checks.values()
			.stream()
			.filter((check) -> check.isFailing)
			.map((check) -> check.member)
			.toList();
		if (!failing.equals(this.reported)) {
			this.reported = failing;
			this.node.report(new Finding.TcpFails(failing));
		}
		if (!this.checks.isEmpty()) {
			this.timer.arm(nowNanos + TICK_NANOS);
		}
	}

	/**
	 * Lets the member check its address. Its own connections may all work, so it would
	 * not notice a firewall in front of its port. Where datagrams travel over TCP, as
	 * with certificates, those connections are also the only way to reach it.
	 */
	private void tell(Check check) {
		this.outbox.begin(check.member.id().value()).cannotConnect();
		if (check.inbound != null) {
			this.outbox.sendFrame(check.inbound, TrafficClass.PROBE);
			check.inbound = null;
		}
		else {
			this.outbox.send(check.member.address(), TrafficClass.PROBE);
		}
	}

	private void sendLargeEcho(Check check) {
		check.awaitsLarge = false;
		check.largeEchoes++;
		PacketEncoder packet = this.outbox.beginFrame(check.member.id().value());
		packet.keepalive(PADDING_BYTES);
		packet.echo(this.sequence + 1);
		this.outbox.sendFrame(check.member.address(), TrafficClass.PROBE);
		// If the echo gets stuck, it must not hold up smaller messages.
		this.node.effects().disconnect(check.member.address());
	}

	private boolean isOver(long nowNanos, Check check) {
		int slot = this.table.slotOf(check.member.id().value());
		if (slot == MembershipTable.NO_SLOT || !this.table.isLive(slot)
				|| this.table.startId(slot) != check.member.startId()
				|| !this.table.member(slot).address().equals(check.member.address())) {
			return true;
		}
		return !check.isFailing && (this.table.state(slot) != MemberState.ALIVE || !this.zones.isReachable(slot)
				|| (!check.isActive && nowNanos - check.sinceNanos > TIMEOUT_NANOS / 2));
	}

	/**
	 * Blames TCP only if the member has shown that it runs, well after the check began.
	 * It could otherwise be paused, or this node could be cut off from everybody.
	 */
	private void judge(long nowNanos, Check check) {
		if (this.node.lifecycle().hasStalledSince(check.sinceNanos) || (check.awaitsLarge && check.largeEchoes == 0)) {
			// The member has had no chance to pass yet.
			check.sinceNanos = nowNanos;
		}
		long halfwayNanos = check.sinceNanos + TIMEOUT_NANOS / 2;
		if (check.isFailing || nowNanos - halfwayNanos < 0) {
			return;
		}
		int slot = this.table.slotOf(check.member.id().value());
		if (check.relayedNanos - halfwayNanos > 0 || this.actions.hasHeardSince(nowNanos, slot, halfwayNanos)) {
			// It has had the last tick to answer an echo.
			check.isFailing = check.isAlive && nowNanos - check.sinceNanos >= TIMEOUT_NANOS;
			check.isAlive = true;
		}
		else {
			check.isAlive = false;
			this.detector.probe(nowNanos, slot);
		}
	}

	/** The check of one member. */
	private static final class Check {

		private final Member member;

		private long sinceNanos;

		private long relayedNanos;

		/** A connection from the member that it has used since it was last told. */
		private @Nullable Address inbound;

		/** Whether there is enough reason to send echoes. */
		private boolean isActive;

		private boolean hasStalled;

		/** Whether a small frame has passed since the last large echo. */
		private boolean awaitsLarge;

		private int largeEchoes;

		/** Whether the member was known to run at the last tick. */
		private boolean isAlive;

		private boolean isFailing;

		private Check(Member member, long sinceNanos) {
			this.member = member;
			this.sinceNanos = sinceNanos;
			this.relayedNanos = sinceNanos;
		}

	}

}
