package io.gossip.internal.protocol;

import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

import io.gossip.internal.protocol.engine.FuzzedEngine;
import io.gossip.internal.protocol.wire.FuzzedDecoder;
import io.gossip.internal.protocol.wire.MessageType;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/** Replays the saved inputs of the fuzzer, without a fuzzer. */
class FuzzedInputsTests {

	@Test
	void theDecoderHandlesEverySavedInput() throws IOException {
		replay("decoder", FuzzedDecoder::fuzzerTestOneInput);
	}

	@Test
	void theEngineStaysWithinItsLimitsForEverySavedInput() throws IOException {
		replay("engine", FuzzedEngine::fuzzerTestOneInput);
	}

	@Test
	void everyMessageTypeCanOccurInTheInputs() {
		assertThat(FuzzedEngine.messageTypes()).containsExactlyInAnyOrder(MessageType.values());
	}

	private static void replay(String target, Consumer<byte[]> attempt) throws IOException {
		List<byte[]> inputs = FuzzCorpus.read(target);
		assertThat(inputs).hasSizeGreaterThan(100);
		for (byte[] input : inputs) {
			try {
				// The fuzzer uses the same timeout. A normal input takes a millisecond.
				assertTimeoutPreemptively(Duration.ofSeconds(60), () -> attempt.accept(input));
			}
			catch (RuntimeException | AssertionError ex) {
				throw new AssertionError(target + " " + HexFormat.of().formatHex(input) + ": " + ex, ex);
			}
		}
	}

}
