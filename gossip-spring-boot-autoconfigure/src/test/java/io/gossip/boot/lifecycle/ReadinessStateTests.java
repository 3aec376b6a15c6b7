package io.gossip.boot.lifecycle;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.availability.ReadinessState.ACCEPTING_TRAFFIC;
import static org.springframework.boot.availability.ReadinessState.REFUSING_TRAFFIC;

/** Tests that an instance follows the {@link ReadinessState} that its probe reports. */
class ReadinessStateTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private ConfigurableApplicationContext start(Class<?> listener) {
		return this.applications.start(TestNode.application(listener).sources(Probed.class));
	}

	private static boolean isReady(ApplicationContext context) {
		return !context.getBean(GossipNode.class).services().libraryMetadata().containsKey(ServiceMetadata.NOT_READY);
	}

	private static void assertState(ApplicationContext context, ReadinessState state) {
		assertThat(context.getBean(ApplicationAvailability.class).getReadinessState()).as("the probe").isEqualTo(state);
		assertThat(isReady(context)).as("the instance is ready").isEqualTo(state == ACCEPTING_TRAFFIC);
	}

	@ParameterizedTest
	@ValueSource(classes = { Injecting.class, Annotated.class })
	void anInstanceWhoseListenerAnswersWithARefusalIsNeverReadyUntilItAccepts(Class<? extends Veto> listener) {
		ConfigurableApplicationContext context = start(listener);
		Veto veto = context.getBean(listener);
		assertState(context, REFUSING_TRAFFIC);
		assertThat(veto.wasReady).containsExactly(false);
		veto.wanted = ACCEPTING_TRAFFIC;
		AvailabilityChangeEvent.publish(context, ACCEPTING_TRAFFIC);
		assertState(context, ACCEPTING_TRAFFIC);
		AvailabilityChangeEvent.publish(context, REFUSING_TRAFFIC);
		assertState(context, ACCEPTING_TRAFFIC);
		assertThat(veto.wasReady).containsExactly(false, true);
	}

	/** Spring Boot keeps the event that it hears last, which is then the older one. */
	@ParameterizedTest
	@ValueSource(classes = { Unordered.class, First.class })
	void aRefusalThatTheProbeLosesDoesNotCountForTheInstanceEither(Class<?> listener) {
		assertState(start(listener), ACCEPTING_TRAFFIC);
	}

	@Test
	void anEventCountsThatAnAsynchronousMulticasterHasNotYetGivenToTheProbe() {
		ConfigurableApplicationContext context = start(Object.class);
		long acceptedMillis = context.getBean(ApplicationAvailability.class)
			.getLastChangeEvent(ReadinessState.class)
			.getTimestamp();
		TestNode.await("a later timestamp", () -> System.currentTimeMillis() > acceptedMillis);
		SimpleApplicationEventMulticaster multicaster = context.getBean(SimpleApplicationEventMulticaster.class);
		Deque<Runnable> deliveries = new ArrayDeque<>();
		multicaster.setTaskExecutor(deliveries::push);
		AvailabilityChangeEvent.publish(context, REFUSING_TRAFFIC);
		multicaster.setTaskExecutor(null);
		deliveries.forEach(Runnable::run);
		assertState(context, REFUSING_TRAFFIC);
	}

	@Test
	void anInstanceAgreesWithTheProbeOfAParentContext() {
		try (var parent = new AnnotationConfigApplicationContext(ApplicationAvailabilityBean.class)) {
			ConfigurableApplicationContext context = this.applications
				.start(TestNode.application(Annotated.class).parent(parent));
			assertState(context, ACCEPTING_TRAFFIC);
			context.close();
		}
	}

	@ImportAutoConfiguration(ApplicationAvailabilityAutoConfiguration.class)
	static class Probed {

	}

	/** Answers any other state with the one that it wants. */
	abstract static class Veto {

		private final List<Boolean> wasReady = new ArrayList<>();

		private ReadinessState wanted = REFUSING_TRAFFIC;

		@Autowired
		private ApplicationContext context;

		void answer(AvailabilityChangeEvent<ReadinessState> event) {
			if (event.getState() != this.wanted) {
				this.wasReady.add(isReady(this.context));
				AvailabilityChangeEvent.publish(this.context, this.wanted);
			}
		}

	}

	static class Unordered extends Veto implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

		@Override
		public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
			answer(event);
		}

	}

	/** Its dependency is created first, and therefore hears each event first. */
	static class Injecting extends Unordered {

		Injecting(ApplicationAvailability availability) {
		}

	}

	@Order(Ordered.HIGHEST_PRECEDENCE)
	static class First extends Unordered {

	}

	static class Annotated extends Veto {

		@EventListener
		void on(AvailabilityChangeEvent<ReadinessState> event) {
			answer(event);
		}

	}

}
