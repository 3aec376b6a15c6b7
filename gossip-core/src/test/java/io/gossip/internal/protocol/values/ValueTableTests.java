package io.gossip.internal.protocol.values;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.protocol.wire.WireReader;
import io.gossip.internal.protocol.wire.WireWriter;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ValueTableTests {

	private static final long DAY = 24 * 3600 * 1_000_000_000L;

	private static final int HISTORIES = Sweep.Cases.size(10_000, 100_000);

	private static final int MAX_NODES = 4;

	private static final int MAX_STEPS = 24;

	private static final int KEYS = 2;

	/**
	 * In each history, nodes set and remove values, receive single changes of others, and
	 * restart without their memory. Then each receives the table of every other one.
	 */
	@Test
	void afterAnyHistoryNodesThatExchangeTheirTablesHoldTheSame() {
		SplittableRandom random = new SplittableRandom(27);
		int conflicts = 0;
		for (int history = 0; history < HISTORIES; history++) {
			List<ValueTable> tables = play(random);
			ValueTable first = tables.get(0);
			conflicts += tables.stream().anyMatch((table) -> table.hash() != first.hash()) ? 1 : 0;
			// The second round is for the first node, which the others have not told all.
			for (int round = 0; round < 2; round++) {
				for (ValueTable from : tables) {
					tables.forEach((to) -> from.entries().forEach((entry) -> merge(to, entry)));
				}
			}
			for (ValueTable table : tables) {
				assertThat(table.hash()).as("history %d", history).isEqualTo(first.hash());
				assertThat(List.copyOf(table.entries())).isEqualTo(List.copyOf(first.entries()));
			}
		}
		assertThat(conflicts).as("histories after which nodes disagreed").isGreaterThan(HISTORIES / 2);
	}

	@Test
	void removedValuesLeaveTheirRoomToNewOnes() {
		ValueTable table = new ValueTable();
		for (int i = 0; i < 10; i++) {
			table.put(ValueEntry.of("key-" + i, "v".repeat(100), 1, 7, "w", 0));
		}
		ValueEntry next = ValueEntry.of("next", "v".repeat(100), 1, 7, "w", 0);
		assertThat(table.hasRoomForValue(next, 1500)).isFalse();
		for (int i = 0; i < 10; i++) {
			table.put(ValueEntry.of("key-" + i, null, 2, 7, "w", 0));
		}
		assertThat(table.hasRoomForValue(next, 1500)).isTrue();
	}

	private static List<ValueTable> play(SplittableRandom random) {
		List<ValueTable> tables = new ArrayList<>();
		for (int i = random.nextInt(2, MAX_NODES + 1); i > 0; i--) {
			tables.add(new ValueTable());
		}
		for (int step = random.nextInt(MAX_STEPS); step > 0; step--) {
			int node = random.nextInt(tables.size());
			ValueTable table = tables.get(node);
			String key = "key-" + random.nextInt(KEYS);
			switch (random.nextInt(8)) {
				case 0 -> tables.set(node, new ValueTable());
				case 1, 2, 3 -> {
					ValueEntry old = table.find(key);
					String value = (random.nextInt(4) == 0) ? null : "value-" + random.nextInt(100);
					table.put(ValueEntry.of(key, value, (old != null) ? old.timestamp + 1 : 1, 1 + node, "w", 0));
				}
				default -> {
					ValueEntry heard = tables.get(random.nextInt(tables.size())).find(key);
					if (heard != null) {
						merge(table, heard);
					}
				}
			}
		}
		return tables;
	}

	private static void merge(ValueTable table, ValueEntry entry) {
		if (table.isNews(entry)) {
			table.put(entry);
		}
	}

	@Test
	void theHashIsThatOfTheValuesThatAreSet() {
		ValueTable table = new ValueTable();
		assertThat(table.hash()).isZero();
		table.put(ValueEntry.of("a", "1", 1, 1, "w", 0));
		int one = table.hash();
		table.put(ValueEntry.of("b", "", 1, 1, "w", 0));
		assertThat(table.hash()).isNotEqualTo(one).isNotZero();
		table.put(ValueEntry.of("b", null, 2, 1, "w", 0));
		assertThat(table.hash()).isEqualTo(one);
		table.put(ValueEntry.of("a", null, 2, 1, "w", 0));
		assertThat(table.hash()).isZero();
		assertThat(table.entries()).hasSize(2);
	}

	@Test
	void tombstonesFromTheFutureAreTrimmedFirstThenTheOldestAndValuesNever() {
		Instant now = Instant.parse("2026-01-01T00:00:00Z");
		ValueTable table = new ValueTable();
		table.put(ValueEntry.of("value", "", 1, 1, "w", 0));
		Map.of("older", -100, "newer", -10, "skews", 10, "wrong", 86_400)
			.forEach((key, seconds) -> table
				.put(ValueEntry.of(key, null, ValueEntry.timestampOf(now.plusSeconds(seconds)), 1, "w", 0)));
		int entryBytes = 39;
		table.trim(4 * entryBytes, now);
		assertThat(table.entries()).extracting((entry) -> entry.key).containsOnly("value", "older", "newer", "skews");
		table.trim(2 * entryBytes, now);
		assertThat(table.entries()).extracting((entry) -> entry.key).containsOnly("value", "skews");
		table.trim(0, now);
		assertThat(table.entries()).extracting((entry) -> entry.key).containsOnly("value");
	}

	@Test
	void anEntryThatMakesTheTableSmallerAlwaysHasRoom() {
		ValueTable table = new ValueTable();
		table.put(ValueEntry.of("a", "x".repeat(100), 1, 1, "w", 0));
		assertThat(table.hasRoomForValue(ValueEntry.of("b", "", 1, 1, "w", 0), 150)).isFalse();
		assertThat(table.hasRoomForValue(ValueEntry.of("b", "", 1, 1, "w", 0), 170)).isTrue();
		assertThat(table.hasRoomForValue(ValueEntry.of("a", "x".repeat(99), 2, 1, "w", 0), 1)).isTrue();
		assertThat(table.hasRoomForValue(ValueEntry.of("a", null, 2, 1, "w", 0), 1)).isTrue();
	}

	@ParameterizedTest
	@CsvSource(nullValues = "-", value = { "a, 1", "a, ''", "schlüssel, größer", "a, -" })
	void aChangeSurvivesItsMessage(String key, String value) {
		ValueEntry entry = ValueEntry.of(key, value, 300, -7, "w", 5_000_000);
		ValueEntry read = ValueEntry.read(9_000_000, checked(body(entry, 4)));
		assertThat(read).isEqualTo(entry).hasSameHashCodeAs(entry);
		assertThat(read.key).isEqualTo(key);
		assertThat(read.value()).isEqualTo(value);
		assertThat(read.bornNanos).isEqualTo(5_000_000);
	}

	@Test
	void theLargestChangeFitsADatagramOfItsSizeAndThePacketOverhead() {
		String key = "k".repeat(WireLimits.MAX_VALUE_KEY_BYTES);
		String value = "v".repeat(WireLimits.MAX_VALUE_BYTES - key.length());
		ValueEntry entry = ValueEntry.of(key, value, ValueEntry.MAX_TIMESTAMP, -1, "w".repeat(100), 0);
		int unencryptedBytes = entry.body.length + Values.PACKET_BYTES - 64;
		PacketEncoder packet = new PacketEncoder(new PacketScratch(unencryptedBytes), 1);
		packet.start(unencryptedBytes, -1, -1, -1, WireLimits.MAX_VERSION);
		assertThat(Values.write(packet, DAY, entry.writer, 0, entry.body)).isTrue();
		checked(body(entry, 0));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 9, 17, 18, 19, 20 })
	void aDamagedChangeIsMalformed(int position) {
		byte[] body = body(ValueEntry.of("a", "1", 1, 1, "w", 0), 0);
		if (position == 0) {
			// The writer becomes zero.
			body[7] = 0;
		}
		else {
			body[position] = (byte) 0xC0;
		}
		assertThat(isMalformed(body)).isTrue();
	}

	@Test
	void aRemovedValueHasNoText() {
		byte[] body = body(ValueEntry.of("a", "1", 1, 1, "w", 0), 0);
		body[17] = 0;
		assertThat(isMalformed(body)).isTrue();
	}

	private static byte[] body(ValueEntry entry, int ageMillis) {
		byte[] buffer = new byte[1024];
		WireWriter writer = new WireWriter(buffer);
		writer.start(buffer.length);
		ValueEntry.write(writer, entry.writer, ageMillis, entry.body);
		return Arrays.copyOf(buffer, writer.length());
	}

	private static boolean isMalformed(byte[] body) {
		WireReader reader = new WireReader().wrap(body, 0, body.length);
		ValueEntry.check(reader);
		return reader.isFailed() || reader.remaining() > 0;
	}

	private static WireReader checked(byte[] body) {
		assertThat(isMalformed(body)).isFalse();
		return new WireReader().wrap(body, 0, body.length);
	}

}
