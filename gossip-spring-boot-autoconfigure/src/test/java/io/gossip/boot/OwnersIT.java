package io.gossip.boot;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.OwnerChanged;
import io.gossip.internal.ownership.Owners;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

class OwnersIT {

	@Test
	void aKeyMovesToTheOtherApplicationWhenItsOwnerStops() {
		try (ConfigurableApplicationContext one = TestNode.run(Jobs.class, "--gossip.node.name=one")) {
			GossipCluster cluster = TestNode.cluster(one);
			TestNode.await("the first node owns all keys", () -> cluster.owns("report"));
			String key;
			try (ConfigurableApplicationContext two = TestNode.run(Jobs.class, "--gossip.node.name=two",
					TestNode.seed(one))) {
				TestNode.awaitAlive(one, 2);
				TestNode.awaitAlive(two, 2);
				Member second = TestNode.cluster(two).localMember();
				key = keyOf(cluster, second);
				assertThat(cluster.owns(key)).isFalse();
				assertThat(cluster.view().byAge()).extracting(Member::name)
					.containsExactlyElementsOf(
							TestNode.cluster(two).view().byAge().stream().map(Member::name).toList());
				one.getBean(Owners.class).watch(key);
				two.getBean(Owners.class).watch(key);
				TestNode.await("the other node owns its key", () -> TestNode.cluster(two).owns(key));
				TestNode.await("an event at the owner", () -> isOwner(two.getBean(Jobs.class)));
				assertThat(one.getBean(Jobs.class).changes).extracting(OwnerChanged::owner).containsExactly(second);
			}
			TestNode.await("the key has moved", () -> isOwner(one.getBean(Jobs.class)));
			assertThat(cluster.owns(key)).isTrue();
			assertThat(one.getBean(Jobs.class).changes).hasSize(3);
		}
	}

	private static String keyOf(GossipCluster cluster, Member owner) {
		int number = 0;
		while (!cluster.view().ownerOf("key-" + number).orElseThrow().id().equals(owner.id())) {
			number++;
		}
		return "key-" + number;
	}

	private static boolean isOwner(Jobs jobs) {
		return !jobs.changes.isEmpty() && jobs.changes.get(jobs.changes.size() - 1).isLocal();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Jobs {

		private final List<OwnerChanged> changes = new CopyOnWriteArrayList<>();

		@EventListener
		void changed(OwnerChanged change) {
			this.changes.add(change);
		}

	}

}
