package io.gossip.boot;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.internal.feature.ownership.KeyOwner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.tuple;

class OwnershipEventsTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications("application");

	@Test
	void aKeyMovesToTheOtherApplicationWhenItsOwnerStops() {
		ConfigurableApplicationContext one = this.applications.start(Jobs.class);
		this.applications.run(1);
		Ownership first = one.getBean(Ownership.class);
		assertThat(first.owns("report")).isTrue();
		ConfigurableApplicationContext two = this.applications.start(Jobs.class);
		Ownership second = two.getBean(Ownership.class);
		Member owner = TestNode.cluster(two).localMember();
		String key = keyOf(TestNode.cluster(one), owner);
		assertThat(first.owns(key)).isFalse();
		assertThat(second.owns(key)).isTrue();

		first.watch(key);
		second.watch(key);
		this.applications.run(1);
		assertThat(two.getBean(Jobs.class).changes).containsExactly(new OwnerChanged(key, null, owner, true));
		assertThat(one.getBean(Jobs.class).changes).containsExactly(new OwnerChanged(key, null, owner, false));

		two.close();
		this.applications.run(0.1);
		assertThat(first.owns(key)).isTrue();
		assertThat(one.getBean(Jobs.class).changes).extracting(OwnerChanged::owner, OwnerChanged::isLocal)
			.containsExactly(tuple(owner, false), tuple(null, false), tuple(TestNode.cluster(one).localMember(), true));
	}

	@Test
	void atShutdownAllListenersLearnThatTheKeyIsGone() {
		ConfigurableApplicationContext context = this.applications.start(Jobs.class);
		List<OwnerChanged> events = context.getBean(Jobs.class).changes;
		List<OwnerChanged> direct = new ArrayList<>();
		context.getBean(Ownership.class).watch("importer");
		context.getBean(Ownership.class).watch("importer", direct::add);
		this.applications.run(2);
		context.close();
		assertThat(events).extracting(OwnerChanged::isLocal).containsExactly(true, false);
		assertThat(direct).extracting(OwnerChanged::isLocal).containsExactly(true, false);
	}

	@ParameterizedTest
	@ValueSource(classes = { InAConstructor.class, InARunner.class, WhenReady.class })
	@ExtendWith(OutputCaptureExtension.class)
	void runIfOwnerOnTheStartingThreadRunsNothingAndWarnsOnce(Class<?> application, CapturedOutput output) {
		this.applications.start(application);
		assertThat(output.getAll()).containsOnlyOnce("runIfOwner has skipped key 'seed-data'")
			.contains("Ownership.watch");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aLoopOnAnotherThreadThatBeginsDuringTheStartCausesNoWarning(CapturedOutput output) {
		this.applications.start(OnAnotherThread.class);
		assertThat(output.getAll()).doesNotContain("runIfOwner");
	}

	private static void tryTwice(Ownership ownership) {
		for (int i = 0; i < 2; i++) {
			assertThat(ownership.runIfOwner("seed-data", () -> fail("ran"))).isFalse();
		}
	}

	private static String keyOf(GossipCluster cluster, Member owner) {
		return IntStream.range(0, 100)
			.mapToObj((i) -> "key-" + i)
			.filter((key) -> KeyOwner.of(cluster.view(), "application", key).orElseThrow().equals(owner))
			.findFirst()
			.orElseThrow();
	}

	record InAConstructor(Ownership ownership) {

		InAConstructor {
			tryTwice(ownership);
		}

	}

	record InARunner(Ownership ownership) implements ApplicationRunner {

		@Override
		public void run(ApplicationArguments arguments) {
			tryTwice(this.ownership);
		}

	}

	record WhenReady(Ownership ownership) implements ApplicationListener<ApplicationReadyEvent> {

		@Override
		public void onApplicationEvent(ApplicationReadyEvent event) {
			tryTwice(this.ownership);
		}

	}

	record OnAnotherThread(Ownership ownership) implements ApplicationRunner {

		@Override
		public void run(ApplicationArguments arguments) {
			CompletableFuture.runAsync(() -> tryTwice(this.ownership), Thread::startVirtualThread).join();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Jobs {

		private final List<OwnerChanged> changes = new ArrayList<>();

		/** The injection makes the application a candidate for keys. */
		Jobs(Ownership ownership) {
		}

		@EventListener
		void changed(OwnerChanged change) {
			this.changes.add(change);
		}

	}

}
