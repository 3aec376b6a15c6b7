package io.gossip.internal.protocol.values;

import java.util.stream.Stream;

import io.gossip.testing.Golden;
import org.junit.jupiter.api.Test;

/**
 * The order in which all nodes must let one write of a cluster value supersede another.
 */
class GoldenValuesTests {

	@Test
	void theLastWriterIsChosenByTimestampThenByWriterThenByContent() {
		Stream<ValueEntry> writes = Stream.of(ValueEntry.of("k", "later", 2, 1, "w", 0),
				ValueEntry.of("k", "unsigned-writer", 1, -1, "w", 0), ValueEntry.of("k", "b", 1, 1, "w", 0),
				ValueEntry.of("k", "a", 1, 1, "w", 0), ValueEntry.of("k", null, 1, 1, "w", 0));
		new Golden().add("order", writes.sorted().map(ValueEntry::value).toList()).assertMatches("values");
	}

}
