package io.gossip.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.runtime.NodeRuntime;
import io.gossip.internal.runtime.StandaloneTransport;
import io.gossip.internal.transport.EventLoopScheduler;
import io.gossip.node.GossipNode;
import io.gossip.testing.TemporaryHome;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** An instance that would work beside its cluster does not start. */
@ExtendWith(OutputCaptureExtension.class)
class StrayInstanceIT {

	private static final String KEY = "--gossip.security.key=" + TestKeys.KEY;

	private static final String OTHER_KEY = "--gossip.security.key=" + TestKeys.OTHER_KEY;

	private static final String DEPLOYED = "--spring.main.cloud-platform=kubernetes";

	private static final AtomicInteger RUNS = new AtomicInteger();

	private static ConfigurableApplicationContext run(Class<?> source, String... arguments) {
		return TestNode.application(source)
			.web(WebApplicationType.NONE)
			.properties("spring.application.name=orders", "gossip.advanced.join.attempt-timeout=2s",
					"gossip.cache.names=" + ((source == WithCache.class) ? "prices" : ""))
			.run(arguments);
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
	@ValueSource(classes = { WithJob.class, WithCache.class, WithLateJob.class })
	void anotherUsersSeedFailsTheStartOfAnInstanceThatNeedsItsCluster(Class<?> source, CapturedOutput output)
			throws IOException {
		try (ConfigurableApplicationContext seed = run(Plain.class)) {
			becomeAnotherUser();
			assertThatException().isThrownBy(() -> run(source, TestNode.seed(seed)));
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
	@ValueSource(classes = { WithJob.class, WithCache.class, WithLateJob.class })
	void aDeployedInstanceThatNeedsItsClusterDoesNotStartInProtectedMode(Class<?> source, CapturedOutput output) {
		assertThatException().isThrownBy(() -> run(source, DEPLOYED));
		assertThat(output).contains("APPLICATION FAILED TO START", "gossip.seeds", "gossip.security.key",
				"gossip.enabled=false", "spring.main.cloud-platform=none");
	}

	@ParameterizedTest
	@ValueSource(strings = { KEY, "--gossip.enabled=false", "--gossip.ownership.enabled=false" })
	void aDeployedInstanceWithAJobStartsIfItIsSetUpForThat(String argument) {
		try (ConfigurableApplicationContext instance = run(WithJob.class, DEPLOYED, argument)) {
			assertThat(instance.isRunning()).isTrue();
		}
	}

	@Test
	void aDeployedInstanceWithoutJobsOrSharedCachesStarts() {
		try (ConfigurableApplicationContext instance = run(Plain.class, DEPLOYED)) {
			assertThat(instance.isRunning()).isTrue();
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Plain {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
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
