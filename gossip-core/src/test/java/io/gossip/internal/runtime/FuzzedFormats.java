package io.gossip.internal.runtime;

import java.io.IOException;
import java.util.Arrays;

import io.gossip.internal.feature.comparison.FuzzedViews;
import io.gossip.internal.feature.ownership.FuzzedReports;
import io.gossip.internal.feature.topics.FuzzedTopics;
import io.gossip.internal.state.FuzzedFiles;

/**
 * The decoders of payloads and state files as a fuzz target. The first byte of an input
 * chooses one. It may refuse the rest, but only in the way that its caller expects.
 */
public final class FuzzedFormats {

	private FuzzedFormats() {
	}

	/** Runs one input. Throws if a check fails. */
	public static void fuzzerTestOneInput(byte[] input) throws IOException {
		if (input.length == 0) {
			return;
		}
		byte[] bytes = Arrays.copyOfRange(input, 1, input.length);
		// The saved inputs depend on these numbers.
		switch (input[0]) {
			case 0 -> FuzzedTopics.decode(bytes);
			case 1 -> FuzzedReports.decode(bytes);
			case 2 -> FuzzedViews.compareViews(bytes);
			case 3, 4, 5, 6, 7, 8 -> FuzzedFiles.readFile(input[0], bytes);
			default -> {
			}
		}
	}

}
