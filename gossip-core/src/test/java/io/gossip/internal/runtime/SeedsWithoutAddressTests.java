package io.gossip.internal.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.gossip.NodePhase;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.internal.runtime.SimulatedHosts.named;
import static io.gossip.internal.runtime.SimulatedHosts.through;
import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;

/** A node that has had nobody to ask does not do the work of the whole service. */
class SeedsWithoutAddressTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final SeedProvider NO_ADDRESS = () -> List.of("0.0.0.0:1");

	private static final SeedProvider OUTAGE = () -> {
		throw new IllegalStateException("the database is down");
	};

	private final SimulatedHosts hosts = new SimulatedHosts();

	private final List<Instant> runs = new ArrayList<>();

	private SeedProvider seeds = NO_ADDRESS;

	private GossipNode start(Node host) {
		GossipNode node = this.hosts.started(host, named(null).set(Settings.PORT, 7946), () -> this.seeds.seeds());
		node.cluster().ownership();
		node.cluster().jobs().scheduleAtFixedRate("job", Duration.ofSeconds(1), this.runs::add);
		return node;
	}

	private static boolean ownsKey(GossipNode node) {
		return node.cluster().ownership().owns("key");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void replicasStartButWaitWithTheirJobsUntilTheSeedsLeadThemTogether(boolean isOutage) {
		this.seeds = isOutage ? OUTAGE : NO_ADDRESS;
		List<Node> machines = Stream.generate(this.hosts::host).limit(3).toList();
		List<GossipNode> replicas = machines.stream().map(this::start).toList();
		this.hosts.run(MINUTE.multipliedBy(5));
		assertThat(this.runs).isEmpty();
		assertThat(replicas).allSatisfy((node) -> {
			assertThat(node.phase()).isEqualTo(NodePhase.JOINED);
			assertThat(ownsKey(node)).isFalse();
			assertThat(warningsOf(node)).singleElement()
				.asString()
				.contains("jobs are waiting", "until a seed has an address");
		});
		this.seeds = () -> machines.stream().map((host) -> host.address().toString()).toList();
		this.hosts.run(MINUTE);
		assertThat(this.runs).hasSizeGreaterThan(30).doesNotHaveDuplicates();
		assertThat(replicas).filteredOn(SeedsWithoutAddressTests::ownsKey).hasSize(1);
		assertThat(replicas).allMatch((node) -> warningsOf(node).isEmpty());
	}

	@ParameterizedTest
	@ValueSource(strings = { "its own", "a silent one", "none to ask" })
	void onceTheSeedsHaveAnsweredNothingThatTheyResolveToStopsTheJobs(String answer) {
		Node host = this.hosts.host();
		GossipNode node = start(host);
		this.hosts.run(MINUTE);
		this.seeds = switch (answer) {
			case "its own" -> through(host);
			case "a silent one" -> through(this.hosts.host());
			default -> List::of;
		};
		this.hosts.run(MINUTE);
		assertThat(warningsOf(node)).noneMatch((text) -> text.contains("jobs are waiting"));
		for (SeedProvider later : List.of(NO_ADDRESS, OUTAGE)) {
			this.seeds = later;
			this.runs.clear();
			this.hosts.run(MINUTE);
			assertThat(this.runs).hasSize(60);
			assertThat(ownsKey(node)).isTrue();
		}
	}

	@Test
	void theLogSaysWhenTheJobsBeginAlthoughNoSeedHasAnswered() {
		try (CapturedLog log = new CapturedLog()) {
			start(this.hosts.host());
			this.hosts.run(MINUTE);
			assertThat(log.linesWith("jobs are waiting")).hasSize(1);
			assertThat(log.linesWith("runs all singleton jobs")).isEmpty();
			this.seeds = through(this.hosts.host());
			this.hosts.run(MINUTE);
			assertThat(log.linesWith("runs all singleton jobs")).singleElement().asString().contains("WARN");
		}
	}

	@Test
	void aNodeThatAMemberHasFoundWorksAndGoesOnWhenThatMemberLeaves() {
		GossipNode node = start(this.hosts.host());
		this.hosts.run(MINUTE);
		GossipNode finder = this.hosts.joined("finder", node);
		this.hosts.run(MINUTE);
		assertThat(ownsKey(node)).isTrue();
		finder.close();
		this.runs.clear();
		this.hosts.run(MINUTE);
		assertThat(this.runs).hasSize(60);
	}

}
