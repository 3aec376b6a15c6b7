package io.gossip.internal.protocol.engine;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.gauges.GaugeScale;
import io.gossip.internal.protocol.gauges.SharedReadings;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.WireWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a node does with cluster values and readings that no honest node sends. */
class SharedStateTests {

	private static final int VALUE = 26;

	private static final int VALUES = 27;

	private static final int READINGS = 28;

	private static final int QUESTION = 1;

	private final EngineHarness harness = new EngineHarness(27);

	private final TestPeer peer = this.harness.peer("peer");

	private final Node node = this.harness.node("node");

	SharedStateTests() {
		this.node.join();
		this.peer.introduce(this.node);
	}

	private void tellValue(String key, String value) {
		byte[] name = key.getBytes(StandardCharsets.UTF_8);
		this.peer.tellByConnection(this.node, (packet) -> {
			packet.beginOther(VALUE)
				.writeLong(7)
				.writeVarint(0)
				.writeLong(1)
				.writeByte(1)
				.writeByte(name.length)
				.writeBytes(name)
				.writeByte(0)
				.writeBytes(value.getBytes(StandardCharsets.UTF_8));
			packet.endOther();
		});
	}

	private static void question(PacketEncoder packet) {
		packet.beginOther(VALUES).writeByte(QUESTION).writeInt(4711);
		packet.endOther();
	}

	@Test
	void aNodeKeepsAtMost256KilobytesOfValues() {
		for (int i = 0; i < 1000; i++) {
			tellValue("key-" + i, "v".repeat(400));
		}
		// Each value takes 400 bytes, up to 7 for its key and 34 more.
		assertThat(this.node.drops(DropReason.VALUES_LIMIT)).isBetween(1000 - 600, 1000 - 590);
		assertThat(this.node.engine.values().get("key-0")).isEqualTo("v".repeat(400));
		assertThat(this.node.engine.values().get("key-999")).isNull();
	}

	@Test
	void allValuesAreSentOnlyToMembersThatAskOverAConnection() {
		tellValue("key", "value");
		this.harness.run(EngineHarness.SECOND);
		this.peer.hear();
		this.peer.tell(this.node, SharedStateTests::question);
		assertThat(this.node.drops(DropReason.IMPLAUSIBLE)).isOne();
		TestPeer stranger = this.harness.peer("stranger");
		stranger.tellByConnection(this.node, SharedStateTests::question);
		assertThat(frames()).noneMatch((packet) -> text(packet).contains("key\0value"));
		this.peer.tellByConnection(this.node, SharedStateTests::question);
		assertThat(frames()).filteredOn((packet) -> text(packet).contains("key\0value")).hasSize(1);
	}

	@Test
	void theBytesOfAnswersAreLimited() {
		for (int i = 0; i < 100; i++) {
			tellValue("key-" + i, "v".repeat(400));
		}
		for (int i = 0; i < 20; i++) {
			this.peer.tellByConnection(this.node, SharedStateTests::question);
		}
		// An answer has 43 KB.
		assertThat(this.node.drops(DropReason.RATE_LIMIT)).isEqualTo(20 - 7);
	}

	private List<EngineHarness.Packet> frames() {
		return this.node.sent().stream().filter(EngineHarness.Packet::isFrame).toList();
	}

	private static String text(EngineHarness.Packet packet) {
		return new String(packet.bytes(), StandardCharsets.ISO_8859_1);
	}

	private void tellReadings(double value, long[] members, int[] agesMillis) {
		this.peer.tell(this.node, (packet) -> {
			WireWriter writer = packet.beginOther(READINGS).writeByte(1).writeByte(members.length);
			writer.writeInt(SharedReadings.gauge(null, "queue"));
			for (int i = 0; i < members.length; i++) {
				writer.writeLong(members[i]).writeShort(agesMillis[i]).writeShort(GaugeScale.encode(value));
			}
			packet.endOther();
		});
	}

	@Test
	void aMessageThatNamesAMemberTwiceHarmsNobody() {
		TestPeer other = this.harness.peer("other");
		other.introduce(this.node);
		long id = this.peer.id.value();
		tellReadings(40, new long[] { other.id.value() }, new int[] { 3000 });
		tellReadings(50, new long[] { id, id }, new int[] { 1500, 0 });
		tellReadings(60, new long[] { other.id.value() }, new int[] { 0 });
		assertThat(this.node.engine.readings()
			.readings(this.harness.now, null, "queue", SharedReadings.RETENTION_NANOS)
			.all()).hasSize(2);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 33, 2 })
	void readingsOfAWrongLengthAreMalformed(int gauges) {
		this.peer.tell(this.node, (packet) -> {
			packet.beginOther(READINGS).writeByte(gauges).writeByte(1).writeInt(1).writeInt(2).writeLong(7);
			packet.endOther();
		});
		assertThat(this.node.drops(DropReason.MALFORMED)).isOne();
	}

}
