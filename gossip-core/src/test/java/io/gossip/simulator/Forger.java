package io.gossip.simulator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.config.Settings;
import io.gossip.internal.feature.topics.NodeTopics;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.WireWriter;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.jspecify.annotations.Nullable;

/** Sends packets in the name of a member to all other nodes. */
public final class Forger {

	/** Keeps the lies of one moment within the simulator's limit for a step. */
	private static final int MAX_RECEIVERS = 40;

	private final SimulatedCluster world;

	private final Node attacker;

	private final Node victim;

	private final Member member;

	private final PacketEncoder packet;

	public Forger(SimulatedCluster world, Node attacker, Node victim) {
		this.world = world;
		this.attacker = attacker;
		this.victim = victim;
		this.member = victim.engine().self();
		this.packet = new PacketEncoder(new PacketScratch(2048),
				PacketHeader.clusterIdOf(world.config().get(Settings.CLUSTER)));
	}

	/** Claims versions in a frame that comes from the address which the record names. */
	void record(MemberState state, int incarnation, int contentVersion) {
		Address source = Address.ofIpv4(10 << 24 | 201 << 16 | 1, 40_000);
		Member forged = new MemberRecord(this.member.id(), this.member.startId(), this.member.name(), source,
				this.member.zone(), this.member.metadata(), contentVersion, 1, 1);
		toEach((encoder) -> encoder.record(forged, state, incarnation, 0, 0), (receiver) -> {
			byte[] bytes = Arrays.copyOf(this.packet.buffer(), this.packet.length());
			receiver.tell((engine, nowNanos) -> engine.onFrame(nowNanos, source, bytes, 0, bytes.length));
		});
	}

	/** Claims that the victim speaks another protocol version. */
	void maxProtocol(int version) {
		Member forged = new MemberRecord(this.member.id(), this.member.startId(), this.member.name(),
				this.member.address(), this.member.zone(), this.member.metadata(), this.member.contentVersion() + 5, 1,
				version);
		datagram((encoder) -> encoder.record(forged, MemberState.ALIVE, this.victim.engine().incarnation(), 0, 0));
	}

	/** Sets a value, or removes it if the text is null. */
	void value(String key, @Nullable String text, long timestamp) {
		datagram((encoder) -> {
			WireWriter writer = encoder.beginOther(MessageType.VALUES);
			writer.writeLong(this.member.id().value()).writeVarint(0).writeLong(timestamp);
			writer.writeByte((text != null) ? 1 : 0)
				.writeByte(key.length())
				.writeBytes(key.getBytes(StandardCharsets.UTF_8));
			// The writer has no name.
			writer.writeByte(0);
			writer.writeBytes(Objects.requireNonNullElse(text, "").getBytes(StandardCharsets.UTF_8));
			encoder.endOther();
		});
	}

	/** Sends the body of a message with any code, in a datagram or a frame. */
	void other(int code, byte[] body, boolean isFrame) {
		Consumer<PacketEncoder> content = (encoder) -> {
			encoder.beginOther(code).writeBytes(body);
			encoder.endOther();
		};
		if (isFrame) {
			frame(content);
		}
		else {
			datagram(content);
		}
	}

	void broadcast(int sequence, String topic, byte[] payload) {
		datagram((encoder) -> encoder.broadcast(this.member.id().value(), this.member.startId(), sequence, 0,
				MessageBody.encode(topic, payload)));
	}

	/**
	 * Sends a message of a topic: 0 is a published one, 1 a reminder and 2 a direct one.
	 */
	void envelope(String topic, int kind, long number, long sentNanos) {
		frame(MessageBody.encode(topic,
				ByteBuffer.allocate(22)
					.put((byte) kind)
					.putInt(this.member.startId())
					.putLong(number)
					.putLong(sentNanos)
					.put((byte) '!')
					.array()));
	}

	/** Tells the subscribers of a topic to continue at a number. */
	void replay(String topic, long from) {
		byte[] name = topic.getBytes(StandardCharsets.UTF_8);
		frame(MessageBody.encodeReserved(NodeTopics.CONTROL,
				ByteBuffer.allocate(24 + name.length)
					.put((byte) 3)
					.putShort((short) name.length)
					.put(name)
					.putInt(this.member.startId())
					.putLong(from)
					.putLong(from)
					.array()));
	}

	private void datagram(Consumer<PacketEncoder> content) {
		toEach(content, (receiver) -> this.world.world()
			.sendDatagram(this.attacker, receiver.address(), this.packet.buffer(), 0, this.packet.length()));
	}

	/** Sends a direct message. */
	public void frame(byte[] body) {
		frame((encoder) -> encoder.direct(body));
	}

	private void frame(Consumer<PacketEncoder> content) {
		toEach(content, (receiver) -> this.world.world()
			.sendFrame(this.attacker, receiver.address(), this.packet.buffer(), 0, this.packet.length()));
	}

	private void toEach(Consumer<PacketEncoder> content, Consumer<Node> send) {
		for (Node receiver : this.world.nodes().stream().limit(MAX_RECEIVERS).toList()) {
			if (receiver != this.victim && receiver != this.attacker) {
				this.packet.start(1400, receiver.id().value(), this.member.id().value(), this.member.startId(),
						this.victim.engine().incarnation());
				content.accept(this.packet);
				send.accept(receiver);
			}
		}
	}

}
