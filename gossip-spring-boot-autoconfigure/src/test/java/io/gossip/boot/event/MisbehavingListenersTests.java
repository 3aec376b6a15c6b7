package io.gossip.boot.event;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.boot.GossipStartedEvent;
import io.gossip.boot.MemberMetadataContributor;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.diagnostics.Diagnostics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

@ExtendWith(OutputCaptureExtension.class)
class MisbehavingListenersTests {

	private final SimulatedApplications applications = new SimulatedApplications();

	@AfterEach
	void close() {
		this.applications.close();
	}

	@Test
	void eachCheckedExceptionIsLoggedUnderItsListener(CapturedOutput output) {
		put(this.applications.start(Listeners.class), "a");
		assertThat(output).contains("Listeners.reads failed", "Listeners.queries failed");
	}

	@Test
	void theInterruptFlagOfOneListenerDoesNotReachTheNext() {
		ConfigurableApplicationContext context = this.applications.start(Listeners.class);
		put(context, "a");
		assertThat(context.getBean(Listeners.class).interrupts).containsExactly(false);
	}

	@Test
	void aListenerThatReplacesAnotherGetsTheEventsInstead() {
		ConfigurableApplicationContext context = this.applications.start(Listeners.class);
		List<String> seen = new ArrayList<>();
		ApplicationListener<?> first = recorder("first", seen);
		context.addApplicationListener(first);
		put(context, "a");
		context.removeApplicationListener(first);
		context.addApplicationListener(recorder("second", seen));
		put(context, "b");
		assertThat(seen).containsExactly("first a", "second b");
	}

	@ParameterizedTest
	@ValueSource(classes = { ThrowingContributor.class, ThrowingStartListener.class })
	void anExceptionFromAContributorOrAListenerOfTheStartFailsTheStart(Class<?> source) {
		// Spring would wait in real time for a simulated node to stop.
		assertThat(catchThrowable(() -> TestNode.run(source, "--gossip.enabled=false"))).hasRootCauseMessage("planted");
	}

	@ParameterizedTest
	@CsvSource({ "2, 12, 1", "1, 12, 0", "3, 9, 0" })
	void aListenerThatHoldsUpEventsFromTheStartupIsReported(int events, int secondsEach, int warnings,
			CapturedOutput output) {
		ConfigurableApplicationContext first = this.applications.start(Object.class);
		IntStream.range(0, events).forEach((i) -> put(first, "key" + i));
		Diagnostics second = this.applications.world().node(1).gossipNode().diagnostics();
		List<Integer> shown = new ArrayList<>();
		this.applications.start(TestNode.application(Object.class).listeners((event) -> {
			if (event instanceof ContextRefreshedEvent) {
				// The values must arrive while the events are still held.
				this.applications.run(10);
			}
			if (event instanceof PayloadApplicationEvent<?> ours && ours.getPayload() instanceof ClusterValueChanged) {
				this.applications.run(secondsEach);
				shown.add(second.status().warnings().size());
			}
		}));
		this.applications.run(2);
		assertThat(shown).hasSize(events).containsOnly(warnings);
		assertThat(output.getAll().lines()).filteredOn((line) -> line.matches(".*WARN.*startup has been running for.*"))
			.hasSize(warnings);
		assertThat(second.status().warnings()).isEmpty();
	}

	private static ApplicationListener<ApplicationEvent> recorder(String name, List<String> seen) {
		return (event) -> {
			if (event instanceof PayloadApplicationEvent<?> ours
					&& ours.getPayload() instanceof ClusterValueChanged change) {
				seen.add(name + " " + change.key());
			}
		};
	}

	private void put(ConfigurableApplicationContext context, String key) {
		context.getBean(ClusterValues.class).put(key, "1");
		this.applications.run(1);
	}

	@Configuration(proxyBeanMethods = false)
	static class Listeners {

		final List<Boolean> interrupts = new ArrayList<>();

		@EventListener
		@Order(1)
		void reads(ClusterValueChanged change) throws IOException {
			throw new IOException("no file");
		}

		@EventListener
		@Order(2)
		void queries(ClusterValueChanged change) throws SQLException {
			Thread.currentThread().interrupt();
			throw new SQLException("no table");
		}

		@EventListener
		@Order(3)
		void records(ClusterValueChanged change) {
			this.interrupts.add(Thread.currentThread().isInterrupted());
		}

	}

	static class ThrowingContributor implements MemberMetadataContributor {

		@Override
		public void contribute(Map<String, String> metadata) {
			throw new IllegalStateException("planted");
		}

	}

	static class ThrowingStartListener {

		@EventListener(GossipStartedEvent.class)
		void on() {
			throw new IllegalStateException("planted");
		}

	}

}
