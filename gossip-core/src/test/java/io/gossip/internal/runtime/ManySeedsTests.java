package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.internal.runtime.SimulatedHosts.named;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;

/** Joins through seeds of which most are not running. */
class ManySeedsTests {

	private final SimulatedHosts hosts = new SimulatedHosts();

	private final List<String> seeds = new ArrayList<>();

	private void addRefusing(int count) {
		IntStream.range(0, count).forEach((i) -> this.seeds.add(this.hosts.host().address().toString()));
	}

	private void addVanished(int count) {
		for (int i = 0; i < count; i++) {
			Node host = this.hosts.host();
			host.vanish();
			this.seeds.add(host.address().toString());
		}
	}

	private GossipNode addRunning() {
		GossipNode first = this.hosts.first("first");
		this.seeds.add(addressOf(first).toString());
		return first;
	}

	@Test
	void twoRunningPodsAmongThirtyNineAreFoundWithinASecond() {
		addRefusing(26);
		addVanished(11);
		this.seeds.add(addressOf(this.hosts.joined("second", addRunning())).toString());

		for (int i = 0; i < 20; i++) {
			GossipNode node = this.hosts.started(named("new-" + i), () -> this.seeds);
			assertThat(node.awaitJoined(Duration.ofSeconds(1))).as("node %d", i).isTrue();
			assertThat(node.cluster().view().size()).isGreaterThan(2);
		}
	}

	@Test
	void aNodeTriesEveryAddressBeforeItWorksAlone() {
		addVanished(250);
		addRunning();

		for (int i = 0; i < 5; i++) {
			GossipNode node = this.hosts.started(named("new-" + i).set(Settings.JOIN_TIMEOUT, Duration.ofMillis(100)),
					() -> this.seeds);
			assertThat(node.awaitJoined(Duration.ofSeconds(5))).isTrue();
			assertThat(node.cluster().view().size()).isGreaterThan(1);
		}
	}

	@Test
	void theWarningSaysWhatBecameOfEachSeed() {
		addRefusing(1);
		addVanished(6);
		Node behindBlackHole = this.hosts.host();
		behindBlackHole.largestFrameBytes(0);
		this.hosts.started(behindBlackHole, named("other"), null);
		this.seeds.add(behindBlackHole.address().toString());
		this.seeds.add("not a seed");

		GossipNode node = this.hosts.started(named("new"), () -> this.seeds);
		this.hosts.run(Duration.ofSeconds(21));

		assertThat(warningsOf(node)).singleElement()
			.asString()
			.contains(this.seeds.get(0) + " refused the connection", "'not a seed' is not a seed")
			// The last request into the black hole may or may not have timed out yet.
			.containsPattern(
					String.join(", ", this.seeds.subList(1, 5)) + " and (3 more did not answer|2 more did not answer.*"
							+ behindBlackHole.address() + " accepted the connection but did not answer)");
	}

	@Test
	void manySeedsWhoseSnapshotsGetStuckDoNotDelayTheJoinTimeout() {
		GossipNode first = addRunning();
		IntStream.range(0, 25).forEach((i) -> this.seeds.add(addressOf(this.hosts.joined("n" + i, first)).toString()));
		IntStream.range(0, 10).forEach((i) -> first.cluster().values().put("flag" + i, "x".repeat(200)));
		this.hosts.run(Duration.ofSeconds(10));
		Node host = this.hosts.host();
		host.largestFrameBytes(1400);

		GossipNode node = this.hosts.started(host, named("new"), () -> this.seeds);

		assertThat(node.awaitJoined(Duration.ofSeconds(21))).isTrue();
		assertThat(warningsOf(node)).anyMatch((warning) -> warning.contains("has not received the members"));
	}

	@Test
	void aNodeWhoseOptionalSeedsAreGoneIsTheFirstMemberWithoutAWarning() {
		addRefusing(3);
		addVanished(3);
		this.seeds.replaceAll((seed) -> "optional:" + seed);

		GossipNode node = this.hosts.started(named("new"), () -> this.seeds);

		assertThat(node.awaitJoined(Duration.ofSeconds(4))).isTrue();
		this.hosts.run(Duration.ofMinutes(1));
		assertThat(warningsOf(node)).isEmpty();
	}

	@Test
	void aNodeJoinsThroughAnOptionalSeedThatRuns() {
		addVanished(20);
		addRunning();
		this.seeds.replaceAll((seed) -> "optional:" + seed);

		GossipNode node = this.hosts.started(named("new"), () -> this.seeds);

		assertThat(node.awaitJoined(Duration.ofSeconds(2))).isTrue();
		assertThat(node.cluster().view().size()).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aReplacedSeedBeginsWithTheValuesOnlyIfItHasASecondOptionalOne(boolean hasSecond) {
		Node host = this.hosts.host();
		this.seeds.add(host.address().toString());
		GossipNode old = this.hosts.started(host, named("old"), () -> this.seeds);
		GossipNode other = this.hosts.joined("other", old);
		other.cluster().values().put("sms-enabled", "false");
		if (hasSecond) {
			this.seeds.add("optional:" + addressOf(other));
		}
		old.close();
		this.hosts.run(Duration.ofMillis(10_500));

		GossipNode replacement = this.hosts.started(host, named("new"), () -> this.seeds);
		replacement.services().valueLoading().awaitValues();

		assertThat(replacement.cluster().values().get("sms-enabled").isPresent()).isEqualTo(hasSecond);
	}

	@Test
	void oneRequiredSeedMakesANodeWait() {
		addRefusing(2);
		this.seeds.set(0, "optional:" + this.seeds.get(0));

		assertThat(this.hosts.started(named("new"), () -> this.seeds).awaitJoined(Duration.ofSeconds(19))).isFalse();
	}

}
