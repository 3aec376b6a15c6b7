package io.gossip.internal.feature.ownership;

import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import io.gossip.Subscription;
import io.gossip.node.GossipNode;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Watches are closed and opened again while their listeners run on real threads. */
class ClosedWatchIT {

	private static final int KEYS = 4;

	@AutoClose
	private final TestNodes nodes = new TestNodes();

	private final Queue<String> faults = new ConcurrentLinkedQueue<>();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void gainsAndLossesAlternateThroughHundredsOfClosingsInRandomOrder(boolean isShared) {
		GossipNode node = this.nodes.started(TestNodes.patient("shop", "n"));
		Ownership ownership = node.cluster().ownership();
		List<Work> all = Stream.generate(Work::new).limit(KEYS).toList();
		Consumer<OwnerChanged> listener = (change) -> all.get(Integer.parseInt(change.key())).accept(change);
		ownership.subscribe(listener);
		eventually("the node owns keys", () -> ownership.owns("0"));
		Subscription[] watches = new Subscription[KEYS];
		Random random = new Random(1);
		for (int step = 0; step < 1000; step++) {
			int key = random.nextInt(KEYS);
			if (watches[key] != null) {
				watches[key].close();
			}
			String name = String.valueOf(key);
			watches[key] = isShared ? ownership.watch(name) : ownership.watch(name, listener);
			if (random.nextInt(10) == 0) {
				eventually("the work on a watched key runs", all.get(key).isRunning::get);
			}
		}
		eventually("the work on every key runs", () -> all.stream().allMatch((work) -> work.isRunning.get()));
		Stream.of(watches).forEach(Subscription::close);
		eventually("all work has stopped", () -> all.stream().noneMatch((work) -> work.isRunning.get()));
		node.close();
		assertThat(this.faults).isEmpty();
	}

	private final class Work implements Consumer<OwnerChanged> {

		private final AtomicBoolean isRunning = new AtomicBoolean();

		@Override
		public void accept(OwnerChanged change) {
			Thread.yield();
			if (this.isRunning.getAndSet(change.isLocal()) == change.isLocal()) {
				ClosedWatchIT.this.faults.add("twice in a row: " + change);
			}
		}

	}

}
