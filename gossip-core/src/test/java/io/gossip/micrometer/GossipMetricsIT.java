package io.gossip.micrometer;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import io.gossip.config.GossipConfig;
import io.gossip.GossipException;
import io.gossip.internal.runtime.NettyGossipCluster;
import io.gossip.diagnostics.DropReason;
import io.gossip.diagnostics.ProbeOutcome;
import io.gossip.diagnostics.TrafficClass;
import io.gossip.diagnostics.UpdateSource;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static io.gossip.internal.runtime.Eventually.eventually;
import static io.gossip.internal.runtime.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class GossipMetricsIT {

	private final GossipMetrics metrics = new GossipMetrics();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private static NettyGossipCluster node(GossipMetrics metrics) {
		GossipConfig config = GossipConfig.builder()
			.node((node) -> node.withCluster("metrics"))
			.transport((transport) -> transport.withBindAddress("127.0.0.1").withPort(0))
			.build();
		NettyGossipCluster node = NettyGossipCluster.builder().config(config).observer(metrics).build();
		metrics.watch(node);
		return node;
	}

	/** Starts a node, and waits until the meter that has its name is in the registry. */
	private void startAndBind(NettyGossipCluster node) {
		this.metrics.bindTo(this.registry);
		node.start();
		eventually("the name is in the registry", () -> this.registry.find("gossip.node").gauge() != null);
	}

	@Test
	void exactlyTheDocumentedMetersAreRegistered() {
		try (NettyGossipCluster node = node(this.metrics)) {
			startAndBind(node);
		}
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
		try (NettyGossipCluster node = node(this.metrics)) {
			node.updateMetadata((metadata) -> metadata.put("version", "2.14.1"));
			startAndBind(node);
			this.metrics.bindTo(late);
			for (MeterRegistry each : List.of(this.registry, late)) {
				assertThat(each.get("gossip.node")
					.tags("name", node.localMember().name(), "zone", "", "version", "2.14.1")
					.gauge()
					.value()).isOne();
			}
		}
	}

	@Test
	void aNodeThatIsNotTrustedAtFirstHasTheMeterWithItsName() throws Exception {
		this.metrics.bindTo(this.registry);
		try (NettyGossipCluster seed = NettyGossipCluster.builder().config(sealed("seed", "A")).build()) {
			seed.start();
			try (NettyGossipCluster node = NettyGossipCluster.builder()
				.config(sealed("other", "B"))
				.seeds(seed.address().toString())
				.observer(this.metrics)
				.build()) {
				this.metrics.watch(node);
				node.start();
				assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> result(node.joined()))
					.withCauseInstanceOf(GossipException.NotTrusted.class);
				eventually("the name is in the registry",
						() -> this.registry.find("gossip.node").tag("name", "other").gauge() != null);
			}
		}
	}

	private static GossipConfig sealed(String name, String keyStart) {
		return GossipConfig.builder()
			.node((node) -> node.withCluster("metrics").withName(name))
			.transport((transport) -> transport.withBindAddress("127.0.0.1").withPort(0))
			.security((security) -> security.withKey(keyStart + "woRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw="))
			.build();
	}

	@Test
	void aRegistryThatIsBoundLaterHasTheSameCounts() {
		this.metrics.bindTo(this.registry);
		this.metrics.onDropped(DropReason.WRONG_CLUSTER);
		this.metrics.onDatagramSent(TrafficClass.PROBE, 66);
		this.metrics.onFrameReceived(100);
		MeterRegistry late = new SimpleMeterRegistry();
		this.metrics.bindTo(late);
		this.metrics.bindTo(late);
		this.metrics.onDropped(DropReason.WRONG_CLUSTER);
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
		this.metrics.bindTo(this.registry);
		this.metrics.onProbe(ProbeOutcome.DIRECT, Duration.ofMillis(3).toNanos());
		this.metrics.onProbe(ProbeOutcome.INDIRECT, Duration.ofMillis(700).toNanos());
		this.metrics.onProbe(ProbeOutcome.TIMEOUT, 0);
		assertThat(this.registry.get("gossip.probe").timer().totalTime(TimeUnit.MILLISECONDS)).isEqualTo(3);
		assertThat(this.registry.get("gossip.probe").timer().count()).isOne();
		assertThat(this.registry.get("gossip.probe.indirect").timer().count()).isOne();
		assertThat(this.registry.get("gossip.probe.timeouts").functionCounter().count()).isOne();
	}

	@Test
	void theAgeOfAnUpdateIsToldApartByTheWayThatItCame() {
		this.metrics.bindTo(this.registry);
		this.metrics.onUpdateHeard(UpdateSource.PUSH, Duration.ofMillis(31).toNanos());
		this.metrics.onUpdateHeard(UpdateSource.SYNC, Duration.ofSeconds(120).toNanos());
		assertThat(this.registry.get("gossip.convergence").tag("way", "push").timer().max(TimeUnit.MILLISECONDS))
			.isEqualTo(31);
		assertThat(this.registry.get("gossip.convergence").tag("way", "anti-entropy").timer().max(TimeUnit.SECONDS))
			.isEqualTo(120);
		assertThat(this.registry.get("gossip.convergence").tag("way", "rumor").timer().count()).isZero();
	}

	@Test
	void aDropReasonAppearsWhenItFirstOccursInRegistriesBoundBeforeAndAfter() {
		this.metrics.bindTo(this.registry);
		assertThat(this.registry.find("gossip.drops").tag("reason", "oversize").meters()).isEmpty();
		this.metrics.onDropped(DropReason.OVERSIZE);
		this.metrics.onDropped(DropReason.OVERSIZE);
		MeterRegistry late = new SimpleMeterRegistry();
		this.metrics.bindTo(late);
		for (MeterRegistry each : List.of(this.registry, late)) {
			assertThat(each.get("gossip.drops").tag("reason", "oversize").functionCounter().count()).isEqualTo(2);
		}
	}

	@Test
	void gaugesHaveNoValueUntilANodeIsWatched() {
		this.metrics.bindTo(this.registry);
		assertThat(members()).isNaN();
		NettyGossipCluster node = node(this.metrics);
		try {
			assertThat(members()).isZero();
			for (int i = 0; i < 2; i++) {
				node.start();
				node.joined().toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
				assertThat(members()).isOne();
				double hash = this.registry.get("gossip.view.hash").gauge().value();
				assertThat(Double.toString(hash)).as("the digits that people see elsewhere")
					.isEqualTo(node.view().hashText() + ".0");
				assertThat(this.registry.get("gossip.rumors.oldest").gauge().value())
					.as("there is no other node to inform")
					.isZero();
				node.stop();
			}
		}
		finally {
			node.close();
		}
	}

	private double members() {
		return this.registry.get("gossip.members").tag("state", "alive").gauge().value();
	}

	@Test
	void nodesThatShareARegistryHaveDifferentTags() {
		GossipMetrics first = new GossipMetrics(Tags.of("node", "first"));
		GossipMetrics second = new GossipMetrics(Tags.of("node", "second"));
		first.bindTo(this.registry);
		second.bindTo(this.registry);
		first.onDropped(DropReason.WRONG_CLUSTER);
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
