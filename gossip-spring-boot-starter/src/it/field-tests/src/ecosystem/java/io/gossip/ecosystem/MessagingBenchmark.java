package io.gossip.ecosystem;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.topic.ITopic;
import io.gossip.Codec;
import io.gossip.Topic;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.awaitility.Awaitility.await;

/**
 * Prints how quickly one thread publishes to three other nodes in the same JVM, beside an
 * embedded Hazelcast. A burst lasts until all three have heard its last message.
 */
@Tag("benchmark")
class MessagingBenchmark {

	private static final int SUBSCRIBERS = 3;

	private static final int BYTES = 100;

	private static final int BURST = 100_000;

	private static final int BURSTS = 5;

	private static final int LONE_MESSAGES = 2000;

	/** How many stages a paced publisher leaves unfinished. */
	private static final int WINDOW = 500;

	private final AtomicInteger heard = new AtomicInteger();

	/** Gets a permit whenever a subscriber hears the last message of a burst. */
	private final Semaphore ends = new Semaphore(0);

	@Test
	void compare() {
		System.out
			.println(String.join("\n", "| | blocking, per second | asynchronous, per second | lost | a lone message |",
					"|---|---|---|---|---|", inOwnJvm("gossip"), inOwnJvm("hazelcast")));
	}

	/**
	 * Unlike that of the tests, this JVM has its optimizing compiler and no assertions.
	 */
	private static String inOwnJvm(String product) {
		return ChildProcess
			.jdkTool("java", "-Xmx2g", "-cp", ChildProcess.classPath(), MessagingBenchmark.class.getName(), product)
			.run()
			.lines()
			.filter((line) -> line.startsWith("|"))
			.findFirst()
			.orElseThrow();
	}

	public static void main(String[] args) throws InterruptedException {
		MessagingBenchmark benchmark = new MessagingBenchmark();
		System.out.println(args[0].equals("gossip") ? benchmark.gossip() : benchmark.hazelcast());
	}

	private String gossip() throws InterruptedException {
		List<GossipNode> nodes = new ArrayList<>();
		try {
			for (int i = 0; i <= SUBSCRIBERS; i++) {
				GossipNode.Builder builder = GossipNode.builder()
					.set(Settings.BIND_ADDRESS, "127.0.0.1")
					.set(Settings.PORT, 0);
				if (i > 0) {
					builder.seeds(nodes.get(0).cluster().localMember().address().toString());
				}
				nodes.add(builder.start());
			}
			await().until(() -> nodes.stream().allMatch((node) -> node.cluster().view().size() == nodes.size()));
			List<Topic<byte[]>> topics = nodes.stream()
				.map((node) -> node.cluster().topic("prices", Codec.bytes()))
				.toList();
			topics.stream().skip(1).forEach((topic) -> topic.subscribe((message) -> hear(message.payload())));
			return row("this library", topics.get(0)::publish, topics.get(0)::publishAsync);
		}
		finally {
			nodes.forEach(GossipNode::close);
		}
	}

	private String hazelcast() throws InterruptedException {
		try {
			List<HazelcastInstance> members = new ArrayList<>();
			for (int i = 0; i <= SUBSCRIBERS; i++) {
				members.add(Hazelcast.newHazelcastInstance(onLoopback()));
			}
			await().atMost(Duration.ofMinutes(1))
				.until(() -> members.stream().allMatch((each) -> each.getCluster().getMembers().size() > SUBSCRIBERS));
			List<ITopic<byte[]>> topics = members.stream().map((member) -> member.<byte[]>getTopic("prices")).toList();
			topics.stream()
				.skip(1)
				.forEach((topic) -> topic.addMessageListener((message) -> hear(message.getMessageObject())));
			return row("Hazelcast", topics.get(0)::publish, topics.get(0)::publishAsync);
		}
		finally {
			Hazelcast.shutdownAll();
		}
	}

	private static Config onLoopback() {
		Config config = new Config().setClusterName("benchmark-" + ProcessHandle.current().pid())
			.setProperty("hazelcast.phone.home.enabled", "false")
			.setProperty("hazelcast.socket.bind.any", "false")
			.setProperty("hazelcast.logging.type", "none");
		config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		JoinConfig join = config.getNetworkConfig().getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getMulticastConfig().setEnabled(false);
		join.getTcpIpConfig().setEnabled(true).addMember("127.0.0.1");
		return config;
	}

	private void hear(byte[] message) {
		this.heard.incrementAndGet();
		if (message[0] != 0) {
			this.ends.release();
		}
	}

	private String row(String title, Consumer<byte[]> blocking, Function<byte[], CompletionStage<?>> asynchronous)
			throws InterruptedException {
		Semaphore window = new Semaphore(WINDOW);
		Consumer<byte[]> paced = (message) -> {
			window.acquireUninterruptibly();
			asynchronous.apply(message).whenComplete((result, failure) -> window.release());
		};
		burst(blocking, BURST);
		burst(paced, 3 * BURST);
		this.heard.set(0);
		String blockingRate = rate(blocking);
		String pacedRate = rate(paced);
		int lost = 2 * BURSTS * BURST * SUBSCRIBERS - this.heard.get();
		long[] lone = sorted(LONE_MESSAGES, blocking, 1);
		return String.format(Locale.ROOT, "| %s | %s | %s | %,d | %.2f ms |", title, blockingRate, pacedRate, lost,
				lone[LONE_MESSAGES / 2] / 1e6);
	}

	/** Returns the median, and in parentheses the best burst. */
	private String rate(Consumer<byte[]> publisher) throws InterruptedException {
		long[] nanos = sorted(BURSTS, publisher, BURST);
		return String.format(Locale.ROOT, "%,.0f (%,.0f)", 1e9 * BURST / nanos[BURSTS / 2], 1e9 * BURST / nanos[0]);
	}

	private long[] sorted(int bursts, Consumer<byte[]> publisher, int messages) throws InterruptedException {
		long[] nanos = new long[bursts];
		for (int i = 0; i < bursts; i++) {
			nanos[i] = burst(publisher, messages);
		}
		Arrays.sort(nanos);
		return nanos;
	}

	/** Returns how many nanoseconds a burst takes. */
	private long burst(Consumer<byte[]> publisher, int messages) throws InterruptedException {
		long startNanos = System.nanoTime();
		for (int left = messages - 1; left >= 0; left--) {
			byte[] message = new byte[BYTES];
			message[0] = (byte) ((left == 0) ? 1 : 0);
			publisher.accept(message);
		}
		if (!this.ends.tryAcquire(SUBSCRIBERS, 1, TimeUnit.MINUTES)) {
			throw new IllegalStateException("The last message of a burst has not arrived");
		}
		return System.nanoTime() - startNanos;
	}

}
