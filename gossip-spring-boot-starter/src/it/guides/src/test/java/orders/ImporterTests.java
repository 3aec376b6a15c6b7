package orders;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Topic;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the documents' example of a simulated cluster. The build puts each block in place
 * of the {@code // docs:} comment that has its words.
 */
class ImporterTests {

	@Test
	void anotherInstanceTakesOverAfterACrashAndSaysSo() {
		// docs: List<Importer>
	}

	// docs: class Importer

}
