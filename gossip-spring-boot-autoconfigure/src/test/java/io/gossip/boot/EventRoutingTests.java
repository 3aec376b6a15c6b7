package io.gossip.boot;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Tests which listeners an event of the node reaches, and on which way. */
class EventRoutingTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	@Test
	void eventsAboutOtherMembersAndAboutThisNodeAreSeparateFamilies() {
		Recorder recorder = this.applications.start(Recorder.class).getBean(Recorder.class);
		assertThat(recorder.members).isEmpty();
		assertThat(recorder.own).containsExactly(new NodeEvent.PhaseChanged(NodePhase.STOPPED, NodePhase.JOINING),
				new NodeEvent.PhaseChanged(NodePhase.JOINING, NodePhase.JOINED));
		this.applications.start(Object.class);
		assertThat(recorder.members).first().isInstanceOf(MemberEvent.Joined.class);
		assertThat(recorder.own).hasSize(2);
	}

	@Test
	void aMemberIsRemovedWhenItFailsOrLeavesButNotWhenItRestartsQuickly() {
		Recorder recorder = this.applications.start(Recorder.class).getBean(Recorder.class);
		Simulation world = this.applications.world();
		world.nodes().subList(1, 4).forEach(SimulatedNode::start);
		this.applications.run(10);
		world.node(1).leave();
		this.applications.run(10);
		world.node(2).crash();
		this.applications.run(10);
		world.node(3).crash();
		world.node(3).restart();
		this.applications.run(30);
		assertThat(recorder.removed).extracting(Object::getClass, (event) -> event.member().name())
			.containsExactly(tuple(MemberEvent.Left.class, "node-1"), tuple(MemberEvent.Failed.class, "node-2"));
		assertThat(recorder.members)
			.filteredOn((event) -> event instanceof MemberEvent.Updated update && update.isRestart())
			.extracting((event) -> event.member().name())
			.containsExactly("node-3");
	}

	@Test
	void anApplicationListenerNeedsAWildcardToHearAFamilyOfEvents() {
		PayloadListeners listeners = this.applications.start(PayloadListeners.class).getBean(PayloadListeners.class);
		this.applications.start(Object.class);
		assertThat(listeners.withWildcard).first().isInstanceOf(MemberEvent.Joined.class);
		assertThat(listeners.withoutWildcard).isEmpty();
	}

	@Test
	void eventsBypassTheMulticasterOfTheApplicationAndItsErrorHandler() {
		ConfigurableApplicationContext one = this.applications.start(OwnMulticaster.class);
		OwnMulticaster own = one.getBean(OwnMulticaster.class);
		own.tasks = 0;
		this.applications.start(Object.class);
		assertThat(one.getBean(Recorder.class).members).isNotEmpty();
		assertThat(TestNode.status(one).listenerErrors()).isOne();
		assertThat(own.tasks).isZero();
		assertThat(own.errors).isEmpty();

		one.publishEvent(new MemberEvent.Joined(Member.of("other", "10.0.0.7:7946"), 1));
		assertThat(own.tasks).as("for an event of the application").isPositive();
		assertThat(own.errors).hasSize(1);
	}

	@Test
	void eventsReachTheParentOfTheContextThatDefinesTheNode() {
		try (AnnotationConfigApplicationContext parent = new AnnotationConfigApplicationContext(Recorder.class)) {
			ConfigurableApplicationContext one = this.applications
				.start(TestNode.application(Recorder.class).parent(parent));
			this.applications.start(Object.class);
			assertThat(one.getBean(Recorder.class)).isNotSameAs(parent.getBean(Recorder.class));
			assertThat(parent.getBean(Recorder.class).members).isNotEmpty()
				.isEqualTo(one.getBean(Recorder.class).members);
			one.close();
		}
	}

	@Test
	void eventsDoNotReachTheChildrenOfTheContextThatDefinesTheNode() {
		ConfigurableApplicationContext parent = this.applications.start(Recorder.class);
		try (ConfigurableApplicationContext child = TestNode.application(Recorder.class)
			.parent(parent)
			.web(WebApplicationType.NONE)
			.run()) {
			this.applications.start(Object.class);
			assertThat(parent.getBean(Recorder.class).members).filteredOn(MemberEvent.Joined.class::isInstance)
				.hasSize(1);
			assertThat(child.getBean(Recorder.class).members).isEmpty();
		}
	}

	@Test
	void aChildContextGetsTheEventsBySubscribing() {
		ConfigurableApplicationContext parent = this.applications.start(Object.class);
		try (ConfigurableApplicationContext child = TestNode.application(Object.class)
			.parent(parent)
			.web(WebApplicationType.NONE)
			.run()) {
			List<MemberEvent> joined = new ArrayList<>();
			child.getBean(GossipCluster.class).subscribe(MemberEvent.Joined.class, joined::add);
			this.applications.start(Object.class);
			assertThat(joined).hasSize(1);
		}
	}

	@Test
	void anAsyncListenerRunsOnTheExecutorOfTheApplication() {
		ConfigurableApplicationContext one = this.applications.start(AsyncListener.class);
		this.applications.start(Object.class);
		assertThat(one.getBean(AsyncListener.class).thread()).succeedsWithin(Duration.ofSeconds(30))
			.asString()
			.startsWith("task-");
	}

	@EnableAsync
	@ImportAutoConfiguration(TaskExecutionAutoConfiguration.class)
	static class AsyncListener {

		private final CompletableFuture<String> thread = new CompletableFuture<>();

		CompletableFuture<String> thread() {
			return this.thread;
		}

		@Async
		@EventListener
		void on(MemberEvent.Joined event) {
			this.thread.complete(Thread.currentThread().getName());
		}

	}

	static class PayloadListeners {

		private final List<MemberEvent> withWildcard = new ArrayList<>();

		private final List<MemberEvent> withoutWildcard = new ArrayList<>();

		@Bean
		WithWildcard withWildcard() {
			return (event) -> this.withWildcard.add(event.getPayload());
		}

		@Bean
		WithoutWildcard withoutWildcard() {
			return (event) -> this.withoutWildcard.add(event.getPayload());
		}

	}

	interface WithWildcard extends ApplicationListener<PayloadApplicationEvent<? extends MemberEvent>> {

	}

	interface WithoutWildcard extends ApplicationListener<PayloadApplicationEvent<MemberEvent>> {

	}

	static class Recorder {

		private final List<MemberEvent> members = new ArrayList<>();

		private final List<MemberEvent> removed = new ArrayList<>();

		private final List<NodeEvent> own = new ArrayList<>();

		@EventListener
		void on(MemberEvent event) {
			this.members.add(event);
		}

		@EventListener
		void on(MemberEvent.Removed event) {
			this.removed.add(event);
		}

		@EventListener
		void on(NodeEvent event) {
			this.own.add(event);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Recorder.class)
	static class OwnMulticaster {

		private final List<Throwable> errors = new ArrayList<>();

		private int tasks;

		@Bean
		SimpleApplicationEventMulticaster applicationEventMulticaster() {
			SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
			multicaster.setErrorHandler(this.errors::add);
			multicaster.setTaskExecutor((task) -> {
				this.tasks++;
				task.run();
			});
			return multicaster;
		}

		@EventListener
		void on(MemberEvent.Joined event) {
			throw new IllegalStateException("planted failure of a listener");
		}

	}

}
