package io.gossip.internal.protocol.values;

import java.nio.ByteBuffer;

import io.gossip.internal.protocol.wire.WireReader;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ValueEntryTests {

	private static boolean isAccepted(byte[] body) {
		// The writer and the age precede the entry.
		byte[] message = ByteBuffer.allocate(9 + body.length).putLong(1).put((byte) 0).put(body).array();
		WireReader reader = new WireReader().wrap(message, 0, message.length);
		ValueEntry.check(reader);
		return !reader.isFailed();
	}

	@Test
	void theNameOfTheWriterMustBeValid() {
		byte[] body = ValueEntry.of("k", "", 1, 1, "w", 0).body;
		assertThat(isAccepted(body)).isTrue();
		body[body.length - 1] = '\n';
		assertThat(isAccepted(body)).isFalse();
	}

	@Test
	void aLongNameStaysValidIfItIsCutAfterASpace() {
		ValueEntry entry = ValueEntry.of("k", "v", 1, 1, "w".repeat(63) + " and more", 0);
		assertThat(isAccepted(entry.body)).isTrue();
		assertThat(entry.changeFrom(null).writer()).isEqualTo("w".repeat(63));
	}

	@Test
	void theKeyOfATombstoneMustBeValid() {
		assertThat(isAccepted(ValueEntry.of("k", null, 1, 1, "", 0).body)).isTrue();
		assertThat(isAccepted(ValueEntry.of("\0", null, 1, 1, "", 0).body)).isFalse();
	}

}
