package io.gossip.boot.event;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;

class GossipEventPublisherTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	@Test
	void everyNaturalListenerSignatureHearsAnEvent() {
		Recorder recorder = this.applications.start(Recorder.class).getBean(Recorder.class);
		this.applications.start(Object.class);
		assertThat(recorder.formsOf("Joined node-1")).containsExactlyInAnyOrder("record", "sealed", "event<Joined>",
				"event<?>", "condition", "classes", "bean");

		this.applications.world().node(1).crash();
		this.applications.run(10);
		assertThat(recorder.formsOf("Failed node-1")).containsExactlyInAnyOrder("record", "sealed", "event<?>",
				"classes");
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
			Consumer<Object> source = publisher.newSource();
			source.accept(new MemberEvent.Joined(member, 1));
			int asked = choosy.asked.get();
			source.accept(new MemberEvent.Joined(member, 2));
			assertThat(choosy.heard).hasValue(2);
			assertThat(choosy.asked).hasValue(asked);
			AtomicInteger late = new AtomicInteger();
			context.addApplicationListener((event) -> late.incrementAndGet());
			source.accept(new MemberEvent.Joined(member, 3));
			assertThat(late).as("events heard by a listener that was added later").hasValue(1);
		}
	}

	@Test
	void anEventThatWasHeldIsPublishedWithoutALockAndDelaysOnlyItsOwnSource() {
		try (GossipNode node = GossipNode.builder().standalone().build();
				GenericApplicationContext context = new GenericApplicationContext()) {
			CompletableFuture<Void> other = new CompletableFuture<>();
			List<Object> seen = new CopyOnWriteArrayList<>();
			context.addApplicationListener(ApplicationListener.forPayload((Object payload) -> {
				if (payload.equals("held")) {
					other.join();
				}
				seen.add(payload);
			}));
			context.refresh();
			GossipEventPublisher publisher = new GossipEventPublisher(node, context);
			Consumer<Object> source = publisher.newSource();
			source.accept("held");
			Consumer<Object> independent = publisher.newSource();
			publisher.onApplicationEvent(new ContextRefreshedEvent(context));
			Executor ownThread = (task) -> new Thread(task).start();
			CompletableFuture<Void> next = CompletableFuture.runAsync(() -> source.accept("next"), ownThread);
			assertThat(CompletableFuture.runAsync(() -> independent.accept("other"), ownThread))
				.succeedsWithin(Eventually.LIMIT);
			other.complete(null);
			next.join();
			assertThat(seen).containsExactly("other", "held", "next");
		}
	}

	@Test
	void stopsAndStartsNeitherLoseNorDoubleTheEvents() {
		Recorder recorder = this.applications.start(Recorder.class).getBean(Recorder.class);
		ConfigurableApplicationContext two = this.applications.start(Object.class);
		this.applications.stop(two);
		assertThat(recorder.formsOf("Left node-1")).isNotEmpty();
		recorder.forms.clear();

		two.start();
		this.applications.run(10);
		assertThat(recorder.formsOf("Joined node-1")).hasSize(7).doesNotHaveDuplicates();
	}

	@Test
	void aListenerThatThrowsDoesNotHoldUpTheNextEvent() {
		ConfigurableApplicationContext one = this.applications.start(Throwing.class);
		this.applications.stop(this.applications.start(Object.class));
		assertThat(one.getBean(Throwing.class).seen).containsSubsequence("Joined", "Left");
		assertThat(TestNode.cluster(one).view().count(MemberState.ALIVE)).isOne();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void everyListenerThatThrowsIsLoggedUnderItsClassAndKeepsTheEventFromNobody(CapturedOutput output) {
		ConfigurableApplicationContext one = this.applications.start(Broken.class);
		this.applications.start(Object.class);
		assertThat(one.getBean(Broken.class).seen).hasSize(1);
		String listener = "The gossip callback " + Broken.class.getName();
		assertThat(output).contains(listener + ".first failed on Joined[", "planted by the first")
			.contains(listener + ".second failed on Joined[", "planted by the second")
			.contains("Other listeners are not affected", "\tat " + Broken.class.getName() + ".first(");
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
	static class Recorder {

		private final List<String> forms = new ArrayList<>();

		/** Returns the forms in which the listeners received an event. */
		private List<String> formsOf(String event) {
			return this.forms.stream()
				.filter((form) -> form.endsWith(event))
				.map((form) -> form.substring(0, form.indexOf(' ')))
				.toList();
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

		@EventListener(condition = "#event.member().name() == 'node-1'")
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
			this.forms.add(form + " " + event.getClass().getSimpleName() + " " + event.member().name());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Throwing {

		private final List<String> seen = new ArrayList<>();

		@EventListener
		void on(MemberEvent event) {
			this.seen.add(event.getClass().getSimpleName());
			throw new IllegalStateException("planted failure of a listener");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Broken {

		private final List<ClusterEvent> seen = new ArrayList<>();

		@EventListener
		@Order(1)
		void first(MemberEvent.Joined event) {
			throw new IllegalStateException("planted by the first");
		}

		@EventListener
		@Order(2)
		void second(MemberEvent.Joined event) {
			throw new IllegalStateException("planted by the second");
		}

		@EventListener
		@Order(3)
		void third(MemberEvent.Joined event) {
			this.seen.add(event);
		}

	}

}
