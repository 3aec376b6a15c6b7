package io.gossip.revocation;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.gossip.node.GossipNode;
import io.gossip.testing.SlowListener;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Revocations on real threads. */
class RevocationsIT {

	private final InMemoryStore store = new InMemoryStore(false);

	private final TestNodes nodes = new TestNodes();

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private Revocations started(String name) {
		GossipNode node = this.nodes.node(TestNodes.patient("revocations", name), GossipNode.Builder::standalone);
		node.start();
		Revocations revocations = new Revocations(node, this.store);
		revocations.start();
		return revocations;
	}

	@Test
	void nodesThatDecideAtTheSameTimeLoseNoDecision() throws Exception {
		List<Thread> threads = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			Revocations node = started("node-" + i);
			String prefix = i + "-";
			threads.add(new Thread(() -> {
				for (int j = 0; j < 25; j++) {
					node.revoke(prefix + j, "");
				}
			}));
		}
		threads.forEach(Thread::start);
		for (Thread thread : threads) {
			thread.join();
		}
		assertThat(this.store.list().revocations()).hasSize(100);
		assertThat(this.store.list().version()).isEqualTo(100);
	}

	@Test
	void aSlowListenerDelaysNoReadAndLearnsTheResult() throws Exception {
		Revocations one = started("one");
		SlowListener slow = new SlowListener();
		Queue<RevocationEvent> events = new ConcurrentLinkedQueue<>();
		one.subscribe((event) -> {
			events.add(event);
			slow.block();
			throw new IllegalStateException("a listener that fails");
		});
		one.revoke("two", "");
		slow.awaitBlocked();
		one.revoke("one", "");
		one.reinstate("two");
		assertThat(one.isRefusing()).isTrue();
		slow.release();
		eventually("the listener learns the rest", () -> events.size() == 3);
		assertThat(events).last().isEqualTo(new RevocationEvent.Reinstated("two", false));
	}

}
