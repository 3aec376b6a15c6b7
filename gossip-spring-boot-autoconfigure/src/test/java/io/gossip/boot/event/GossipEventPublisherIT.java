package io.gossip.boot.event;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;

import io.gossip.ClusterEvent;
import io.gossip.ClusterJobs;
import io.gossip.ClusterValueChanged;
import io.gossip.GossipCluster;
import io.gossip.MemberEvent;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import io.gossip.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the events that depend on real threads, or on the properties of the node. */
class GossipEventPublisherIT {

	@Test
	void contextsOfDifferentClustersDoNotSeeEachOther() {
		try (ConfigurableApplicationContext one = TestNode.run(Recorder.class, "--gossip.cluster=blue");
				ConfigurableApplicationContext two = TestNode.run(Recorder.class, "--gossip.cluster=green",
						"--gossip.join.timeout=200ms", TestNode.SHORT_JOIN_ATTEMPTS, TestNode.seed(one))) {
			TestNode.await("a packet dropped as one of another cluster",
					() -> TestNode.status(one).drops().containsKey("wrong-cluster"));
			TestNode.await("isolated", () -> TestNode.status(two).isolated());
			assertThat(TestNode.cluster(one).view().size()).isOne();
			assertThat(TestNode.cluster(two).view().size()).isOne();
			assertThat(one.getBean(Recorder.class).threads).isEmpty();
			assertThat(two.getBean(Recorder.class).threads).isEmpty();
		}
	}

	@Test
	void whatHappensDuringTheRefreshIsToldAfterIt() {
		try (ConfigurableApplicationContext one = TestNode.run(Empty.class, "--gossip.node.name=one");
				ConfigurableApplicationContext two = TestNode.run(Early.class, TestNode.seed(one))) {
			Early early = two.getBean(Early.class);
			TestNode.await("both events", () -> early.order.containsAll(List.of("Joined", "ClusterValueChanged")));
			assertThat(early.order).startsWith("refreshing");
		}
	}

	@Test
	void eventsContinueWhileTheContextClosesAndEndBeforeTheNodeLeaves() {
		ConfigurableApplicationContext one = TestNode.run(Closing.class);
		try (ConfigurableApplicationContext two = TestNode.run(Empty.class, TestNode.seed(one))) {
			TestNode.awaitAlive(one, 2);
			Closing closing = one.getBean(Closing.class);
			closing.others.add(two);
			one.close();
			assertThat(closing.afterClose).last().isInstanceOf(MemberEvent.Left.class);
		}
	}

	@Test
	void aCloseWaitsForTheListenersOfTheEventUnderWay() {
		ConfigurableApplicationContext one = TestNode.run(Slow.class);
		try (ConfigurableApplicationContext two = TestNode.run(Empty.class, TestNode.seed(one))) {
			Slow slow = one.getBean(Slow.class);
			TestNode.await("Joined", () -> slow.entered);
			one.close();
			assertThat(slow.order).containsExactly("first", "second", "destroyed");
			assertThat(two.isActive()).isTrue();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void listenersRunOnAThreadOfTheNodeWhichIsVirtualIfEnabled(boolean isVirtual) {
		try (ConfigurableApplicationContext one = TestNode.run(Recorder.class,
				"--spring.threads.virtual.enabled=" + isVirtual);
				ConfigurableApplicationContext two = TestNode.run(Empty.class, TestNode.seed(one))) {
			List<Thread> threads = one.getBean(Recorder.class).threads;
			TestNode.await("an event", () -> !threads.isEmpty());
			assertThat(threads).allSatisfy((thread) -> {
				assertThat(thread.getName()).matches(isVirtual ? "gossip-.+" : "gossip-application-[0-9]+");
				assertThat(thread.isVirtual()).isEqualTo(isVirtual);
			});
			TestNode.awaitAlive(two, 2);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aThreadOfTheNodeInheritsNoThreadLocalOfTheJobThatCausesIt(boolean isVirtual) throws Exception {
		ThreadLocal<String> tenant = new InheritableThreadLocal<>();
		CompletableFuture<String> seen = new CompletableFuture<>();
		try (ConfigurableApplicationContext context = TestNode.run(Empty.class,
				"--spring.threads.virtual.enabled=" + isVirtual)) {
			ClusterJobs jobs = context.getBean(GossipCluster.class).jobs();
			NodeServices services = context.getBean(GossipNode.class).services();
			jobs.scheduleAtFixedRate("job", Duration.ofDays(1), (_) -> {
				tenant.set("acme");
				// Tasks that wait for each other exceed the idle threads.
				Set<String> tenants = ConcurrentHashMap.newKeySet();
				Phaser all = new Phaser(33);
				for (int i = 0; i < 32; i++) {
					services.newTaskQueue().execute(() -> {
						tenants.add(String.valueOf(tenant.get()));
						all.arriveAndAwaitAdvance();
					});
				}
				all.arriveAndAwaitAdvance();
				seen.complete(String.join(",", tenants));
			});
			assertThat(Eventually.result(seen)).isEqualTo("null");
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Empty {

	}

	/** The first listener runs until the context closes. The second one runs after it. */
	@Configuration(proxyBeanMethods = false)
	static class Slow implements DisposableBean {

		private final List<String> order = new CopyOnWriteArrayList<>();

		private final ConfigurableApplicationContext context;

		private volatile boolean entered;

		Slow(ConfigurableApplicationContext context) {
			this.context = context;
		}

		@EventListener
		@Order(1)
		void first(MemberEvent.Joined event) {
			this.entered = true;
			TestNode.await("the close", this.context::isClosed);
			this.order.add("first");
		}

		@EventListener
		@Order(2)
		void second(MemberEvent.Joined event) {
			this.order.add("second");
		}

		@Override
		public void destroy() {
			this.order.add("destroyed");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Recorder {

		private final List<Thread> threads = new CopyOnWriteArrayList<>();

		@EventListener
		void on(MemberEvent event) {
			this.threads.add(Thread.currentThread());
		}

	}

	/** Delays the refresh of the context until its node has seen another one. */
	@Configuration(proxyBeanMethods = false)
	static class Early {

		private final List<String> order = new CopyOnWriteArrayList<>();

		@Bean
		SmartLifecycle slowConsumer(GossipCluster cluster) {
			return new SmartLifecycle() {

				private final AtomicBoolean running = new AtomicBoolean();

				@Override
				public void start() {
					// This listener comes after the publisher, which must not hold it up.
					AtomicBoolean isHeld = new AtomicBoolean();
					cluster.values().subscribe((change) -> isHeld.set(true));
					cluster.values().put("flag", "on");
					TestNode.await("an event that is held", isHeld::get);
					Early.this.order.add("refreshing");
					this.running.set(true);
				}

				@Override
				public void stop() {
					this.running.set(false);
				}

				@Override
				public boolean isRunning() {
					return this.running.get();
				}

			};
		}

		@EventListener({ MemberEvent.class, ClusterValueChanged.class })
		void on(Object event) {
			this.order.add(event.getClass().getSimpleName());
		}

	}

	/**
	 * Lets another node leave while this context closes, and waits for the event.
	 */
	@Configuration(proxyBeanMethods = false)
	static class Closing {

		private final List<ClusterEvent> afterClose = new CopyOnWriteArrayList<>();

		private volatile boolean closing;

		private final List<ConfigurableApplicationContext> others = new CopyOnWriteArrayList<>();

		@EventListener
		void onClosed(ContextClosedEvent event) {
			this.closing = true;
			this.others.forEach(ConfigurableApplicationContext::stop);
			TestNode.await("Left", () -> this.afterClose.stream().anyMatch(MemberEvent.Left.class::isInstance));
		}

		@EventListener
		void on(ClusterEvent event) {
			if (this.closing) {
				this.afterClose.add(event);
			}
		}

	}

}
