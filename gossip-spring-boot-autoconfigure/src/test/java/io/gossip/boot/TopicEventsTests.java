package io.gossip.boot;

import java.util.ArrayList;
import java.util.List;

import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Tests how the messages of {@link Topic} beans become application events. */
class TopicEventsTests {

	private static final Price TEA = new Price("tea", 3);

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private static Topic<Price> prices(ConfigurableApplicationContext context) {
		return TestNode.cluster(context).topic("prices", JsonCodec.of(Price.class));
	}

	private static Topic<Stock> stocks(ConfigurableApplicationContext context) {
		return TestNode.cluster(context).topic("stocks", JsonCodec.of(Stock.class));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aListenerGetsEachMessageOfItsPayloadTypeOnce(boolean isLazy) {
		ConfigurableApplicationContext one = this.applications.start(Shop.class);
		ConfigurableApplicationContext two = this.applications.start(Shop.class,
				"--spring.main.lazy-initialization=" + isLazy);
		prices(one).publish(TEA);
		stocks(one).publish(new Stock("coffee", 7));
		TestNode.cluster(one).topic("no-bean", Codec.string()).publish("unheard");
		this.applications.run(5);
		Recorder recorder = two.getBean(Recorder.class);
		assertThat(recorder.prices)
			.containsExactly(new TopicMessage<>("prices", TestNode.cluster(one).localMember(), TEA, false));
		assertThat(recorder.stocks).extracting(TopicMessage::payload).containsExactly(new Stock("coffee", 7));
		assertThat(recorder.all).extracting(TopicMessage::topic).containsExactlyInAnyOrder("prices", "stocks");
		assertThat(TestNode.status(two).listenerErrors()).isZero();
		assertThat(one.getBean(Recorder.class).all).as("the own messages").isEmpty();
	}

	@Test
	void listenersMayAskForTheMessageItsEventOrAnyThatMatchACondition() {
		ConfigurableApplicationContext one = this.applications.start(Shop.class);
		ConfigurableApplicationContext two = this.applications.start(Shop.class);
		prices(one).publish(TEA);
		this.applications.run(1);
		prices(one).send(TestNode.cluster(two).localMember(), new Price("water", 1));
		stocks(one).publish(new Stock("coffee", 7));
		this.applications.run(1);
		Recorder recorder = two.getBean(Recorder.class);
		assertThat(recorder.prices).extracting(TopicMessage::isDirect).containsExactly(false, true);
		assertThat(recorder.forms).containsExactlyInAnyOrder("event tea", "event water", "direct prices");
	}

	@Test
	void aTopicBeanWithoutADeclaredPayloadTypeHasThatOfEachMessage() {
		ConfigurableApplicationContext one = this.applications.start(Object.class);
		Recorder recorder = this.applications.start(Untyped.class).getBean(Recorder.class);
		prices(one).publish(TEA);
		this.applications.run(1);
		assertThat(recorder.prices).hasSize(1);
		assertThat(recorder.stocks).isEmpty();
	}

	@Test
	void aLateApplicationKnowsThatItMissedSomeMessages() {
		this.applications.start(Shop.class);
		Recorder recorder = this.applications.start(Shop.class).getBean(Recorder.class);
		assertThat(recorder.missed).extracting(MessagesMissed::topic, MessagesMissed::cause)
			.containsExactlyInAnyOrder(tuple("prices", MessagesMissed.Cause.JOINED),
					tuple("stocks", MessagesMissed.Cause.JOINED));
	}

	@Test
	void aMessageThatCannotBeDecodedIsReportedAsMissed() {
		ConfigurableApplicationContext one = this.applications.start(Object.class);
		Recorder recorder = this.applications.start(Shop.class).getBean(Recorder.class);
		recorder.missed.clear();
		TestNode.cluster(one).topic("prices", Codec.string()).publish("no JSON");
		this.applications.run(1);
		assertThat(recorder.all).isEmpty();
		assertThat(recorder.missed).containsExactly(
				new MessagesMissed("prices", MessagesMissed.Cause.LOST, TestNode.cluster(one).localMember()));
	}

	@Test
	void aTopicOfAChildContextReachesItAndItsParentUntilItCloses() {
		ConfigurableApplicationContext one = this.applications.start(Object.class);
		ConfigurableApplicationContext parent = this.applications.start(Recorder.class);
		try (ConfigurableApplicationContext child = TestNode.application(Shop.class)
			.parent(parent)
			.web(WebApplicationType.NONE)
			.run()) {
			prices(one).publish(TEA);
			this.applications.run(1);
			assertThat(child.getBean(Recorder.class)).isNotSameAs(parent.getBean(Recorder.class));
			assertThat(child.getBean(Recorder.class).prices).hasSize(1);
			assertThat(parent.getBean(Recorder.class).prices).hasSize(1);
		}
		prices(one).publish(TEA);
		TestNode.cluster(one).topic("prices", Codec.string()).publish("no JSON");
		this.applications.run(1);
		assertThat(parent.getBean(Recorder.class).prices).hasSize(1);
		assertThat(TestNode.status(parent).listenerErrors()).as("the closed child decodes nothing").isZero();
	}

	@Test
	void messagesStillArriveWhileTheContextCloses() {
		ConfigurableApplicationContext one = this.applications.start(Object.class);
		ConfigurableApplicationContext two = this.applications.start(Shop.class);
		Recorder recorder = two.getBean(Recorder.class);
		recorder.onClose = () -> {
			prices(one).publish(TEA);
			this.applications.run(1);
		};
		two.close();
		assertThat(recorder.all).hasSize(1);
	}

	@Test
	void aMessageThatTheApplicationPublishesItselfReachesNoTypedListener() {
		ConfigurableApplicationContext context = this.applications.start(Shop.class);
		context.publishEvent(new TopicMessage<>("prices", Member.of("other", "10.0.0.7:7946"), TEA, false));
		assertThat(context.getBean(Recorder.class).all).hasSize(1);
		assertThat(context.getBean(Recorder.class).prices).isEmpty();
	}

	record Price(String item, int cents) {
	}

	record Stock(String item, int count) {
	}

	@Configuration(proxyBeanMethods = false)
	@Import(Recorder.class)
	static class Shop {

		@Bean
		Topic<Price> prices(GossipCluster cluster) {
			return cluster.topic("prices", JsonCodec.of(Price.class));
		}

		@Bean
		Topic<Stock> stocks(GossipCluster cluster) {
			return cluster.topic("stocks", JsonCodec.of(Stock.class));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@Import(Recorder.class)
	static class Untyped {

		@Bean
		Topic<?> prices(GossipCluster cluster) {
			return cluster.topic("prices", JsonCodec.of(Price.class));
		}

	}

	static class Recorder {

		private final List<TopicMessage<Price>> prices = new ArrayList<>();

		private final List<TopicMessage<Stock>> stocks = new ArrayList<>();

		private final List<TopicMessage<?>> all = new ArrayList<>();

		private final List<String> forms = new ArrayList<>();

		private final List<MessagesMissed> missed = new ArrayList<>();

		private Runnable onClose = () -> {
		};

		@EventListener
		void onPrice(TopicMessage<Price> message) {
			this.prices.add(message);
		}

		@EventListener
		void onStock(TopicMessage<Stock> message) {
			this.stocks.add(message);
		}

		@EventListener
		void onAny(TopicMessage<?> message) {
			this.all.add(message);
		}

		@EventListener
		void onEvent(PayloadApplicationEvent<TopicMessage<Price>> event) {
			this.forms.add("event " + event.getPayload().payload().item());
		}

		@EventListener(condition = "#message.isDirect()")
		void onDirect(TopicMessage<?> message) {
			this.forms.add("direct " + message.topic());
		}

		@EventListener
		void onMissed(MessagesMissed event) {
			this.missed.add(event);
		}

		@EventListener(ContextClosedEvent.class)
		@Order(0)
		void onClosed() {
			this.onClose.run();
		}

	}

}
