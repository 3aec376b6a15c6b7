package io.gossip.internal.protocol.claim;

import java.time.Duration;

import io.gossip.Address;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.send.Outbox;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether another process with this node's identity is running. It may have the
 * same configured name, or be an earlier start of this node. This class pings the address
 * of the other process for one probe interval. An answer means a conflict. If there is no
 * answer, or the host refuses the connection, this node takes over the identity: it
 * raises its versions above those of the other process.
 */
public final class DuplicateNode {

	private static final int MAX_PINGS = 3;

	private static final int MAX_HEARD_INTERVALS = 30;

	/** The minimum time between two reports of the same conflict. */
	private static final long TELL_AGAIN_NANOS = Duration.ofMinutes(1).toNanos();

	private final NodeContext node;

	private final SelfRecord self;

	private final Outbox outbox;

	private final Timer timer;

	private @Nullable Address address;

	private int sequence;

	private int pings;

	private int incarnation;

	private int contentVersion;

	/** The instance (start of a process) that is being checked, or was checked last. */
	private int startId;

	/**
	 * The instance (start of a process) that last sent a packet with this node's
	 * identity.
	 */
	private int heardInstance;

	private long heardNanos;

	private boolean isHeard;

	/**
	 * The last address at which another process with this node's identity was running, or
	 * null if there was none.
	 */
	private @Nullable Address conflict;

	private long toldNanos;

	public DuplicateNode(NodeContext node, SelfRecord self, Outbox outbox) {
		this.node = node;
		this.self = self;
		this.outbox = outbox;
		this.timer = node.timer(Timer.Kind.DUPLICATE, this::onTimer);
	}

	/**
	 * Starts to check whether another process with this node's identity is running,
	 * unless a check is running already.
	 * @param at the address of the other process
	 */
	void check(long nowNanos, Address at, int claimedInstance, int claimedIncarnation, int claimedContentVersion) {
		this.incarnation = Math.max(claimedIncarnation, this.incarnation);
		this.contentVersion = Math.max(claimedContentVersion, this.contentVersion);
		if (this.address == null) {
			this.address = at;
			this.startId = claimedInstance;

			this.sequence = this.node.random().nextInt();
			this.pings = 0;
			ping(nowNanos);
		}
	}

	public boolean isChecking() {
		return this.address != null;
	}

	/** Returns whether an ACK answers a ping of the running check. */
	public boolean isAnswer(int answeredSequence) {
		return this.address != null && answeredSequence == this.sequence;
	}

	private void end() {
		this.address = null;
		this.timer.disarm();
	}

	private void onTimer(long nowNanos) {
		if (this.pings < MAX_PINGS) {
			ping(nowNanos);
		}
		else {
			takeOver(nowNanos);
		}
	}

	/**
	 * Handles a connection that a host has refused. If this node was checking another
	 * process at that address, that process is not running. This node then takes over the
	 * identity.
	 */
	public void onRefused(long nowNanos, Address at) {
		if (this.address != null && this.address.equals(at)) {
			takeOver(nowNanos);
		}
	}

	private void takeOver(long nowNanos) {
		end();

		this.self.takeOver(nowNanos, this.startId, this.incarnation, this.contentVersion);
	}

	/**
	 * Records a packet from another process with this node's identity. One packet does
	 * not prove a conflict. The other process may have just ended, or it may be a joiner
	 * that gives up as soon as it hears of this node.
	 * @return whether the same process also sent a packet 1 to 30 probe intervals ago
	 */
	public boolean isHeardAgain(long nowNanos, int claimedInstance) {
		long intervalNanos = this.node.config().get(Settings.PROBE_INTERVAL).toNanos();
		long agoNanos = nowNanos - this.heardNanos;
		boolean isSame = this.isHeard && claimedInstance == this.heardInstance
				&& agoNanos < MAX_HEARD_INTERVALS * intervalNanos;
		if (isSame && agoNanos < intervalNanos) {
			return false;
		}
		this.isHeard = true;
		this.heardInstance = claimedInstance;
		this.heardNanos = nowNanos;
		return isSame;
	}

	/**
	 * Handles the answer of the process that is being checked. If both are members
	 * already, the one with the higher incarnation or instance replaces the other, so
	 * that all views agree while the conflict lasts.
	 */
	public void onAnswer(long nowNanos, Address at) {
		int order = Integer.compare(this.self.incarnation(), this.incarnation);
		if (this.node.phase() == NodePhase.JOINED
				&& (order > 0 || (order == 0 && this.node.selfInstance() > this.startId))) {
			takeOver(nowNanos);
		}
		onAlive(nowNanos, at);
	}

	/**
	 * Handles the proof that another process with this node's identity is running. If
	 * this node is still joining, it stops for good. If it is a member, it reports the
	 * conflict.
	 * @param at the address of the other process
	 */
	public void onAlive(long nowNanos, Address at) {
		end();
		boolean isReported = this.conflict != null && this.conflict.equals(at)
				&& nowNanos - this.toldNanos < TELL_AGAIN_NANOS;
		this.conflict = at;
		if (!isReported) {
			this.toldNanos = nowNanos;
		}
		if (this.node.phase() == NodePhase.JOINING) {
			this.node.lifecycle().refused();
		}
		else if (!isReported) {
			this.node.effects().emit(new NodeEvent.NameConflict(at));
		}
		this.node.count(Counter.IDENTITY_CONFLICTS);
		this.node.report(new Finding.NameTaken(at));
	}

	/**
	 * Pings the other process over a connection, if a check is running. That passes where
	 * UDP does not, and if the process has ended but its host is up, it is refused at
	 * once.
	 */
	public void pingOverConnection() {
		if (this.address != null) {
			this.outbox.beginFrame(this.node.selfId()).ping(this.sequence);
			this.outbox.sendFrame(this.address, TrafficClass.BULK);
		}
	}

	private void ping(long nowNanos) {
		Address to = this.address;
		if (to != null) {
			if (this.pings == 0) {
				pingOverConnection();
			}
			this.pings++;
			this.outbox.begin(this.node.selfId(), this.startId).ping(this.sequence);
			this.outbox.send(to, TrafficClass.BULK);
			this.timer.arm(nowNanos + this.node.config().get(Settings.PROBE_INTERVAL).toNanos() / MAX_PINGS);
		}
	}

}
