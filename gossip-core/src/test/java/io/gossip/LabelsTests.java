package io.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.InstanceStatus;
import io.gossip.config.Settings;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.spi.NodeServices;
import io.gossip.testing.PinnedSeeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Only settings, and never the application's labels, influence discovery and ownership.
 */
class LabelsTests {

	private static final List<String> KEYS = IntStream.range(0, 50).mapToObj((i) -> "job-" + i).toList();

	private Simulation world;

	private void start(Consumer<GossipConfig.Builder> settings) {
		GossipConfig.Builder config = GossipConfig.builder()
			.set(Settings.SERVICE, "orders")
			.set(Settings.HTTP_PORT, 8080);
		settings.accept(config);
		this.world = Simulation.builder().nodes(3).config(config.build()).build();
		this.world.nodes().forEach(SimulatedNode::cluster);
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
	}

	private GossipCluster cluster(int index) {
		return this.world.node(index).cluster();
	}

	private void assertThatAllAreCallableAndEachJobRunsOnce() {
		List<String> runs = new ArrayList<>();
		for (SimulatedNode node : this.world.nodes()) {
			KEYS.forEach((key) -> node.cluster().ownership().runIfOwner(key, () -> runs.add(key)));
		}
		assertThat(runs).containsExactlyInAnyOrderElementsOf(KEYS);
		assertThat(cluster(0).view().instancesOf("orders")).hasSize(3)
			.allSatisfy((member) -> assertThat(member.uri()).hasToString("http://127.0.0.1:8080"));
	}

	@ParameterizedTest
	@CsvSource({ "ownership,payments-team", "service,checkout", "ready,false", "service.ready,false",
			"service.status,beta", "service.revoked,no", "http.port,none", "http.host,a b", "http.secure,true",
			"started,yesterday", "gossip,yes", "GOSSIP.READY,false" })
	void aLabelReachesTheOthersAndChangesNothingElse(String key, String value) {
		start((config) -> config.metadata(key, value));
		assertThatAllAreCallableAndEachJobRunsOnce();
		assertThat(cluster(0).view().members())
			.allSatisfy((member) -> assertThat(member.metadata()).containsEntry(key, value));
	}

	@Test
	void clearingTheMetadataRemovesOnlyTheLabels() {
		start((config) -> config.metadata("version", "2"));
		Map<String, String> received = new TreeMap<>();
		cluster(1).updateMetadata((metadata) -> {
			received.putAll(metadata);
			metadata.clear();
		});
		this.world.run(Duration.ofSeconds(10));
		assertThatAllAreCallableAndEachJobRunsOnce();
		assertThat(received).containsExactly(Map.entry("version", "2"));
		assertThat(cluster(1).localMember().metadata()).doesNotContainKey("version");
	}

	@PinnedSeeds("A known fault: a change of a record that fits into no datagram can take seconds to arrive")
	@Test
	void labelsThatUseAllTheirRoomLeaveRoomForTheLibrary() {
		Map<String, String> labels = new TreeMap<>();
		IntStream.range(0, 256).forEach((i) -> labels.put("%04d".formatted(i), "x".repeat(16)));
		start((config) -> config.set(AdvancedSettings.MAX_METADATA_SIZE, 6144).set(Settings.METADATA, labels));
		assertThatIllegalArgumentException().isThrownBy(() -> cluster(1).putMetadata("0000", "x".repeat(17)));
		assertThatAllAreCallableAndEachJobRunsOnce();
		this.world.node(1).gossipNode().drain(Duration.ofSeconds(30));
		this.world.run(Duration.ofSeconds(1));
		assertThat(cluster(0).view().instancesOf("orders")).hasSize(2).doesNotContain(cluster(1).localMember());
	}

	@Test
	void anInstanceThatStartsOutOfServiceGetsCallsAndKeysOnceItIsUp() {
		start((config) -> config.set(Settings.INITIAL_STATUS, InstanceStatus.OUT_OF_SERVICE));
		assertThat(cluster(0).view().instancesOf("orders")).isEmpty();
		assertThat(cluster(0).ownership().ownerOf("job")).isEmpty();
		this.world.nodes().forEach((node) -> node.gossipNode().setInstanceStatus(InstanceStatus.UP));
		this.world.run(Duration.ofSeconds(10));
		assertThatAllAreCallableAndEachJobRunsOnce();
	}

	@Test
	void thePrefixOfTheLibraryIsRejectedAndNothingChanges() {
		start((config) -> config.metadata("version", "2"));
		Map<String, String> before = cluster(1).localMember().metadata();
		assertThatIllegalArgumentException().isThrownBy(() -> cluster(1).updateMetadata((metadata) -> {
			metadata.remove("version");
			metadata.put("gossip.ownership", "mine");
		})).withMessageContainingAll("gossip.ownership", "reserved");
		assertThat(cluster(1).localMember().metadata()).isEqualTo(before);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> GossipConfig.builder().metadata("gossip.service", "orders").build())
			.withMessageContainingAll("node.metadata", "gossip.service", "reserved");
	}

	@Test
	void libraryEntriesBeyondTheirLimitAreRejectedAndNothingChanges() {
		start((config) -> config.metadata("version", "2"));
		NodeServices services = this.world.node(1).gossipNode().services();
		Map<String, String> before = services.libraryMetadata();
		assertThatExceptionOfType(GossipException.LimitReached.class)
			.isThrownBy(() -> services.putLibraryMetadata(ServiceMetadata.CACHES, "x".repeat(4096)));
		assertThat(services.libraryMetadata()).isEqualTo(before);
		assertThatAllAreCallableAndEachJobRunsOnce();
	}

}
