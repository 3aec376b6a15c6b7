package io.gossip.boot;

import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import io.gossip.ClusterValues;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.MemberEvent;
import io.gossip.NodePhase;
import io.gossip.Ownership;
import io.gossip.Topic;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.revocation.Revocations;
import org.awaitility.Awaitility;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests nodes in applications with several contexts, and several applications in one JVM.
 */
class ContextHierarchyIT {

	/** The threads of Reactor and of the HTTP client, which all tests share. */
	private static final String SHARED_THREADS = "(parallel|boundedElastic|HttpClient)-.*";

	@Test
	void theContextOfTheManagementPortHasNoNodeOfItsOwn() {
		try (ConfigurableApplicationContext one = TestNode.application(Web.class)
			.web(WebApplicationType.SERVLET)
			.run("--server.port=0", "--server.address=127.0.0.1", "--management.server.port=0",
					"--gossip.node.name=one");
				ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.seed(one),
						"--gossip.node.name=two")) {
			TestNode.awaitAlive(one, 2);
			assertThat(one.getBeansOfType(GossipCluster.class)).hasSize(1);
			TestNode.await("Joined", () -> one.getBean(Recorder.class).seen.contains("Joined two"));
			assertThat(one.getBean(Recorder.class).seen).containsOnlyOnce("Joined two");
			assertThat(two.isActive()).isTrue();
		}
	}

	@Test
	void aNodeInAParentContextOutlivesItsChildrenAndTellsItsOwnListeners() {
		try (ConfigurableApplicationContext parent = TestNode.run(WithRecorder.class, "--gossip.node.name=parent")) {
			TestNode.awaitPhase(parent, NodePhase.JOINED);
			ConfigurableApplicationContext child = new SpringApplicationBuilder(WithRecorder.class).parent(parent)
				.web(WebApplicationType.NONE)
				.run();
			assertThat(child.getBean(GossipCluster.class)).isSameAs(parent.getBean(GossipCluster.class));
			child.close();
			assertThat(TestNode.node(parent).phase()).isEqualTo(NodePhase.JOINED);
			try (ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.seed(parent),
					"--gossip.node.name=two")) {
				TestNode.await("Joined", () -> parent.getBean(Recorder.class).seen.contains("Joined two"));
				assertThat(two.isActive()).isTrue();
			}
		}
	}

	@Test
	void threeApplicationsInOneJvmKeepTheirNodesApart() {
		try (ConfigurableApplicationContext one = TestNode.run(WithRecorder.class, "--gossip.node.name=one");
				ConfigurableApplicationContext two = TestNode.run(WithRecorder.class, TestNode.seed(one),
						"--gossip.node.name=two")) {
			ConfigurableApplicationContext three = TestNode.run(WithRecorder.class, TestNode.seed(one),
					"--gossip.node.name=three");
			TestNode.awaitAlive(two, 3);
			TestNode.awaitPhase(three, NodePhase.JOINED);
			three.close();
			TestNode.await("Left", () -> two.getBean(Recorder.class).seen.contains("Left three"));
			TestNode.await("Left", () -> one.getBean(Recorder.class).seen.contains("Left three"));
			assertThat(one.isRunning()).isTrue();
			assertThat(TestNode.cluster(one).localMember().name()).isEqualTo("one");
			assertThat(TestNode.cluster(two).localMember().name()).isEqualTo("two");
		}
	}

	/** Restarts the application like Spring Boot's DevTools after a change of a class. */
	@Test
	void aRestartInAnotherClassLoaderBindsTheSamePortAtOnceAndLeavesNoThreadBehind() throws Exception {
		int port = 0;
		Set<Integer> ports = new HashSet<>();
		List<Integer> instances = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			try (URLClassLoader loader = new URLClassLoader(new URL[0], getClass().getClassLoader())) {
				Thread.currentThread().setContextClassLoader(loader);
				try (ConfigurableApplicationContext context = TestNode.run(Nothing.class,
						"--gossip.node.name=restarted", "--gossip.transport.port=" + port)) {
					port = TestNode.cluster(context).localMember().address().port();
					ports.add(port);
					instances.add(TestNode.cluster(context).localMember().startId());
					assertThat(threadsOf("restarted")).isNotEmpty();
				}
			}
			finally {
				Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
			}
			TestNode.await("the end of all threads", () -> threadsOf("restarted").isEmpty());
		}
		assertThat(ports).hasSize(1);
		assertThat(instances).doesNotHaveDuplicates();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void noThreadIsLeftAfterAnApplicationThatUsesEveryFeatureHasClosed(boolean isEnabled) {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		try (ConfigurableApplicationContext context = TestNode.run(Everything.class, TestNode.ALL_AUTO_CONFIGURATIONS,
				"--gossip.enabled=" + isEnabled, "--gossip.node.name=everything", "--gossip.cache.names=prices",
				"--gossip.gauges.meters=jvm.threads.live", "--gossip.revocation.store=jdbc",
				"--gossip.revocation.jdbc.initialize-schema=true", "--management.endpoints.web.exposure.include=*")) {
			TestNode.awaitPhase(context, NodePhase.JOINED);
			context.getBean(Ownership.class).watch("report");
			context.getBean(ClusterValues.class).put("flow", "new");
			context.getBean(CacheManager.class).getCache("prices").evict("tea");
			context.getBean(Revocations.class).revoke("other", "a test");
			assertThat(threadsOf("everything")).isNotEmpty();
		}
		// Idle pool threads end by themselves after ten seconds, so a longer deadline
		// would hide a pool that was not shut down.
		Awaitility.await()
			.pollInSameThread()
			.atMost(Duration.ofSeconds(8))
			.untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
				.filteredOn((thread) -> !before.contains(thread) && !thread.getName().matches(SHARED_THREADS))
				.isEmpty());
	}

	private static List<String> threadsOf(String node) {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter(Thread::isAlive)
			.map(Thread::getName)
			.filter((name) -> name.startsWith("gossip-") && name.contains(node))
			.toList();
	}

	@Configuration(proxyBeanMethods = false)
	static class Nothing {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Web extends WithRecorder {

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Recorder.class)
	static class WithRecorder {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Everything {

		@Bean
		ConcurrentMapCacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

		@Bean
		DataSource dataSource() {
			JdbcDataSource source = new JdbcDataSource();
			source.setURL("jdbc:h2:mem:everything;DB_CLOSE_DELAY=-1");
			return source;
		}

		@Bean
		Topic<String> news(GossipCluster cluster) {
			return cluster.topic("news", Codec.string());
		}

	}

	/** Records the events of a context in their order. */
	static class Recorder {

		private final List<String> seen = new CopyOnWriteArrayList<>();

		@EventListener
		void on(MemberEvent event) {
			this.seen.add(event.getClass().getSimpleName() + " " + event.member().name());
		}

	}

}
