package io.gossip.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.Address;
import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.NodePhase;
import io.gossip.Ownership;
import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.endpoint.GossipEndpointAutoConfiguration;
import io.gossip.boot.jobs.GossipJobsAutoConfiguration;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.runtime.NodeRuntime;
import io.gossip.internal.runtime.StandaloneTransport;
import io.gossip.internal.transport.EventLoopScheduler;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.Sweep;
import io.gossip.testing.TemporaryHome;
import io.gossip.testing.TestKeys;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** An instance that would work beside its cluster does not start. */
@ExtendWith(OutputCaptureExtension.class)
class StrayInstanceIT {

	private static final String KEY = "--gossip.security.key=" + TestKeys.KEY;

	private static final String OTHER_KEY = "--gossip.security.key=" + TestKeys.OTHER_KEY;

	private static final String DEPLOYED = "--spring.main.cloud-platform=kubernetes";

	private static final String LONG_JOIN_ATTEMPTS = "--gossip.advanced.join.attempt-timeout=1m";

	private static final AtomicInteger RUNS = new AtomicInteger();

	private static ConfigurableApplicationContext run(Class<?> source, String... arguments) {
		return TestNode.application(source)
			.web(WebApplicationType.NONE)
			.properties("spring.application.name=orders", "gossip.advanced.join.attempt-timeout=2s",
					"gossip.cache.names=" + ((source == WithCache.class) ? "prices" : ""),
					"spring.jmx.enabled=" + (source == WithWritableValues.class),
					"management.endpoints.jmx.exposure.include=gossipvalues",
					"management.endpoint.gossipvalues.access=unrestricted")
			.run(arguments);
	}

	private static Class<?> nested(String name) {
		return ClassUtils.resolveClassName(StrayInstanceIT.class.getName() + "$" + name, null);
	}

	private static void becomeAnotherUser() throws IOException {
		System.setProperty("user.home", Files.createDirectory(TemporaryHome.path().resolve("other")).toString());
	}

	@ParameterizedTest
	@ValueSource(strings = { "${SEEDS:}", "${A:},${B:}", "localhost:1,${PEER:}" })
	void anUnsetVariableDoesNotMakeADeployedInstanceAClusterOfOne(String seeds, CapturedOutput output) {
		assertThatException().isThrownBy(() -> run(Plain.class, DEPLOYED, KEY, "--gossip.seeds=" + seeds));
		assertThat(output).contains("APPLICATION FAILED TO START", "Set the variable");
	}

	@ParameterizedTest
	@ValueSource(strings = { "${SEEDS:}", "${A:},${B:}" })
	void onlyBlankSeedsStartOnALaptopButNotWithAKey(String seeds) {
		try (ConfigurableApplicationContext instance = run(Plain.class, "--gossip.seeds=" + seeds)) {
			assertThat(instance.isRunning()).isTrue();
		}
		assertThatException().isThrownBy(() -> run(Plain.class, KEY, "--gossip.seeds=" + seeds))
			.withStackTraceContaining("Set the variable");
	}

	@Test
	void aTrailingCommaAndAnEmptyPlaceholderAmongTheSeedsAreIgnored() {
		try (ConfigurableApplicationContext seed = run(Plain.class);
				ConfigurableApplicationContext instance = run(Plain.class, TestNode.seed(seed) + ", ${PEER:},")) {
			TestNode.awaitAlive(instance, 2);
		}
	}

	@Test
	void aNodeThatBreaksWhileItJoinsFailsTheStart() {
		// No callback of an application can break the engine, so this needs the
		// internals.
		NodeRuntime[] runtime = new NodeRuntime[1];
		SeedProvider breaking = () -> {
			runtime[0].tell((engine, nowNanos) -> {
				throw new NoSuchMethodError("planted");
			});
			return List.of();
		};
		runtime[0] = new NodeRuntime(GossipConfig.defaults(), breaking,
				new EventLoopScheduler("gossip-broken", null, false, null), new StandaloneTransport(),
				GossipEngine::new, new Counters());
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
			.withBean(GossipNode.class, () -> GossipNode.of(runtime[0]))
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("mixed versions")
				.hasRootCauseMessage("planted"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, WithJob.class, WithEarlyStart.class })
	void aWrongKeyFailsTheStartBeforeAnyJobRuns(Class<?> source, CapturedOutput output) {
		RUNS.set(0);
		try (ConfigurableApplicationContext seed = run(Plain.class, KEY)) {
			assertThatException().isThrownBy(() -> run(source, OTHER_KEY, TestNode.seed(seed)))
				.withRootCauseInstanceOf(GossipException.NotTrusted.class);
			assertThat(output).contains("APPLICATION FAILED TO START", "set the same gossip.security.key");
			assertThat(RUNS).hasValue(0);
			assertThat(TestNode.relevantWarnings(seed)).isEmpty();
		}
	}

	@Test
	void aMissingKeyFailsTheStartOfAnInstanceWithAJob() {
		try (ConfigurableApplicationContext seed = run(Plain.class, KEY)) {
			assertThatException().isThrownBy(() -> run(WithJob.class, TestNode.seed(seed)))
				.withRootCauseInstanceOf(GossipException.NotTrusted.class);
		}
	}

	@Test
	void anEarlyStartWithAWrongKeyFailsAtOnceAndForGood() {
		List<Throwable> caught = new ArrayList<>();
		List<NodePhase> phases = new ArrayList<>();
		try (ConfigurableApplicationContext seed = run(Plain.class, KEY)) {
			assertThatException().isThrownBy(() -> TestNode.application(Plain.class)
				.web(WebApplicationType.NONE)
				.initializers(
						(GenericApplicationContext context) -> context.registerBean("early", Boolean.class, () -> {
							caught.add(Assertions.catchThrowable(context.getBean(GossipCluster.class)::view));
							return phases.add(TestNode.node(context).phase());
						}))
				.run(OTHER_KEY, TestNode.seed(seed))).withRootCauseInstanceOf(GossipException.NotTrusted.class);
			assertThat(caught.get(0)).isInstanceOf(GossipException.NotTrusted.class);
			assertThat(phases).containsExactly(NodePhase.STOPPED);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void afterARefusalOnlyAMemberThatHasFinishedItsStartLetsAnInstanceIn(boolean isStarting) {
		try (ConfigurableApplicationContext old = run(Plain.class, KEY);
				ConfigurableApplicationContext sibling = run(Plain.class, OTHER_KEY)) {
			// The sibling is listed only once the old seed has refused the instance.
			AtomicBoolean isListed = new AtomicBoolean();
			Address siblingAddress = TestNode.cluster(sibling).localMember().address();
			try (GossipNode starting = GossipNode.builder()
				.config(TestNode.node(sibling).config())
				.seedProvider(() -> List.of(isListed.get() ? siblingAddress.toString()
						: TestNode.cluster(old).localMember().address().toString()))
				.build()) {
				TestNode.node(sibling)
					.services()
					.putLibraryMetadata(ServiceMetadata.NOT_READY, isStarting ? "starting" : null);
				starting.start();
				assertThatExceptionOfType(GossipException.NotTrusted.class)
					.isThrownBy(() -> starting.awaitJoined(Eventually.LIMIT));
				isListed.set(true);
				TestNode.await("the join", () -> starting.phase() == NodePhase.JOINED);
				starting.cluster().values().put("after", "the join");
				assertThat(Assertions.catchThrowable(() -> starting.awaitJoined(Duration.ZERO)) != null)
					.isEqualTo(isStarting);
				TestNode.node(sibling).services().putLibraryMetadata(ServiceMetadata.NOT_READY, null);
				TestNode.await("the admission",
						() -> Assertions.catchThrowable(() -> starting.awaitJoined(Duration.ZERO)) == null);
			}
		}
	}

	/**
	 * The seeds are asked in random order, so half of the starts meet the sibling first.
	 */
	@ParameterizedTest
	@Sweep(sample = "Plain", rest = "WithEarlyStart")
	void anInstanceThatMeetsAStartingSiblingFirstStillAsksTheOldSeed(String source) {
		try (ConfigurableApplicationContext old = run(Plain.class, KEY)) {
			for (int i = 0; i < 6; i++) {
				try (ConfigurableApplicationContext sibling = starting(OTHER_KEY)) {
					String seeds = TestNode.seed(old) + "," + TestNode.cluster(sibling).localMember().address();
					Throwable failure = Assertions
						.catchThrowable(() -> run(nested(source), OTHER_KEY, seeds, LONG_JOIN_ATTEMPTS).close());
					// It would wait for the refused instance to confirm its leave.
					TestNode.node(sibling).halt();
					assertThat(failure).hasRootCauseInstanceOf(GossipException.NotTrusted.class);
				}
			}
		}
	}

	/** A tenth of the attempt timeout would outlast the join timeout. */
	@Test
	void aColdStartWaitsNeitherForASeedThatIsDownNorForOneThatIsStarting() {
		try (ConfigurableApplicationContext first = starting(KEY);
				ConfigurableApplicationContext second = starting(KEY);
				ConfigurableApplicationContext instance = run(Plain.class, KEY,
						TestNode.seed(first) + ",127.0.0.1:1," + TestNode.cluster(second).localMember().address(),
						"--gossip.advanced.join.attempt-timeout=10m", "--gossip.join.required=true")) {
			TestNode.awaitAlive(instance, 3);
		}
	}

	private static ConfigurableApplicationContext starting(String key) {
		ConfigurableApplicationContext instance = run(Plain.class, key);
		TestNode.node(instance).services().putLibraryMetadata(ServiceMetadata.NOT_READY, "starting");
		return instance;
	}

	@Test
	void anOptionalSeedCanRefuseAnInstanceToo() {
		String optional;
		try (ConfigurableApplicationContext seed = run(Plain.class, KEY)) {
			optional = TestNode.seed(seed).replace("=", "=optional:");
			assertThatException().isThrownBy(() -> run(WithJob.class, OTHER_KEY, optional))
				.withRootCauseInstanceOf(GossipException.NotTrusted.class);
		}
		try (ConfigurableApplicationContext first = run(WithJob.class, OTHER_KEY, optional)) {
			assertThat(first.isRunning()).isTrue();
		}
	}

	@Test
	void aRefusalDoesNotCountIfAnotherSeedLetsTheInstanceIn() {
		try (ConfigurableApplicationContext stale = run(Plain.class, OTHER_KEY);
				ConfigurableApplicationContext seed = run(Plain.class, KEY);
				ConfigurableApplicationContext instance = run(WithJob.class, KEY,
						TestNode.seed(stale) + "," + TestNode.cluster(seed).localMember().address())) {
			TestNode.awaitAlive(instance, 2);
		}
	}

	@ParameterizedTest
	@Sweep(sample = "WithCache", rest = { "WithJob", "WithLateJob" })
	void anotherUsersSeedFailsTheStartOfAnInstanceThatNeedsItsCluster(String source, CapturedOutput output)
			throws IOException {
		try (ConfigurableApplicationContext seed = run(Plain.class)) {
			becomeAnotherUser();
			assertThatException().isThrownBy(() -> run(nested(source), TestNode.seed(seed)));
			assertThat(output).contains("APPLICATION FAILED TO START", "another gossip.transport.port")
				.doesNotContainPattern("key [0-9a-f]{4}");
		}
	}

	@Test
	void anotherUsersSeedIsOnlyAWarningForOtherInstances() throws IOException {
		try (ConfigurableApplicationContext seed = run(Plain.class)) {
			becomeAnotherUser();
			try (ConfigurableApplicationContext instance = run(Plain.class, TestNode.seed(seed))) {
				assertThat(TestNode.relevantWarnings(instance)).singleElement()
					.asString()
					.contains("another gossip.transport.port", "bind-address to 127.0.0.1");
				assertThat(TestNode.cluster(instance).view().size()).isOne();
			}
		}
	}

	@Test
	void twoProjectsOfOneUserStartSideBySide() {
		try (ConfigurableApplicationContext seed = run(WithJob.class);
				ConfigurableApplicationContext other = run(WithJob.class, "--gossip.cluster=mail",
						TestNode.seed(seed))) {
			TestNode.await("the diagnosis",
					() -> TestNode.relevantWarnings(other).toString().contains("belongs to another cluster"));
		}
	}

	@ParameterizedTest
	@Sweep(sample = "WithLateJob", rest = { "WithJob", "WithCache" })
	void aDeployedInstanceThatNeedsItsClusterDoesNotStartInProtectedMode(String source, CapturedOutput output) {
		assertThatException().isThrownBy(() -> run(nested(source), DEPLOYED));
		assertThat(output).contains("APPLICATION FAILED TO START", "gossip.seeds", "gossip.security.key",
				"gossip.enabled=false", "spring.main.cloud-platform=none");
	}

	@ParameterizedTest
	@CsvSource({ "WithJob, scheduled jobs", "WithLateJob, scheduled jobs", "WithCache, shared caches",
			"WithOwnership, own all keys", "WithWritableValues, accepts changes" })
	void aKeyDoesNotLetADeployedInstanceStartAloneThatNeedsItsCluster(String source, String reason,
			CapturedOutput output) {
		assertThatException().isThrownBy(() -> run(nested(source), DEPLOYED, KEY,
				"--gossip.seeds=${UNSET_SEEDS:localhost:1}", TestNode.SHORT_JOIN_ATTEMPTS));
		assertThat(output)
			.contains("APPLICATION FAILED TO START", reason, "names itself", "gossip.ownership.enabled=false")
			.doesNotContain("the same gossip.security.key");
	}

	@ParameterizedTest
	@Sweep(sample = "WithOwnership", rest = { "WithJob", "WithCache", "WithWritableValues" })
	void aDeployedSoleSeedStartsIfItsSeedsCouldLeadToOthers(String source) throws IOException {
		Path seeds = Files.writeString(TemporaryHome.path().resolve("seeds"), "127.0.0.1:1");
		try (ConfigurableApplicationContext instance = run(nested(source), DEPLOYED, KEY,
				"--gossip.seeds=file:" + seeds)) {
			assertThat(instance.isRunning()).isTrue();
		}
	}

	@ParameterizedTest
	@Sweep(sample = { "WithJob, gossip.enabled", "WithOwnership, gossip.ownership.enabled" },
			rest = { "WithJob, gossip.ownership.enabled", "WithWritableValues, gossip.enabled" })
	void aDeployedInstanceStartsAloneIfItIsSetUpForThat(String source, String property) {
		try (ConfigurableApplicationContext instance = run(nested(source), DEPLOYED, KEY, "--" + property + "=false")) {
			assertThat(instance.isRunning()).isTrue();
		}
	}

	@Test
	void seedsFromAProviderWithoutAKeyAreToldHowToRunOnALaptop() {
		assertThatException().isThrownBy(() -> GossipNode.builder().seedProvider(List::of).start())
			.withMessageContaining("gossip.enabled=false");
	}

	@ParameterizedTest
	@ValueSource(strings = { KEY, "--no-key" })
	void aDeployedInstanceWithNoneOfTheseFeaturesStarts(String key) {
		try (ConfigurableApplicationContext instance = run(Plain.class, DEPLOYED, key)) {
			assertThat(instance.isRunning()).isTrue();
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Plain {

	}

	@Configuration(proxyBeanMethods = false)
	static class WithOwnership {

		WithOwnership(Ownership ownership) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipEndpointAutoConfiguration.class)
	static class WithWritableValues {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipJobsAutoConfiguration.class)
	static class WithJob {

		@ClusterScheduled(fixedRate = 100)
		void sweep() {
			RUNS.incrementAndGet();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class WithEarlyStart {

		WithEarlyStart(GossipCluster cluster) {
			cluster.view();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class WithLateJob {

		@EventListener
		void schedule(ApplicationReadyEvent event) {
			event.getApplicationContext()
				.getBean(GossipCluster.class)
				.jobs()
				.schedule("late", (time) -> time.plus(Duration.ofHours(1)), (time) -> RUNS.incrementAndGet());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class WithCache {

	}

}
