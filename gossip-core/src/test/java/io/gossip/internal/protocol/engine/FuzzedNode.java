package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketDecoder;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.VersionNotice;
import org.jspecify.annotations.Nullable;

/**
 * An engine with small limits that gets hostile inputs. After each input it must have
 * sent only valid packets and not too many, keep its limits, hold itself alive, and not
 * ask for timers in an endless loop.
 */
final class FuzzedNode implements Effects {

	static final String CLUSTER = "fuzz";

	static final Address ADDRESS = Address.ofIpv4(0x0A000001, 7946);

	private static final int MAX_PACKETS_PER_STEP = 256;

	/**
	 * The maximum number of events in a step. A frame of 64 KiB cannot cause more, with
	 * at most two events for each record.
	 */
	private static final int MAX_EVENTS_PER_STEP = 4096;

	/**
	 * The maximum number of timer steps at one point in time. More of them mean an
	 * endless loop.
	 */
	private static final int MAX_STEPS_AT_ONCE = 256;

	private static final int SENT_REMEMBERED = 32;

	private final GossipConfig config;

	private final GossipConfig limits;

	private final PacketDecoder decoder = new PacketDecoder();

	private final Packet[] sent = new Packet[SENT_REMEMBERED];

	private int sentCount;

	private int packets;

	private int events;

	private int incarnation;

	/**
	 * The current time. It does not start at zero, to notice times that were never set.
	 */
	long now = Duration.ofSeconds(77).toNanos();

	final GossipEngine engine;

	FuzzedNode() {
		this.config = GossipConfig.builder()
			.set(Settings.CLUSTER, CLUSTER)
			.set(Settings.NODE_NAME, "node")
			.set(Settings.ZONE, "a")
			.set(AdvancedSettings.MAX_MEMBERS, 24)
			.set(AdvancedSettings.MAX_RUMORS, 16)
			.set(AdvancedSettings.MAX_TOMBSTONES, 6)
			.set(AdvancedSettings.MAX_SUSPICIONS, 8)
			.set(AdvancedSettings.MAX_QUEUED_BROADCASTS, 8)
			.set(AdvancedSettings.RETENTION, Duration.ofHours(1))
			.set(Settings.ZONE_UNREACHABLE_TIMEOUT, Duration.ofSeconds(20))
			.build();
		this.limits = this.config;
		this.engine = new GossipEngine(new EngineSetup(this.config, NodeId.ofName(CLUSTER, "node"), 12345, "node",
				ADDRESS, new SplittableRandom(1), new MemberInterner(64), this, new Counters(),
				new PacketScratch(65536)));
	}

	/** Returns a packet that the engine has recently sent, or null if there is none. */
	@Nullable Packet sent(int choice) {
		return (this.sentCount == 0) ? null : this.sent[choice % Math.min(this.sentCount, SENT_REMEMBERED)];
	}

	/** Gives the engine an input and checks the result. */
	void step(Runnable input) {
		this.packets = 0;
		this.events = 0;
		input.run();
		require(this.packets <= MAX_PACKETS_PER_STEP, "packets in a step", this.packets);
		require(this.events <= MAX_EVENTS_PER_STEP, "events in a step", this.events);
		require(this.engine.rumorsQueued() <= this.limits.get(AdvancedSettings.MAX_RUMORS), "rumors",
				this.engine.rumorsQueued());
		require(this.engine.messagesQueued() <= this.limits.get(AdvancedSettings.MAX_QUEUED_BROADCASTS), "messages",
				this.engine.messagesQueued());
		require(this.engine.suspicionsRunning() <= this.limits.get(AdvancedSettings.MAX_SUSPICIONS), "suspicions",
				this.engine.suspicionsRunning());
		int dead = this.engine.count(MemberState.FAILED) + this.engine.count(MemberState.LEFT);
		int in = this.engine.count(MemberState.ALIVE) + this.engine.count(MemberState.SUSPECT);
		int self = isGone() ? 1 : 0;
		require(dead - self <= this.limits.get(AdvancedSettings.MAX_TOMBSTONES), "tombstones", dead - self);
		require(in + dead <= this.limits.get(AdvancedSettings.MAX_MEMBERS), "members", in + dead);
		require(this.engine.view().size() == in, "members in the view", this.engine.view().size());
		require(this.engine.incarnation() >= this.incarnation, "incarnation", this.engine.incarnation());
		this.incarnation = this.engine.incarnation();
		requireSelf();
	}

	private void requireSelf() {
		if (this.engine.phase() == NodePhase.STOPPED) {
			return;
		}
		MemberStatus self = this.engine.view().find(this.engine.self().id()).orElseThrow();
		require(self.state() == (isGone() ? MemberState.LEFT : MemberState.ALIVE), "own state", self.state().ordinal());
	}

	private boolean isGone() {
		return this.engine.phase() == NodePhase.LEAVING || this.engine.phase() == NodePhase.LEFT;
	}

	private static void require(boolean holds, String what, int value) {
		if (!holds) {
			throw new AssertionError(what + ": " + value);
		}
	}

	/** Runs all timers of the engine that are due now. */
	void settle() {
		int steps = 0;
		while (this.engine.nextDeadline() != GossipEngine.NO_DEADLINE && this.engine.nextDeadline() - this.now <= 0) {
			require(++steps <= MAX_STEPS_AT_ONCE, "steps at one time", steps);
			step(() -> this.engine.onTimer(this.now));
		}
	}

	/** Lets time pass and runs each timer of the engine when it is due. */
	void pass(long nanos) {
		long end = this.now + nanos;
		settle();
		while (this.engine.nextDeadline() != GossipEngine.NO_DEADLINE && this.engine.nextDeadline() - end <= 0) {
			this.now = this.engine.nextDeadline();
			settle();
		}
		this.now = end;
	}

	@Override
	public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		require(length <= this.config.get(AdvancedSettings.MAX_DATAGRAM_SIZE), "bytes of a datagram", length);
		sent(to, false, Arrays.copyOfRange(buffer, offset, offset + length));
	}

	@Override
	public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		require(length <= this.config.get(AdvancedSettings.MAX_FRAME_SIZE), "bytes of a frame", length);
		sent(to, true, Arrays.copyOfRange(buffer, offset, offset + length));
	}

	private void sent(Address to, boolean isFrame, byte[] bytes) {
		this.packets++;
		if (VersionNotice.fits(bytes.length) && VersionNotice.read(bytes, 0) != null) {
			return;
		}
		DropReason reason = this.decoder.open(bytes, 0, bytes.length);
		reason = (reason == null) ? this.decoder.validate() : reason;
		if (reason != null) {
			throw new AssertionError("the engine sent an invalid packet: " + reason);
		}
		this.decoder.release();
		this.sent[this.sentCount++ % SENT_REMEMBERED] = new Packet(to, isFrame, bytes);
	}

	@Override
	public void emit(ClusterEvent event) {
		this.events++;
	}

	/** A packet that the engine has sent. */
	@SuppressWarnings("ArrayRecordComponent")
	record Packet(Address to, boolean isFrame, byte[] bytes) {
	}

}
