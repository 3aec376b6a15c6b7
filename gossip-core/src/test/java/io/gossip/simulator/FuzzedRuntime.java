package io.gossip.simulator;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.SharedGauge;
import io.gossip.Topic;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.feature.ownership.FuzzedReports;
import io.gossip.internal.feature.ownership.OwnershipCoordinator;
import io.gossip.internal.feature.topics.NodeTopics;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.CapturedLog;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node whose application uses topics, jobs, keys, values and gauges, as a fuzz target.
 * An input is a sequence of messages in the name of another member, each with a byte for
 * its kind and one for its length. The node must neither stop nor log an error, and no
 * counter may overflow.
 */
public final class FuzzedRuntime {

	private static final String TOPIC = "prices";

	private static final int MAX_STEPS = 40;

	/** In a message, these bytes stand for the start id of the sender. */
	private static final int SENDER_START = 0x7F7F7F7F;

	/** These stand for the start id of the receiver. */
	private static final int RECEIVER_START = 0x7E7E7E7E;

	/** These stand for the identity of the sender. */
	private static final long SENDER_ID = 0x7D7D7D7D7D7D7D7DL;

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(3)
		.startSpread(Duration.ZERO)
		.configure((node, config) -> config.set(Settings.SERVICE, (node.index() < 2) ? "orders" : "gateway"))
		.build();

	private final Node receiver = this.world.node(0);

	private final Node sender = this.world.node(1);

	private FuzzedRuntime() {
	}

	/** Runs one input. Throws if a check fails. */
	public static void fuzzerTestOneInput(byte[] input) {
		try (CapturedLog log = new CapturedLog()) {
			new FuzzedRuntime().play(ByteBuffer.wrap(input));
			assertThat(log.text()).doesNotContain("] ERROR ", "\tat ");
		}
	}

	private static Topic<byte[]> topic(Node node) {
		return node.cluster().topic(TOPIC, Codec.bytes());
	}

	private void play(ByteBuffer input) {
		this.world.world().invariants().clear();
		for (Node node : List.of(this.receiver, this.sender)) {
			topic(node).subscribe(Objects::requireNonNull);
			node.cluster().jobs().scheduleAtFixedRate("report", Duration.ofSeconds(5), Objects::requireNonNull);
			node.cluster().gauges().share(SharedGauge.of("load", () -> 1));
		}
		this.world.startAll();
		this.world.run(Duration.ofSeconds(15));
		Forger forger = new Forger(this.world, this.world.node(2), this.sender);
		use();
		for (int steps = 0; steps < MAX_STEPS && input.remaining() >= 2; steps++) {
			int kind = input.get();
			byte[] bytes = new byte[Math.min(input.get() & 0xFF, input.remaining())];
			input.get(bytes);
			act(forger, kind, withRealIds(bytes));
			this.world.run(Duration.ofMillis(5));
			assertThatNoCounterIsNegative();
		}
		use();
		this.world.run(Duration.ofSeconds(6));
		assertThatNoCounterIsNegative();
		assertThat(List.of(this.receiver, this.sender)).allMatch((node) -> node.phase() == NodePhase.JOINED);
	}

	private void assertThatNoCounterIsNegative() {
		assertThat(Counter.values()).noneMatch((counter) -> this.receiver.counters().get(counter) < 0);
		assertThat(DropReason.values()).noneMatch((reason) -> this.receiver.counters().drops(reason) < 0);
	}

	/** The saved inputs depend on the numbers of the kinds. */
	private void act(Forger forger, int kind, byte[] bytes) {
		switch (kind) {
			case 0 -> forger.frame(MessageBody.encode(TOPIC, bytes));
			case 1 -> forger.frame(MessageBody.encodeReserved(NodeTopics.CONTROL, bytes));
			case 2 -> forger.frame(MessageBody.encodeReserved(OwnershipCoordinator.TOPIC, bytes));
			case 3 -> forger.frame(FuzzedReports.message(member(this.sender), member(this.receiver), bytes));
			case 4 -> forger.frame(MessageBody.encodeReserved("view-question", Arrays.copyOf(bytes, 1028)));
			case 5 -> {
				this.receiver.gossipNode().diagnostics().compareWith(member(this.sender));
				forger.frame(MessageBody.encodeReserved("view-answer", bytes));
			}
			case 6, 7 -> forger.other(MessageType.VALUES, bytes, kind == 7);
			case 8, 9 -> forger.other(MessageType.VALUE_SYNC, bytes, kind == 9);
			case 10 -> forger.other(MessageType.READINGS, bytes, false);
			case 11 -> use();
			default -> this.world.run(Duration.ofMillis(10L * bytes.length));
		}
	}

	/** Does what an application does. Every value that has arrived must be removable. */
	private void use() {
		GossipCluster cluster = this.receiver.cluster();
		List.of(this.receiver, this.sender).forEach((node) -> topic(node).publish(new byte[1]));
		topic(this.receiver).sendAsync(member(this.sender), new byte[1]);
		cluster.values().all().keySet().forEach(cluster.values()::remove);
		cluster.ownership().owns("key");
		cluster.gauges().readings("load");
		this.receiver.gossipNode().diagnostics().jobs();
	}

	private static Member member(Node node) {
		return node.cluster().localMember();
	}

	private byte[] withRealIds(byte[] bytes) {
		ByteBuffer buffer = ByteBuffer.wrap(bytes);
		for (int at = 0; at + Integer.BYTES <= bytes.length; at++) {
			int number = buffer.getInt(at);
			if (number == SENDER_START || number == RECEIVER_START) {
				buffer.putInt(at, member((number == SENDER_START) ? this.sender : this.receiver).startId());
			}
			else if (at + Long.BYTES <= bytes.length && buffer.getLong(at) == SENDER_ID) {
				buffer.putLong(at, this.sender.id().value());
			}
		}
		return bytes;
	}

}
