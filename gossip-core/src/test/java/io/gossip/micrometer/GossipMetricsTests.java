package io.gossip.micrometer;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.gossip.Codec;
import io.gossip.NodePhase;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.ProbeOutcome;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.counters.UpdateSource;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.text.ViewHashes;
import io.gossip.node.GossipNode;
import io.gossip.simulator.Simulation;
import io.gossip.testing.VirtualTime;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class GossipMetricsTests {

	private final VirtualTime time = new VirtualTime();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	/** The counters of the engine that was started last. */
	private Counters engine;

	private final GossipNode node = node();

	private final GossipMetrics metrics = new GossipMetrics(this.node);

	private GossipNode node() {
		return this.time.standalone(GossipConfig.builder().set(Settings.ZONE, "west").build(), (setup) -> {
			this.engine = setup.counters();
			return new GossipEngine(setup);
		});
	}

	private void bindAndStart() {
		this.metrics.bindTo(this.registry);
		this.node.start();
		this.time.runDue();
	}

	@Test
	void theSnapshotOfAJoinerIsCountedButDoesNotAffectConvergence() {
		bindAndStart();
		this.engine.countUpdate(UpdateSource.SNAPSHOT, TimeUnit.MINUTES.toNanos(1));
		assertThat(this.registry.get("gossip.updates").tag("source", "snapshot").functionCounter().count()).isOne();
		assertThat(this.registry.get("gossip.convergence").timer().count()).isZero();
	}

	@Test
	void runsThatAPeerClaimsToBeDecadesLateDoNotOverflowTheTimer() {
		bindAndStart();
		this.engine.addJob("job");
		for (int i = 0; i < 6; i++) {
			this.engine.countJobRun("job", TimeUnit.DAYS.toNanos(56 * 365));
		}
		assertThat(this.registry.get("gossip.jobs.lateness").timer().totalTime(TimeUnit.DAYS)).isEqualTo(6);
	}

	@Test
	void exactlyTheDocumentedMetersAreRegistered() {
		this.node.cluster().putMetadata("version", "1");
		bindAndStart();
		this.node.cluster().topic("prices", Codec.string());
		this.node.cluster().jobs().scheduleAtFixedRate("job", Duration.ofHours(1), (time) -> {
		});
		Set<String> found = new HashSet<>();
		for (Meter meter : this.registry.getMeters()) {
			if (meter.getId().getName().endsWith(".histogram")) {
				// The simple registry shows the buckets of a timer as meters of their
				// own.
				continue;
			}
			GossipMeters documented = Arrays.stream(GossipMeters.values())
				.filter((candidate) -> candidate.getName().equals(meter.getId().getName()))
				.findFirst()
				.orElseThrow();
			found.add(documented.getName());
			assertThat(meter.getId().getType()).isEqualTo(documented.getType());
			assertThat(meter.getId().getDescription()).isNotBlank();
			assertThat(meter.getId().getTags()).extracting("key")
				.containsExactlyInAnyOrderElementsOf(
						Arrays.stream(documented.getKeyNames()).map((key) -> key.asString()).toList());
			if (documented.getType() != Meter.Type.TIMER) {
				assertThat(meter.getId().getBaseUnit()).isEqualTo(documented.getBaseUnit());
			}
		}
		assertThat(found).hasSize(GossipMeters.values().length);
	}

	@Test
	void theNameOfTheNodeIsATagOfOneMeterInEachRegistry() {
		MeterRegistry late = new SimpleMeterRegistry();
		this.node.cluster().putMetadata("version", "2.14.1");
		bindAndStart();
		this.metrics.bindTo(late);
		for (MeterRegistry each : List.of(this.registry, late)) {
			assertThat(each.get("gossip.node")
				.tags("name", this.node.cluster().localMember().name(), "zone", "west", "version", "2.14.1")
				.gauge()
				.value()).isOne();
		}
	}

	@Test
	void aNodeWithoutAZoneOrVersionLeavesTheseTagsToTheApplication() {
		GossipNode plain = this.time.standalone(GossipConfig.defaults(), GossipEngine::new);
		plain.start();
		this.registry.config().commonTags("version", "7");
		new GossipMetrics(plain).bindTo(this.registry);
		Meter.Id meter = this.registry.get("gossip.node").gauge().getId();
		assertThat(meter.getTag("version")).isEqualTo("7");
		assertThat(meter.getTag("zone")).isNull();
	}

	@Test
	void aNodeThatCannotJoinHasTheMeterWithItsName() {
		Simulation world = Simulation.builder().seedNodes(1).build();
		GossipNode lonely = world.node(1).gossipNode();
		new GossipMetrics(lonely).bindTo(this.registry);
		lonely.start();
		world.run(Duration.ofSeconds(10));
		assertThat(this.registry.get("gossip.phase").tag("phase", "joining").gauge().value()).isOne();
		assertThat(this.registry.get("gossip.node").tag("name", lonely.cluster().localMember().name()).gauge().value())
			.isOne();
	}

	@Test
	void aRegistryThatIsBoundLaterHasTheSameCounts() {
		bindAndStart();
		this.engine.countDrop(DropReason.WRONG_CLUSTER);
		this.engine.countSent(TrafficClass.PROBE, 66);
		this.engine.countReceived(100);
		MeterRegistry late = new SimpleMeterRegistry();
		this.metrics.bindTo(late);
		this.metrics.bindTo(late);
		this.engine.countDrop(DropReason.WRONG_CLUSTER);
		for (MeterRegistry each : List.of(this.registry, late)) {
			assertThat(each.get("gossip.drops").tag("reason", "wrong-cluster").functionCounter().count()).isEqualTo(2);
			assertThat(each.get("gossip.data").tags("direction", "sent", "class", "probe").functionCounter().count())
				.isEqualTo(66);
			assertThat(each.get("gossip.packets").tag("direction", "received").functionCounter().count()).isEqualTo(1);
		}
		assertThat(late.getMeters()).hasSameSizeAs(this.registry.getMeters());
	}

	@Test
	void aProbeTimeoutIsCountedButIsNoRoundTrip() {
		bindAndStart();
		this.engine.countProbe(ProbeOutcome.DIRECT, Duration.ofMillis(3).toNanos());
		this.engine.countProbe(ProbeOutcome.INDIRECT, Duration.ofMillis(700).toNanos());
		this.engine.countProbe(ProbeOutcome.TIMEOUT, 0);
		assertThat(this.registry.get("gossip.probe").timer().totalTime(TimeUnit.MILLISECONDS)).isEqualTo(3);
		assertThat(this.registry.get("gossip.probe").timer().count()).isOne();
		assertThat(this.registry.get("gossip.probe.indirect").timer().count()).isOne();
		assertThat(this.registry.get("gossip.probe.timeouts").functionCounter().count()).isOne();
	}

	@Test
	void aRegistryThatThrowsIsCountedAndDoesNotReachTheNode() {
		this.metrics.bindTo(new SimpleMeterRegistry(SimpleConfig.DEFAULT, new MockClock() {

			@Override
			public long wallTime() {
				if (GossipMetricsTests.this.node.phase() == NodePhase.JOINED) {
					throw new IllegalStateException("planted");
				}
				return super.wallTime();
			}

		}));
		bindAndStart();
		long errors = this.node.diagnostics().status().listenerErrors();
		this.engine.recordStall(1000);
		assertThat(this.node.diagnostics().status().listenerErrors()).isEqualTo(errors + 1);
		assertThat(this.registry.get("gossip.stall").timer().count()).isOne();
	}

	@Test
	void theAgeOfAnUpdateIsTimedAndItsSourceIsCounted() {
		bindAndStart();
		this.engine.countUpdate(UpdateSource.PUSH, Duration.ofMillis(31).toNanos());
		this.engine.countUpdate(UpdateSource.SYNC, Duration.ofSeconds(120).toNanos());
		assertThat(this.registry.get("gossip.convergence").timer().totalTime(TimeUnit.MILLISECONDS)).isEqualTo(120_031);
		assertThat(List.of("push", "anti-entropy", "rumor"))
			.map((source) -> this.registry.get("gossip.updates").tag("source", source).functionCounter().count())
			.containsExactly(1.0, 1.0, 0.0);
	}

	@Test
	void aDropReasonAppearsWhenItFirstOccursInRegistriesBoundBeforeAndAfter() {
		bindAndStart();
		assertThat(this.registry.find("gossip.drops").tag("reason", "oversize").meters()).isEmpty();
		this.engine.countDrop(DropReason.OVERSIZE);
		this.engine.countDrop(DropReason.OVERSIZE);
		this.time.runDue();
		MeterRegistry late = new SimpleMeterRegistry();
		this.metrics.bindTo(late);
		for (MeterRegistry each : List.of(this.registry, late)) {
			assertThat(each.get("gossip.drops").tag("reason", "oversize").functionCounter().count()).isEqualTo(2);
		}
	}

	@Test
	void gaugesFollowTheNodeAndCountersContinueAcrossRestarts() {
		this.metrics.bindTo(this.registry);
		assertThat(members()).isZero();
		for (int run = 1; run <= 2; run++) {
			this.node.start();
			this.engine.count(Counter.SUSPICIONS);
			assertThat(members()).isOne();
			double hash = this.registry.get("gossip.view.hash").gauge().value();
			assertThat(Double.toString(hash)).as("the digits that people see elsewhere")
				.isEqualTo(ViewHashes.format(this.node.cluster().view().hash()) + ".0");
			assertThat(this.registry.get("gossip.rumors.oldest").gauge().value()).as("there is no other node to inform")
				.isZero();
			assertThat(this.registry.get("gossip.suspicions").functionCounter().count()).isEqualTo(run);
			this.node.halt();
		}
	}

	private double members() {
		return this.registry.get("gossip.members").tag("state", "alive").gauge().value();
	}

	@Test
	void nodesThatShareARegistryHaveDifferentTags() {
		new GossipMetrics(this.node, Tags.of("node", "first")).bindTo(this.registry);
		GossipNode second = node();
		new GossipMetrics(second, Tags.of("node", "second")).bindTo(this.registry);
		second.start();
		this.node.start();
		this.engine.countDrop(DropReason.WRONG_CLUSTER);
		assertThat(drops("first")).isOne();
		assertThat(drops("second")).isZero();
	}

	private double drops(String node) {
		return this.registry.get("gossip.drops")
			.tags("node", node, "reason", "wrong-cluster")
			.functionCounter()
			.count();
	}

}
