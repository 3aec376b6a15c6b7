package io.gossip.internal.feature.topics;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.Topic;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import org.assertj.core.api.InstanceOfAssertFactories;

import static org.assertj.core.api.Assertions.assertThat;

/** Threads that publish in a simulated cluster, and listeners that take their time. */
final class Traffic {

	final SimulatedCluster world;

	private final SimulatedThreads threads;

	private final List<Flow> flows = new ArrayList<>();

	/** By node and topic. */
	private final Map<List<Integer>, Listener> listeners = new LinkedHashMap<>();

	private final CompletableFuture<Void> unstuck = new CompletableFuture<>();

	private long deliveries;

	Traffic(int nodes, long seed) {
		this.world = SimulatedCluster.builder()
			.nodes(nodes)
			.seed(seed)
			.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)))
			.recordsEvents(false)
			.build();
		this.world.nodes().forEach((node) -> node.cluster());
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
		this.threads = new SimulatedThreads(this.world.world());
	}

	private Topic<byte[]> topic(int node, int topic) {
		return this.world.node(node).cluster().topic("t" + topic, Codec.bytes());
	}

	/** Adds a listener that needs some time for each message. */
	void listen(int node, int topic, Duration timeEach) {
		listenBySize(node, topic, (_) -> timeEach);
	}

	void listenBySize(int node, int topic, IntFunction<Duration> time) {
		Duration[] owed = { Duration.ZERO };
		subscribe(node, topic, (bytes) -> {
			// Blocking for each of many short messages would only slow the test down.
			owed[0] = owed[0].plus(time.apply(bytes));
			if (owed[0].toMillis() >= 10) {
				this.threads.work(owed[0]);
				owed[0] = Duration.ZERO;
			}
		});
	}

	/** Adds a listener that returns only when all threads have ended. */
	void stick(int node, int topic) {
		subscribe(node, topic, (_) -> {
			if (!this.unstuck.isDone()) {
				this.threads.park(this.unstuck, Duration.ofDays(1));
			}
		});
	}

	private void subscribe(int node, int topic, IntConsumer work) {
		Listener listener = new Listener();
		this.listeners.put(List.of(node, topic), listener);
		topic(node, topic).subscribe((message) -> {
			listener.hear(ByteBuffer.wrap(message.payload()));
			this.deliveries++;
			work.accept(message.payload().length);
		});
		topic(node, topic).onMissed((_) -> listener.heardAtReports.add(listener.heard));
	}

	Flow flow(int node, int topic, int bytes) {
		return new Flow(node, topic, bytes, false);
	}

	Flow flowToAll(int node, int topic, int bytes) {
		return new Flow(node, topic, bytes, true);
	}

	/** Lets one thread publish without a break. */
	void loop(Duration delay, Flow flow, int count) {
		flow.isOrdered = true;
		this.threads.start(delay, () -> {
			for (int i = 0; i < count; i++) {
				flow.publish();
			}
		});
	}

	/** Lets one thread send to one member without a break. */
	void send(Duration delay, int node, int receiver, int topic, int bytes, int count) {
		Member member = this.world.node(receiver).cluster().localMember();
		byte[] payload = ByteBuffer.allocate(bytes).putInt(-1).putInt(-1).array();
		this.threads.start(delay,
				() -> IntStream.range(0, count).forEach((_) -> topic(node, topic).send(member, payload)));
	}

	/** Publishes each message on a new thread. */
	void requests(Duration delay, Flow flow, int count, Duration gap) {
		for (int i = 0; i < count; i++) {
			this.threads.start(delay.plus(gap.multipliedBy(i)), flow::publish);
		}
	}

	/** Runs until the threads have ended and the listeners have caught up. */
	void finish() {
		for (int second = 0; !this.threads.haveEnded(); second++) {
			assertThat(second).as("seconds until the threads end").isLessThan(3600);
			this.world.run(Duration.ofSeconds(1));
		}
		this.unstuck.complete(null);
		long before;
		do {
			before = this.deliveries;
			this.world.run(Duration.ofSeconds(10));
		}
		while (this.deliveries > before);
	}

	int heard(int node, int topic) {
		return this.listeners.get(List.of(node, topic)).heard;
	}

	int heardBeforeTheLastReport(int node, int topic) {
		return this.listeners.get(List.of(node, topic)).heardAtReports.getLast();
	}

	void assertThatTheBudgetIsFree(int node) {
		assertThat(topic(node, 0))
			.extracting("topicReceiver.budget", InstanceOfAssertFactories.type(MessageBudget.class))
			.returns((long) MessageBudget.MAX_BYTES, MessageBudget::freeBytes);
	}

	private int publishedFor(int node, int topic) {
		return this.flows.stream()
			.filter((flow) -> flow.topic == topic && (flow.isToAll || flow.node != node))
			.mapToInt((flow) -> flow.returned)
			.sum();
	}

	void assertThatNothingIsLost() {
		this.listeners.keySet().forEach((key) -> assertThatNothingIsLost(key.getFirst(), key.getLast()));
	}

	void assertThatNothingIsLost(int node, int topic) {
		Listener listener = this.listeners.get(List.of(node, topic));
		assertThat(listener.heard).as("messages of t%d on node %d", topic, node).isEqualTo(publishedFor(node, topic));
		assertThat(listener.heardAtReports).as("reports of t%d on node %d", topic, node).isEmpty();
		assertThat(listener.disorders).as("messages of t%d out of order", topic).isZero();
	}

	void assertThatALossIsReported(int node, int topic) {
		Listener listener = this.listeners.get(List.of(node, topic));
		if (listener.heardAtReports.isEmpty()) {
			assertThatNothingIsLost(node, topic);
		}
		assertThat(listener.disorders).as("messages of t%d out of order", topic).isZero();
	}

	/** Messages of one size that a node publishes on a topic. */
	final class Flow {

		int returned;

		Duration longestCall = Duration.ZERO;

		private final int id = Traffic.this.flows.size();

		private final int node;

		private final int topic;

		private final int bytes;

		private final boolean isToAll;

		private final Topic<byte[]> handle;

		private boolean isOrdered;

		private boolean mayBeRefused;

		private Flow(int node, int topic, int bytes, boolean isToAll) {
			this.node = node;
			this.topic = topic;
			this.bytes = bytes;
			this.isToAll = isToAll;
			this.handle = topic(node, topic);
			Traffic.this.flows.add(this);
		}

		Flow untilTheLeave() {
			this.mayBeRefused = true;
			return this;
		}

		private void publish() {
			byte[] payload = ByteBuffer.allocate(this.bytes)
				.putInt(this.id)
				.putInt(this.isOrdered ? this.returned : -1)
				.array();
			Duration before = Traffic.this.world.now();
			try {
				if (this.isToAll) {
					this.handle.publishToAll(payload);
				}
				else {
					this.handle.publish(payload);
				}
				this.returned++;
			}
			catch (IllegalStateException ex) {
				assertThat(this.mayBeRefused).as("%s", ex).isTrue();
			}
			this.longestCall = Collections.max(List.of(this.longestCall, Traffic.this.world.now().minus(before)));
		}

	}

	private static final class Listener {

		private final List<Integer> heardAtReports = new ArrayList<>();

		private final Map<Integer, Integer> lastOfFlow = new HashMap<>();

		private int heard;

		private int disorders;

		private void hear(ByteBuffer payload) {
			int flow = payload.getInt();
			int number = payload.getInt();
			this.heard++;
			if (number >= 0 && number <= this.lastOfFlow.getOrDefault(flow, -1)) {
				this.disorders++;
			}
			this.lastOfFlow.put(flow, number);
		}

	}

}
