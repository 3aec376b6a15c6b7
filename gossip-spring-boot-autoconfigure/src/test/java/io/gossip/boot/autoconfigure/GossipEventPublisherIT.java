package io.gossip.boot.autoconfigure;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.ClusterEvent;
import io.gossip.ClusterValueChanged;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;

class GossipEventPublisherIT {

	@Test
	void everyNaturalListenerSignatureHearsAnEvent() {
		try (ConfigurableApplicationContext one = TestNode.run(Recorder.class);
				ConfigurableApplicationContext two = TestNode.run(Empty.class, TestNode.seed(one),
						"--gossip.node.name=two")) {
			Recorder recorder = one.getBean(Recorder.class);
			TestNode.awaitAlive(one, 2);
			TestNode.await("Joined by every form", () -> recorder.formsOf("Joined two").size() >= 7);
			assertThat(recorder.formsOf("Joined two")).containsExactlyInAnyOrder("record Joined two",
					"sealed Joined two", "event<Joined> Joined two", "event<?> Joined two", "condition Joined two",
					"classes Joined two", "bean Joined two");
			recorder.forms.clear();
			// The node stops without leaving.
			TestNode.node(two).halt();
			TestNode.await("Failed", () -> recorder.forms.contains("record Failed two"));
			TestNode.await("Failed by every form", () -> recorder.formsOf("Failed two").size() == 4);
			assertThat(recorder.formsOf("Failed two")).containsExactlyInAnyOrder("record Failed two",
					"sealed Failed two", "event<?> Failed two", "classes Failed two");
			assertThat(recorder.threads).allMatch((name) -> name.matches("gossip-application-[0-9]+"));
		}
	}

	@Test
	void whichListenersHearAKindOfEventIsDecidedOnce() {
		Member member = Member.of("two", "10.0.0.7:7946");
		try (GossipNode node = GossipNode.builder().standalone().build();
				GenericApplicationContext context = new GenericApplicationContext()) {
			Choosy choosy = new Choosy();
			context.addApplicationListener(choosy);
			context.refresh();
			GossipEventPublisher publisher = new GossipEventPublisher(node, context);
			publisher.onApplicationEvent(new ContextRefreshedEvent(context));
			publisher.publish(new MemberEvent.Joined(member, 1));
			int asked = choosy.asked.get();
			publisher.publish(new MemberEvent.Joined(member, 2));
			assertThat(choosy.heard).hasValue(2);
			assertThat(choosy.asked).hasValue(asked);
			AtomicInteger late = new AtomicInteger();
			context.addApplicationListener((event) -> late.incrementAndGet());
			publisher.publish(new MemberEvent.Joined(member, 3));
			assertThat(late).as("events heard by a listener that was added later").hasValue(1);
		}
	}

	@Test
	void contextsOfDifferentClustersDoNotSeeEachOther() {
		try (ConfigurableApplicationContext one = TestNode.run(Recorder.class, "--gossip.cluster=blue");
				ConfigurableApplicationContext two = TestNode.run(Recorder.class, "--gossip.cluster=green",
						TestNode.seed(one))) {
			TestNode.await("a packet dropped as one of another cluster",
					() -> TestNode.status(one).drops().containsKey("wrong-cluster"));
			TestNode.await("isolated", () -> TestNode.status(two).isolated());
			assertThat(TestNode.cluster(one).view().size()).isOne();
			assertThat(TestNode.cluster(two).view().size()).isOne();
			assertThat(one.getBean(Recorder.class).forms).isEmpty();
			assertThat(two.getBean(Recorder.class).forms).isEmpty();
		}
	}

	@Test
	void stopsAndStartsNeitherLoseNorDoubleTheEvents() {
		try (ConfigurableApplicationContext one = TestNode.run(Recorder.class, "--gossip.node.name=one");
				ConfigurableApplicationContext two = TestNode.run(Empty.class, TestNode.seed(one),
						"--gossip.node.name=two")) {
			Recorder recorder = one.getBean(Recorder.class);
			TestNode.await("Joined", () -> recorder.forms.contains("record Joined two"));
			TestNode.awaitPhase(two, NodePhase.JOINED);
			two.stop();
			TestNode.await("Left", () -> TestNode.cluster(one).view().count(MemberState.LEFT) == 1);
			recorder.forms.clear();
			two.start();
			TestNode.await("Joined again", () -> recorder.forms.contains("record Joined two"));
			TestNode.await("Joined by every form", () -> recorder.forms.size() >= 7);
			assertThat(recorder.forms).filteredOn("record Joined two"::equals).hasSize(1);
		}
	}

	@Test
	void aListenerThatThrowsDoesNotHoldUpTheNextEvent() {
		try (ConfigurableApplicationContext one = TestNode.run(Throwing.class);
				ConfigurableApplicationContext two = TestNode.run(Empty.class, TestNode.seed(one),
						"--gossip.node.name=two")) {
			Throwing throwing = one.getBean(Throwing.class);
			TestNode.await("Joined", () -> throwing.seen.contains("Joined"));
			TestNode.awaitPhase(two, NodePhase.JOINED);
			two.stop();
			TestNode.await("Left", () -> throwing.seen.contains("Left"));
			TestNode.awaitAlive(one, 1);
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

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	void eventsAreToldOnAVirtualThreadWhereTheseAreEnabled() {
		try (ConfigurableApplicationContext one = TestNode.run(Recorder.class, "--spring.threads.virtual.enabled=true");
				ConfigurableApplicationContext two = TestNode.run(Empty.class, TestNode.seed(one),
						"--gossip.node.name=two")) {
			Recorder recorder = one.getBean(Recorder.class);
			TestNode.await("Joined", () -> recorder.forms.contains("record Joined two"));
			assertThat(recorder.threadTexts).isNotEmpty().allMatch((text) -> text.startsWith("VirtualThread["));
			TestNode.awaitAlive(two, 2);
		}
	}

	/** Counts how often it is asked whether it wants a kind of event. */
	private static final class Choosy implements GenericApplicationListener {

		private final AtomicInteger asked = new AtomicInteger();

		private final AtomicInteger heard = new AtomicInteger();

		@Override
		public boolean supportsEventType(ResolvableType type) {
			this.asked.incrementAndGet();
			return PayloadApplicationEvent.class.isAssignableFrom(type.toClass());
		}

		@Override
		public void onApplicationEvent(ApplicationEvent event) {
			this.heard.incrementAndGet();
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

		private final List<String> forms = new CopyOnWriteArrayList<>();

		private final List<String> threads = new CopyOnWriteArrayList<>();

		private final List<String> threadTexts = new CopyOnWriteArrayList<>();

		/** Returns the forms in which the listeners received an event. */
		private List<String> formsOf(String event) {
			return this.forms.stream().filter((form) -> form.endsWith(event)).toList();
		}

		@EventListener
		void onJoined(MemberEvent.Joined joined) {
			record("record", joined);
		}

		@EventListener
		void onFailed(MemberEvent.Failed failed) {
			record("record", failed);
		}

		@EventListener
		void onAny(MemberEvent event) {
			record("sealed", event);
		}

		@EventListener
		void onJoinedEvent(PayloadApplicationEvent<MemberEvent.Joined> event) {
			record("event<Joined>", event.getPayload());
		}

		@EventListener
		void onAnyEvent(PayloadApplicationEvent<? extends MemberEvent> event) {
			record("event<?>", event.getPayload());
		}

		@EventListener(condition = "#event.member().name() == 'two'")
		void onConditionalJoined(MemberEvent.Joined event) {
			record("condition", event);
		}

		@EventListener({ MemberEvent.Joined.class, MemberEvent.Failed.class })
		void onClasses(MemberEvent event) {
			record("classes", event);
		}

		@Bean
		ApplicationListener<PayloadApplicationEvent<MemberEvent.Joined>> listener() {
			return new ApplicationListener<>() {

				@Override
				public void onApplicationEvent(PayloadApplicationEvent<MemberEvent.Joined> event) {
					record("bean", event.getPayload());
				}

			};
		}

		private void record(String form, MemberEvent event) {
			this.threads.add(Thread.currentThread().getName());
			this.threadTexts.add(Thread.currentThread().toString());
			this.forms.add(form + " " + event.getClass().getSimpleName() + " " + event.member().name());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Throwing {

		private final List<String> seen = new CopyOnWriteArrayList<>();

		@EventListener
		void on(MemberEvent event) {
			this.seen.add(event.getClass().getSimpleName());
			throw new IllegalStateException("planted failure of a listener");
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
