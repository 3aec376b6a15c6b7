package io.gossip.boot.endpoint;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.Simulation;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class PrometheusTargetsEndpointTests {

	@Test
	void aLabelCannotReplaceAnEntryOfTheLibraryThatHasTheSameNameInPrometheus() {
		GossipConfig config = GossipConfig.builder()
			.set(Settings.SERVICE, "orders")
			.set(Settings.HTTP_HOST, "2001:db8::1")
			.set(Settings.HTTP_PORT, 8080)
			.metadata("gossip_service", "payments")
			.build();
		Simulation world = Simulation.builder().nodes(1).config(config).build();
		GossipCluster cluster = world.node(0).cluster();
		world.startAll();
		world.run(Duration.ofSeconds(1));

		Map<String, Object> target = new PrometheusTargetsEndpoint(cluster::view, (member) -> true).targets(null)
			.get(0);

		assertThat(target).containsEntry("targets", List.of("[2001:db8::1]:8080"));
		assertThat(target.get("labels")).asInstanceOf(InstanceOfAssertFactories.MAP)
			.containsEntry("__meta_gossip_metadata_gossip_service", "orders");
	}

	private static List<Object> namesOfTargets(Map<String, String> entries, Predicate<Member> mayCall) {
		Simulation world = Simulation.builder()
			.nodes(2)
			.config(GossipConfig.builder().set(Settings.SERVICE, "orders").set(Settings.HTTP_PORT, 8080).build())
			.build();
		GossipCluster cluster = world.node(0).cluster();
		world.node(1).gossipNode().services().updateLibraryMetadata((metadata) -> metadata.putAll(entries));
		world.startAll();
		world.run(Duration.ofSeconds(10));
		assertThat(cluster.view().members()).hasSize(2)
			.anyMatch((member) -> member.metadata().entrySet().containsAll(entries.entrySet()));
		return namesOf(new PrometheusTargetsEndpoint(cluster::view, mayCall));
	}

	private static List<Object> namesOf(PrometheusTargetsEndpoint endpoint) {
		return endpoint.targets(null)
			.stream()
			.<Object>map((target) -> ((Map<?, ?>) target.get("labels")).get("__meta_gossip_name"))
			.toList();
	}

	@ParameterizedTest
	@CsvSource({ "address,evil.example/x?", "address,user@evil.example", "port,80/x", "port,0", "scheme,file" })
	void aMemberWithAnInvalidManagementAddressIsLeftOut(String key, String value) {
		assertThat(namesOfTargets(Map.of("gossip.management." + key, value), (member) -> true))
			.containsExactly("node-0");
	}

	@Test
	void aRevokedMemberIsLeftOut() {
		assertThat(namesOfTargets(Map.of(), (member) -> !member.name().equals("node-1"))).containsExactly("node-0");
	}

	@ParameterizedTest
	@CsvSource({ "gossip.status,OUT_OF_SERVICE", "gossip.unregistered,true", "gossip.management.address,admin_1" })
	void aMemberStaysListedEvenIfItGetsNoCalls(String key, String value) {
		assertThat(namesOfTargets(Map.of(key, value), (member) -> true)).containsExactly("node-0", "node-1");
	}

	@Test
	void aMemberThatHasNotPresentedItsCertificateIsLeftOut() {
		ClusterView view = ClusterView.of(Stream.of("invented", "real")
			.map((name) -> Member.of(name, "10.0.0.7:7946", Map.of(ServiceMetadata.MANAGEMENT_PORT, "8081")))
			.map((member) -> new MemberStatus(member, MemberState.ALIVE, 1))
			.toArray(MemberStatus[]::new));
		assertThat(namesOf(new PrometheusTargetsEndpoint(() -> new AwaitingView(view, "invented"), (member) -> true)))
			.containsExactly("real");
	}

	/**
	 * A view in which one member has yet to present its certificate, which no simulation
	 * has.
	 */
	private record AwaitingView(ClusterView view, String awaited) implements ClusterView {

		@Override
		public boolean awaitsCertificate(Member member) {
			return member.name().equals(this.awaited);
		}

		@Override
		public List<Member> members() {
			return this.view.members();
		}

		@Override
		public List<MemberStatus> all() {
			return this.view.all();
		}

		@Override
		public Optional<MemberStatus> find(NodeId id) {
			return this.view.find(id);
		}

		@Override
		public int count(MemberState state) {
			return this.view.count(state);
		}

		@Override
		public long hash() {
			return this.view.hash();
		}

		@Override
		public long version() {
			return this.view.version();
		}

	}

}
