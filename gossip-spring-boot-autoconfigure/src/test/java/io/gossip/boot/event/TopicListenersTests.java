package io.gossip.boot.event;

import java.util.ArrayList;
import java.util.List;

import io.gossip.GossipCluster;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.boot.JsonCodec;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/** A listener for the messages of a topic is either called, or named in a warning. */
class TopicListenersTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private List<String> callsAfterAMessage(ConfigurableApplicationContext context) {
		this.applications.run(5);
		topic(context.getBean(GossipCluster.class)).publishToAll(new Placed(5));
		this.applications.run(1);
		return context.getBean(Listeners.class).calls;
	}

	private static Topic<BidEvent> topic(GossipCluster cluster) {
		return cluster.topic("bids", JsonCodec.of(BidEvent.class));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aListenerForASubtypeIsToldToListenForTheTypeOfTheBean(boolean isLazy) {
		ConfigurableApplicationContext context = this.applications.start(Typed.class,
				"--spring.main.lazy-initialization=" + isLazy);
		assertThat(callsAfterAMessage(context)).containsExactlyInAnyOrder("family", "bounded", "any", "bean");
		assertThat(TestNode.status(context).warnings()).singleElement()
			.asString()
			.contains("Listeners.subtype(", "Topic<" + Placed.class.getName() + ">",
					"Listen for TopicMessage<" + BidEvent.class.getName() + ">");
	}

	@Test
	void withoutABeanEveryListenerForAPayloadTypeIsToldToDeclareOne() {
		ConfigurableApplicationContext context = this.applications.start(Listeners.class);
		assertThat(callsAfterAMessage(context)).isEmpty();
		assertThat(TestNode.status(context).warnings()).hasSize(4)
			.allMatch((text) -> text.contains("Make the topic a bean") && !text.contains(".any("));
	}

	@Test
	void anUntypedBeanCausesNoWarning() {
		ConfigurableApplicationContext context = this.applications.start(Untyped.class);
		assertThat(callsAfterAMessage(context)).contains("subtype");
		assertThat(TestNode.status(context).warnings()).isEmpty();
	}

	@Test
	void theBeanOfAChildWithdrawsAWarningThatASiblingDoesNotRaiseAgain() {
		ConfigurableApplicationContext parent = this.applications.start(Listeners.class);
		try (var _ = startChild(parent, Child.class); var _ = startChild(parent, Empty.class)) {
			assertThat(callsAfterAMessage(parent)).contains("family");
			assertThat(TestNode.status(parent).warnings()).singleElement().asString().contains("Listeners.subtype(");
		}
	}

	private static ConfigurableApplicationContext startChild(ConfigurableApplicationContext parent, Class<?> source) {
		return TestNode.application(source).web(WebApplicationType.NONE).parent(parent).run();
	}

	sealed interface BidEvent {

	}

	record Placed(int cents) implements BidEvent {
	}

	static class Listeners {

		private final List<String> calls = new ArrayList<>();

		@EventListener
		void family(TopicMessage<BidEvent> message) {
			this.calls.add("family");
		}

		@EventListener
		void subtype(TopicMessage<Placed> message) {
			this.calls.add("subtype");
		}

		@EventListener
		void bounded(TopicMessage<? extends BidEvent> message) {
			this.calls.add("bounded");
		}

		@EventListener
		void any(TopicMessage<?> message) {
			this.calls.add("any");
		}

		@Bean
		ApplicationListener<PayloadApplicationEvent<TopicMessage<BidEvent>>> classic() {
			return (_) -> this.calls.add("bean");
		}

	}

	static class Typed extends Listeners {

		@Bean
		Topic<BidEvent> bids(GossipCluster cluster) {
			return topic(cluster);
		}

	}

	static class Untyped extends Listeners {

		@Bean
		Topic<?> bids(GossipCluster cluster) {
			return topic(cluster);
		}

	}

	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	static class Empty {

	}

	static class Child extends Empty {

		@Bean
		Topic<BidEvent> bids(GossipCluster cluster) {
			return topic(cluster);
		}

	}

}
