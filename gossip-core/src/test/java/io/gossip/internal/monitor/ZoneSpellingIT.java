package io.gossip.internal.monitor;

import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.relevantWarningsOf;
import static org.assertj.core.api.Assertions.assertThat;

class ZoneSpellingIT {

	@AutoClose
	private final TestNodes nodes = new TestNodes();

	private GossipNode start(String name, String zone, GossipNode... seeds) {
		return this.nodes.started(TestNodes.patient("zones", name).set(Settings.ZONE, zone), seeds);
	}

	@Test
	void zonesThatDifferOnlyInLetterCaseAreOneWarningUntilOneSpellingIsGone() {
		try (CapturedLog log = new CapturedLog()) {
			GossipNode first = start("first", "eu-west");
			GossipNode distant = start("distant", "us-east", first);
			GossipNode second = start("second", "EU-WEST", first);
			GossipNode third = start("third", "EU-WEST", first);
			eventually("all see all", () -> TestNodes.isOneView(first, distant, second, third));
			assertThat(relevantWarningsOf(first)).singleElement().asString().contains("'eu-west'", "'EU-WEST'");
			assertThat(relevantWarningsOf(third)).hasSize(1);
			assertThat(relevantWarningsOf(distant)).isEmpty();
			second.leave();
			third.leave();
			eventually("the warning ends", () -> relevantWarningsOf(first).isEmpty());
			assertThat(log.linesWith("This node is in the zone 'eu-west'")).hasSize(1);
		}
	}

}
