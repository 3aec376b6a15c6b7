package io.gossip.boot;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.gossip.ClusterJobs;
import io.gossip.ClusterValues;
import io.gossip.ClusterView;
import io.gossip.Codec;
import io.gossip.Gauges;
import io.gossip.GossipCluster;
import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.Ownership;
import io.gossip.Readings;
import io.gossip.SharedGauge;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.discovery.GossipDiscoveryAutoConfiguration;
import io.gossip.boot.discovery.GossipServiceRegistryAutoConfiguration;
import io.gossip.boot.revocation.GossipRevocationAutoConfiguration;
import io.gossip.boot.values.GossipValuesAutoConfiguration;
import io.gossip.config.InstanceStatus;
import io.gossip.diagnostics.Diagnostics;
import io.gossip.node.GossipNode;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import io.gossip.testing.Eventually;
import io.gossip.testing.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls every method of the beans that applications inject, and of the objects that they
 * return, as the first use of the library in a constructor. The methods are found by
 * reflection, so that a new one is tested too.
 */
class FirstUseIT {

	/**
	 * Regular expressions for a method, and for the phase of the node after its call and
	 * the outcome. The first matching line applies.
	 */
	private static final String EXPECTED = """
			GossipCluster.localMember                       JOINED returns orders-1.*
			GossipCluster.view                              JOINED returns .*
			Member.uri                                      JOINED throws IllegalState.*until its server has started.*
			ClusterView.size                                JOINED returns 1
			(Member|ClusterView)\\..*                       JOINED returns .*
			ClusterValues.(get|all|entries|put|remove)      JOINED returns .*
			ClusterValues.*Async                            STOPPED fails with IllegalState.*ApplicationRunner.*
			Supplier.get                                    JOINED returns Flags.count=0.
			Topic.(publish|publishToAll|send)               STOPPED throws IllegalState.*ApplicationRunner.*
			Topic.*Async                                    STOPPED fails with IllegalState.*ApplicationRunner.*
			ClusterJobs.(runNow|pause|resume)               STOPPED throws IllegalState.*not during its startup.*
			ClusterJobs.runNowAsync                         STOPPED fails with IllegalState.*not during its startup.*
			Ownership.(owns|runIfOwner)                     STOPPED returns false
			Ownership.ownerOf                               STOPPED returns Optional.empty
			Readings.(all|top)                              STOPPED returns \\[]
			GossipNode.start                                JOINED returns null
			GossipNode.awaitJoined                          STOPPED returns false
			GossipNode.announcePause|Diagnostics.boundPort  STOPPED throws IllegalState.*ApplicationRunner.*
			Diagnostics.compareWith                         STOPPED fails with IllegalState.*ApplicationRunner.*
			Revocations.(revoke|reinstate)                  STOPPED throws IllegalState.*Call start.*
			Revocations.isRevoked                           STOPPED returns false
			.*DiscoveryClient.(getInstances|getServices)    JOINED returns .*
			DiscoveryClient.probe|.*reactiveProbe           JOINED returns .*
			Registration.getInstanceId                      STOPPED returns orders-1
			Registration.getHost                            STOPPED returns localhost
			.*                                              STOPPED returns .*
			""";

	/** It is valid as a key, a name, a prefix and a status. */
	private static final String TEXT = "up";

	private static final Member OTHER = Member.of("other", "127.0.0.1:1");

	/** Each parameter receives the first of these that has its type. */
	private static final List<Object> ARGUMENTS = List.of(TEXT, 1, 0.5, Duration.ofMillis(100), OTHER, OTHER.id(),
			MemberState.ALIVE, InstanceStatus.UP, Instant.EPOCH, Codec.string(), SharedGauge.of(TEXT, () -> 1),
			(Runnable) Thread::onSpinWait, (Consumer<?>) Objects::requireNonNull, (Predicate<?>) Objects::nonNull,
			(LongPredicate) (id) -> true, (Function<Instant, Instant>) (time) -> time.plusSeconds(60));

	private static final List<Class<?>> BEANS = List.of(GossipCluster.class, ClusterValues.class, TypedValues.class,
			Gauges.class, ClusterJobs.class, Ownership.class, GossipNode.class, Revocations.class,
			DiscoveryClient.class, ReactiveDiscoveryClient.class, Registration.class, ServiceRegistry.class);

	private static final Map<Class<?>, Function<ApplicationContext, Object>> RETURNED = Map.ofEntries(
			Map.entry(Member.class, (context) -> context.getBean(GossipCluster.class).localMember()),
			Map.entry(ClusterView.class, (context) -> context.getBean(GossipCluster.class).view()),
			Map.entry(Topic.class, (context) -> context.getBean(GossipCluster.class).topic(TEXT, Codec.string())),
			Map.entry(Subscription.class, (context) -> context.getBean(Ownership.class).watch(TEXT)),
			Map.entry(Readings.class, (context) -> context.getBean(Gauges.class).readings(TEXT)),
			Map.entry(Supplier.class, (context) -> context.getBean(TypedValues.class).bind(TEXT, Flags.class)),
			Map.entry(Diagnostics.class, (context) -> context.getBean(GossipNode.class).diagnostics()));

	/** The sample has one call for each type and expected outcome. */
	static Stream<Arguments> calls() {
		Set<String> outcomes = new HashSet<>();
		return Stream.concat(BEANS.stream(), RETURNED.keySet().stream())
			.flatMap((type) -> Stream.of(type.getMethods())
				.filter((method) -> method.getDeclaringClass() != Object.class)
				.filter((method) -> !Modifier.isStatic(method.getModifiers()))
				.filter((method) -> !method.isAnnotationPresent(Internal.class))
				.map((method) -> new Call(type, method)))
			.sorted(Comparator.comparing(Call::name))
			.filter((call) -> Sweep.Cases.isFull() || call.closesTheNode()
					|| outcomes.add(call.type() + call.expected()))
			.map((call) -> Arguments.argumentSet(call.name(), call));
	}

	@ParameterizedTest
	@MethodSource("calls")
	void theFirstUseInAConstructorWorksAsDocumentedOrNamesTheRemedy(Call call) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipValuesAutoConfiguration.class,
					GossipDiscoveryAutoConfiguration.class, GossipServiceRegistryAutoConfiguration.class,
					AutoServiceRegistrationAutoConfiguration.class, GossipRevocationAutoConfiguration.class))
			.withPropertyValues(TestNode.properties())
			.withPropertyValues("spring.application.name=orders", "gossip.node.name=orders-1")
			.withBean(Call.class, () -> call)
			.withBean(FirstUser.class)
			.withBean(Store.class)
			.run((context) -> {
				if (call.closesTheNode()) {
					assertThat(context).getFailure().hasStackTraceContaining("build a new one");
				}
				else {
					assertThat(context.getBean(FirstUser.class).outcome).as(call.name()).matches(call.expected());
					assertThat(TestNode.node(context).phase()).isEqualTo(NodePhase.JOINED);
				}
			});
	}

	record Call(Class<?> type, Method method) {

		String name() {
			return this.type.getSimpleName() + "." + this.method.getName();
		}

		boolean closesTheNode() {
			return name().equals("GossipNode.close");
		}

		String expected() {
			return EXPECTED.lines()
				.map((line) -> line.split(" +", 2))
				.filter((line) -> name().matches(line[0]))
				.findFirst()
				.orElseThrow()[1];
		}

		String make(ApplicationContext context) throws Exception {
			Object target = RETURNED.getOrDefault(this.type, (beans) -> beans.getBean(this.type)).apply(context);
			if (name().matches("ClusterJobs.(runNow.*|pause|resume)")) {
				((ClusterJobs) target).scheduleAtFixedRate(TEXT, Duration.ofHours(1), Objects::requireNonNull);
			}
			Object[] arguments = Stream.of(this.method.getParameterTypes())
				.map((parameter) -> argumentFor(parameter, context))
				.toArray();
			try {
				return "returns " + await(this.method.invoke(target, arguments));
			}
			catch (InvocationTargetException ex) {
				return "throws " + describe(ex.getCause());
			}
			catch (ExecutionException ex) {
				return "fails with " + describe(ex.getCause());
			}
		}

		private Object argumentFor(Class<?> parameter, ApplicationContext context) {
			if (parameter == Class.class) {
				return (this.type == TypedValues.class) ? Flags.class : MemberEvent.class;
			}
			return ARGUMENTS.stream()
				.filter((value) -> ClassUtils.isAssignableValue(parameter, value))
				.findFirst()
				.orElseGet(() -> context.getBean(parameter));
		}

		private static Object await(Object result) throws Exception {
			if (result instanceof Flux<?> flux) {
				return await(flux.collectList());
			}
			if (result instanceof Mono<?> mono) {
				return await(mono.toFuture());
			}
			return (result instanceof CompletionStage<?> stage)
					? stage.toCompletableFuture().get(Eventually.LIMIT.toMillis(), TimeUnit.MILLISECONDS) : result;
		}

		private static String describe(Throwable failure) {
			return failure.getClass().getSimpleName() + ": " + failure.getMessage();
		}

	}

	record Flags(int count) {
	}

	static class FirstUser {

		private final String outcome;

		FirstUser(Call call, ApplicationContext context) throws Exception {
			String result = call.make(context);
			this.outcome = TestNode.node(context).phase() + " " + result.replace('\n', ' ');
		}

	}

	static class Store implements RevocationStore {

		@Override
		public RevocationList read() {
			return new RevocationList(1,
					new TreeMap<>(Map.of(TEXT, new Revocation(TEXT, Instant.EPOCH, "operator", "retired"))));
		}

		@Override
		public boolean replace(RevocationList expected, RevocationList next) {
			return true;
		}

	}

}
