package io.gossip.internal.protocol.wire;

import java.util.List;

import io.gossip.internal.counters.DropReason;

/**
 * The decoder as a fuzz target. It must either reject the input as a whole or pass its
 * messages to the handler, and it must never throw. The result must not depend on the
 * position of the input in the buffer.
 */
public final class FuzzedDecoder {

	private static final int MARGIN = 7;

	private FuzzedDecoder() {
	}

	/** Runs one input. Throws if a check fails. */
	public static void fuzzerTestOneInput(byte[] input) {
		PacketDecoder decoder = new PacketDecoder();
		List<String> heard = read(decoder, input, 0, input.length);
		byte[] surrounded = new byte[input.length + 2 * MARGIN];
		System.arraycopy(input, 0, surrounded, MARGIN, input.length);
		// Reuse the decoder, to notice state that is left over from the first packet.
		List<String> again = read(decoder, surrounded, MARGIN, input.length);
		if (!heard.equals(again)) {
			throw new AssertionError("heard " + heard + " and then " + again);
		}
	}

	private static List<String> read(PacketDecoder decoder, byte[] buffer, int offset, int length) {
		DropReason reason = decoder.open(buffer, offset, length);
		if (reason == null) {
			reason = decoder.validate();
		}
		if (reason != null) {
			decoder.release();
			return List.of(reason.label());
		}
		Transcript transcript = new Transcript();
		decoder.dispatch(transcript);
		decoder.release();
		return transcript.lines();
	}

}
