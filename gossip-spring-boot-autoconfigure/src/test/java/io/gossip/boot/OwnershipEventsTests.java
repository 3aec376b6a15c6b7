package io.gossip.boot;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.internal.ownership.KeyOwner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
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

	private static String keyOf(GossipCluster cluster, Member owner) {
		return IntStream.range(0, 100)
			.mapToObj((i) -> "key-" + i)
			.filter((key) -> KeyOwner.of(cluster.view(), "application", key).orElseThrow().equals(owner))
			.findFirst()
			.orElseThrow();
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
