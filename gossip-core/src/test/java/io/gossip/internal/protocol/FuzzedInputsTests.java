package io.gossip.internal.protocol;

import java.io.IOException;

import io.gossip.internal.protocol.engine.FuzzedEngine;
import io.gossip.internal.protocol.wire.FuzzedDecoder;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.runtime.FuzzedFormats;
import io.gossip.simulator.FuzzedRuntime;
import io.gossip.testing.Fuzz;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Replays the saved inputs of the fuzzer, without a fuzzer. */
class FuzzedInputsTests {

	@Test
	void theDecoderHandlesEverySavedInput() throws IOException {
		Fuzz.replay("decoder", FuzzedDecoder::fuzzerTestOneInput);
	}

	@Tag("slow")
	@Test
	void theEngineStaysWithinItsLimitsForEverySavedInput() throws IOException {
		Fuzz.replay("engine", FuzzedEngine::fuzzerTestOneInput);
	}

	@Test
	void everySavedPayloadAndFileIsRefusedOrValid() throws IOException {
		Fuzz.replay("formats", FuzzedFormats::fuzzerTestOneInput);
	}

	@Test
	void aNodeSurvivesEverySavedSequenceOfMessages() throws IOException {
		Fuzz.replay("node", FuzzedRuntime::fuzzerTestOneInput);
	}

	@Test
	void everyMessageTypeCanOccurInTheInputs() {
		assertThat(FuzzedEngine.messageTypes()).containsExactlyInAnyOrder(MessageType.values());
	}

}
