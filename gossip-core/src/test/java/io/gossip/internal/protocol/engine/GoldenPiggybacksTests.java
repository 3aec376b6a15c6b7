package io.gossip.internal.protocol.engine;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.gossip.internal.protocol.gauges.SharedReadings;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.testing.Golden;
import org.junit.jupiter.api.Test;

/** The bytes of cluster values and gauge readings, as a running engine sends them. */
class GoldenPiggybacksTests {

	private final EngineHarness harness = new EngineHarness(1);

	private final Node node = this.harness.node("node", RepairTests::noProbes);

	private final TestPeer peer = this.harness.peer("peer");

	@Test
	void valuesAndReadingsKeepTheirBytes() {
		Instant time = Instant.parse("2026-01-02T03:04:05.000006Z");
		this.node.join();
		this.peer.introduce(this.node);
		this.node.engine.putValue(this.harness.now, time, "flow", "new");
		this.node.engine.putValue(this.harness.now, time, "gone", "soon");
		this.node.engine.putValue(this.harness.now, time.plusSeconds(1), "gone", null);
		this.harness.run(10 * EngineHarness.SECOND);
		this.node.engine.readings()
			.read(this.harness.now, new int[] { SharedReadings.gauge("Orders", "queue") }, new double[] { -12.5 });
		this.harness.run(EngineHarness.SECOND / 4);
		this.harness.sent.clear();
		this.peer.tell(this.node, (packet) -> packet.ping(1));
		this.peer.tellByConnection(this.node, ValueSyncTests.sync(ValueSyncTests.QUESTION, 0));
		this.peer.tell(this.node, ValueSyncTests.sync(ValueSyncTests.HASH, 0));
		this.harness.run(EngineHarness.SECOND);
		this.peer.tell(this.node, ValueSyncTests.sync(ValueSyncTests.RECHECK, 0));
		List<byte[]> syncs = sent(MessageType.VALUE_SYNC);
		List<byte[]> values = sent(MessageType.VALUES);
		new Golden().add("VALUE_SYNC.hash", syncs.get(0))
			.add("VALUE_SYNC.answer", syncs.get(1))
			.add("VALUE_SYNC.recheck", syncs.get(2))
			.add("VALUE_SYNC.question", syncs.get(3))
			.add("VALUES.set", values.get(0))
			.add("VALUES.removed", values.get(1))
			.add("READINGS", sent(MessageType.READINGS).get(0))
			.add("saved-value", this.node.engine.values().export().get(0))
			.assertMatches("piggybacks-v1");
	}

	/** Returns the messages with a code, each with its code and length. */
	private List<byte[]> sent(int code) {
		List<byte[]> messages = new ArrayList<>();
		for (EngineHarness.Packet packet : this.node.sent()) {
			byte[] bytes = packet.bytes();
			// All numbers of variable length are below 128 here.
			for (int at = 31 + (bytes[1] & 1) * Long.BYTES; at < bytes.length; at += 2 + bytes[at + 1]) {
				if (bytes[at] == code) {
					messages.add(Arrays.copyOfRange(bytes, at, at + 2 + bytes[at + 1]));
				}
			}
		}
		return messages;
	}

}
