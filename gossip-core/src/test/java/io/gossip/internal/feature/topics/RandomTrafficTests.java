package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import io.gossip.testing.Sweep;
import org.junit.jupiter.params.ParameterizedTest;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static org.assertj.core.api.Assertions.assertThat;

/** What must hold for any mix of publishers, and of working and stuck listeners. */
class RandomTrafficTests {

	private static final List<Integer> SIZES = List.of(200, 1000, 10_000, 50_000);

	private final Set<List<Integer>> stuck = new HashSet<>();

	private final List<Traffic.Flow> requests = new ArrayList<>();

	/** The topics on which only loops publish, or so few requests that they fit. */
	private final Set<Integer> safeTopics = new HashSet<>();

	private RandomGenerator random;

	private Traffic traffic;

	private int nodes;

	@ParameterizedTest
	@Sweep(sample = "3", rest = { "1", "2", "21" })
	void noMessageIsLostInSilenceOrByALoopAndNoRequestWaitsAndTheBudgetComesBack(long seed) {
		this.nodes = 2 + (int) (seed % 3);
		this.traffic = new Traffic(this.nodes, seed);
		this.random = this.traffic.world.world().randomStream(1);
		int topics = this.random.nextInt(1, 7);
		IntStream.range(0, topics).forEach(this::addTopic);
		this.traffic.finish();

		for (int node = 0; node < this.nodes; node++) {
			for (int topic = 0; topic < topics; topic++) {
				if (this.safeTopics.contains(topic) && !this.stuck.contains(List.of(node, topic))) {
					this.traffic.assertThatNothingIsLost(node, topic);
				}
				this.traffic.assertThatALossIsReported(node, topic);
			}
			this.traffic.assertThatTheBudgetIsFree(node);
		}
		assertThat(this.requests).allMatch((flow) -> flow.longestCall.isZero());
	}

	private void addTopic(int topic) {
		int bytes = SIZES.get(this.random.nextInt(SIZES.size()));
		for (int node = 0; node < this.nodes; node++) {
			if (this.random.nextInt(4) == 0) {
				this.stuck.add(List.of(node, topic));
				this.traffic.stick(node, topic);
			}
			else {
				// A listener that works takes at least 200 KB a second.
				long nanosPerByte = this.random.nextLong(5000);
				this.traffic.listenBySize(node, topic, (size) -> ofNanos(nanosPerByte * size));
			}
		}
		boolean hasShortThreads = this.random.nextInt(3) == 0;
		if (!hasShortThreads) {
			this.safeTopics.add(topic);
		}
		for (int i = this.random.nextInt(1, 4); i > 0; i--) {
			int count = Math.min(this.random.nextInt(30_000_000) / bytes, 12_000);
			this.traffic.loop(ofMillis(this.random.nextInt(4000)), flow(topic, bytes), count);
		}
		if (hasShortThreads) {
			this.traffic.requests(ofMillis(this.random.nextInt(4000)), flow(topic, bytes),
					Math.min(20_000_000 / bytes, 5000), ofNanos(this.random.nextLong(100L * bytes)));
		}
		else {
			this.requests.add(flow(topic, 200));
			this.traffic.requests(Duration.ZERO, this.requests.getLast(), 200, ofMillis(this.random.nextInt(20, 50)));
		}
	}

	private Traffic.Flow flow(int topic, int bytes) {
		int node = this.random.nextInt(this.nodes);
		return this.random.nextBoolean() ? this.traffic.flowToAll(node, topic, bytes)
				: this.traffic.flow(node, topic, bytes);
	}

}
