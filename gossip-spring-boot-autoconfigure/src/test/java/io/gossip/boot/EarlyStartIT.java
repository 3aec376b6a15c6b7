package io.gossip.boot;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.gossip.ClusterJobs;
import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.MessagesMissed;
import io.gossip.NodePhase;
import io.gossip.Ownership;
import io.gossip.ServiceMetadata;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.SeedProvider;
import io.gossip.node.GossipNode;
import io.gossip.testing.TestKeys;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MeterRegistryCustomizer;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Real applications whose beans need the cluster while they are being created. */
class EarlyStartIT {

	private static final String QUOTES = "--spring.application.name=quotes";

	/** Nobody calls this instance, so it only names a port. */
	@AutoClose
	private final ConfigurableApplicationContext quotes = TestNode.run(Object.class, QUOTES,
			"--gossip.node.name=quotes", "--gossip.discovery.port=80");

	private final GossipCluster cluster = TestNode.cluster(this.quotes);

	/** Starts an application, one of whose beans runs the code when it is created. */
	private ConfigurableApplicationContext start(Consumer<ApplicationContext> constructor, String... arguments) {
		return TestNode.application(Orders.class)
			.web(WebApplicationType.NONE)
			.properties("spring.application.name=orders", "gossip.node.name=orders",
					"gossip.seeds=" + this.cluster.localMember().address())
			.initializers((GenericApplicationContext context) -> context.registerBean("early", String.class, () -> {
				constructor.accept(context);
				return "";
			}))
			.run(arguments);
	}

	@Test
	void aFeignCallFromAConstructorFindsAnInstance() {
		try (ConfigurableApplicationContext server = TestNode.web(Quotes.class, QUOTES)) {
			start((context) -> assertThat(context.getBean(QuoteClient.class).quote()).isEqualTo("hello"),
					TestNode.ALL_AUTO_CONFIGURATIONS, TestNode.seed(server))
				.close();
		}
	}

	static Stream<Named<Function<ApplicationContext, Object>>> uses() {
		return Stream.of(
				Named.of("value", (context) -> context.getBean(ClusterValues.class).get("flags.count").orElse("0")),
				Named.of("record",
						(context) -> context.getBean(TypedValues.class).bind("flags", Flags.class).get().count()),
				Named.of("view", (context) -> context.getBean(GossipCluster.class).view().instancesOf("quotes").size()),
				Named.of("client", (context) -> context.getBean(DiscoveryClient.class).getInstances("quotes").size()),
				Named.of("reactive",
						(context) -> context.getBean(ReactiveDiscoveryClient.class)
							.getInstances("quotes")
							.count()
							.block()));
	}

	@ParameterizedTest
	@MethodSource("uses")
	void theFirstUseStartsTheNodeAndCreatesNoOtherBeanOfTheApplication(Function<ApplicationContext, Object> use) {
		this.cluster.values().put("flags.count", "1");
		try (ConfigurableApplicationContext orders = start((context) -> {
			assertThat(use.apply(context)).hasToString("1");
			assertThat(((GenericApplicationContext) context).getBeanFactory().getSingletonNames())
				.doesNotContain("labels", "recorder", "news");
		})) {
			assertThat(TestNode.cluster(orders).localMember().metadata()).containsEntry("color", "blue");
		}
	}

	@Test
	void theNameOfTheLocalMemberCanBeACommonTagOfAllMeters() {
		try (ConfigurableApplicationContext orders = TestNode.web(Tagged.class, TestNode.seed(this.quotes),
				TestNode.ALL_AUTO_CONFIGURATIONS)) {
			Member self = TestNode.cluster(orders).localMember();
			assertThat(orders.getBean(MeterRegistry.class)
				.get("gossip.members")
				.tags("member", self.name(), "state", "alive")
				.gauge()
				.value()).isEqualTo(2);
			assertThat(self.uri().getPort()).hasToString(orders.getEnvironment().getProperty("local.server.port"));
		}
	}

	@Test
	void thePortAndTheContributedLabelsFollowInUpdates() {
		List<MemberEvent> events = new CopyOnWriteArrayList<>();
		this.cluster.subscribe(MemberEvent.class, events::add);
		try (ConfigurableApplicationContext orders = TestNode.web(Tagged.class, TestNode.seed(this.quotes),
				TestNode.ALL_AUTO_CONFIGURATIONS)) {
			TestNode.await("the update",
					() -> events.stream()
						.anyMatch((event) -> event instanceof MemberEvent.Updated
								&& event.member().metadata().containsKey("color")
								&& event.member().uri().equals(TestNode.cluster(orders).localMember().uri())));
			assertThat(events.get(0).member().metadata()).doesNotContainKeys("color", ServiceMetadata.HTTP_PORT);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aSeedProviderReadsItsOwnAddressWithoutWaitingForTheJoin(boolean startsEarly) {
		List<NodePhase> phases = new CopyOnWriteArrayList<>();
		TestNode.application(Object.class)
			.web(WebApplicationType.NONE)
			.initializers((GenericApplicationContext context) -> {
				context.registerBean(SeedProvider.class, () -> () -> {
					Member self = context.getBean(GossipCluster.class).localMember();
					phases.add(TestNode.node(context).phase());
					return List.of(self.address().toString());
				});
				if (startsEarly) {
					context.registerBean(Member.class, () -> context.getBean(GossipCluster.class).localMember());
				}
			})
			.run("--gossip.security.key=" + TestKeys.KEY, "--gossip.join.required=true")
			.close();
		assertThat(phases).startsWith(NodePhase.JOINING);
	}

	@Test
	void theLocalMemberDoesNotRestartANodeThatHasFailedToJoin() {
		TestNode.node(this.quotes).halt();
		assertThatException().isThrownBy(() -> start((context) -> {
			GossipCluster own = context.getBean(GossipCluster.class);
			assertThatExceptionOfType(GossipJoinFailedException.class).isThrownBy(own::localMember);
			throw new IllegalStateException("planted by " + own.localMember().name());
		}, "--gossip.join.required=true", "--gossip.join.timeout=100ms")).withStackTraceContaining("planted by orders");
	}

	@Test
	void aJobThatIsNotDeclaredOrHasNoOwnerYetCannotBeRequested() {
		start((context) -> {
			ClusterJobs jobs = context.getBean(ClusterJobs.class);
			assertThatIllegalArgumentException().isThrownBy(() -> jobs.runNow("report"))
				.withMessageContaining("@ClusterScheduled");
			jobs.scheduleAtFixedRate("report", Duration.ofHours(1), Objects::requireNonNull);
			context.getBean(GossipCluster.class).view();
			assertThatException().isThrownBy(() -> jobs.runNow("report"))
				.withMessageContaining("not during its startup");
		}).close();
	}

	@Test
	void injectingBindingAndSubscribingStartNothing() {
		start((context) -> {
			context.getBean(TypedValues.class).bind("flags", Flags.class);
			context.getBean(ClusterValues.class).subscribe(Objects::requireNonNull);
			context.getBean(GossipCluster.class).subscribe(Objects::requireNonNull);
			context.getBean(DiscoveryClient.class);
			assertThat(TestNode.node(context).phase()).isEqualTo(NodePhase.STOPPED);
		}).close();
	}

	@Test
	void listenersThatAreCreatedLaterMissNoEvent() {
		this.cluster.values().put("flag", "on");
		try (ConfigurableApplicationContext orders = start((context) -> {
			context.getBean(ClusterValues.class).get("flag");
			TestNode.awaitAlive(this.quotes, 2);
			Topic<String> news = this.cluster.topic("news", Codec.string());
			news.publish("to all");
			news.send(TestNode.cluster(context).localMember(), "to you");
		})) {
			List<String> seen = orders.getBean(Recorder.class).seen;
			TestNode.await("all events", () -> seen.size() == 6);
			assertThat(seen).containsExactlyInAnyOrder("Joined quotes", "directly Joined quotes", "flag", "JOINED",
					"to all", "to you");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theInstanceGetsNoCallsOrKeysBeforeItsNormalStart(boolean readiness) {
		try (ConfigurableApplicationContext orders = start((context) -> {
			Ownership ownership = context.getBean(Ownership.class);
			context.getBean(ClusterValues.class).get("flag");
			TestNode.awaitAlive(this.quotes, 2);
			TestNode.await("the end of the settling time", () -> "keys"
				.equals(TestNode.cluster(context).localMember().metadata().get(ServiceMetadata.OWNERSHIP)));
			assertThat(this.cluster.view().instancesOf("orders")).isEmpty();
			assertThat(ownership.owns("report")).isFalse();
		}, "--gossip.discovery.readiness=" + readiness, "--gossip.discovery.port=8080",
				"--gossip.ownership.settling-time=0s")) {
			TestNode.await("an instance", () -> this.cluster.view().instancesOf("orders").size() == 1);
			TestNode.await("the key", () -> orders.getBean(Ownership.class).owns("report"));
		}
	}

	@Test
	void aUseAfterAFailedStartDoesNotStartTheNodeAgain() {
		List<Object> beans = new ArrayList<>();
		assertThatException().isThrownBy(() -> start((context) -> {
			beans.add(context.getBean(GossipNode.class));
			beans.add(context.getBean(GossipCluster.class));
			context.getBean(GossipCluster.class).view();
			throw new IllegalStateException("the port is in use");
		}));
		((GossipCluster) beans.getLast()).view();
		assertThat(((GossipNode) beans.getFirst()).phase()).isEqualTo(NodePhase.STOPPED);
	}

	@Test
	void ifTheStartFailsLaterTheNodeLeaves() {
		assertThatException().isThrownBy(() -> start((context) -> {
			context.getBean(ClusterValues.class).get("flag");
			throw new IllegalStateException("planted");
		})).withStackTraceContaining("planted");
		TestNode.await("Left", () -> this.cluster.view().count(MemberState.LEFT) == 1);
	}

	record Flags(int count) {
	}

	@FeignClient("quotes")
	interface QuoteClient {

		@GetMapping("/quote")
		String quote();

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@RestController
	static class Quotes {

		@GetMapping("/quote")
		String quote() {
			return "hello";
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableFeignClients(clients = QuoteClient.class)
	static class Orders {

		@Bean
		Recorder recorder(GossipCluster cluster) {
			return new Recorder(cluster);
		}

		@Bean
		MemberMetadataContributor labels(Recorder recorder) {
			return (metadata) -> metadata.put("color", "blue");
		}

		@Bean
		Topic<String> news(GossipCluster cluster) {
			return cluster.topic("news", Codec.string());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Tagged {

		@Bean
		MemberMetadataContributor labels() {
			return (metadata) -> metadata.put("color", "blue");
		}

		@Bean
		MeterRegistryCustomizer<MeterRegistry> memberTag(GossipCluster cluster) {
			return (registry) -> registry.config().commonTags("member", cluster.localMember().name());
		}

	}

	static class Recorder {

		private final List<String> seen = new CopyOnWriteArrayList<>();

		Recorder(GossipCluster cluster) {
			cluster.subscribe(MemberEvent.Joined.class,
					(event) -> this.seen.add("directly Joined " + event.member().name()));
		}

		@EventListener
		void on(MemberEvent.Joined event) {
			this.seen.add("Joined " + event.member().name());
		}

		@EventListener
		void on(ClusterValueChanged change) {
			this.seen.add(change.key());
		}

		@EventListener
		void on(TopicMessage<String> message) {
			this.seen.add(message.payload());
		}

		@EventListener
		void on(MessagesMissed missed) {
			this.seen.add(missed.cause().name());
		}

	}

}
