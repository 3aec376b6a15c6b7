package io.gossip.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

import io.gossip.Codec;
import io.gossip.NodeId;
import io.gossip.Topic;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.TestNodes;

/**
 * Runs nodes in a process of their own, which answers each line of its standard input and
 * ends with it. The arguments are the seeds. With the system property {@code key}, the
 * nodes encrypt and have the metadata of a web service.
 */
final class LoopbackProcess {

	private static final Duration LIMIT = Duration.ofSeconds(60);

	private final Map<GossipNode, Topic<String>> caches = new HashMap<>();

	private final LongAdder received = new LongAdder();

	private final LongAdder missed = new LongAdder();

	private LoopbackProcess() {
	}

	/** Asks all processes at once, and returns their answers. */
	static List<String> ask(List<ChildProcess> processes, String question) {
		processes.forEach((process) -> process.writeLine(question));
		return processes.stream().map(ChildProcess::readLine).toList();
	}

	static long sum(List<ChildProcess> processes, String question) {
		return ask(processes, question).stream().mapToLong(Long::parseLong).sum();
	}

	public static void main(String[] seeds) throws IOException {
		String prefix = "p" + ProcessHandle.current().pid() + "-";
		String key = System.getProperty("key");
		try (LoopbackCluster cluster = new LoopbackCluster(prefix, (config) -> (key != null)
				? config.set(Settings.KEY, key).set(Settings.SERVICE, prefix + "service").set(Settings.HTTP_PORT, 8080)
				: config)) {
			LoopbackProcess process = new LoopbackProcess();
			cluster.joinThrough(seeds);
			BufferedReader questions = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
			for (String line = questions.readLine(); line != null; line = questions.readLine()) {
				String[] words = line.split(" ", 2);
				System.out
					.println(process.answer(cluster, words[0], (words.length > 1) ? Long.parseLong(words[1]) : 0));
			}
		}
	}

	private Object answer(LoopbackCluster cluster, String question, long number) {
		List<GossipNode> nodes = cluster.nodes();
		return switch (question) {
			case "start" -> {
				cluster.start((int) number);
				yield nodes.get(0).cluster().localMember().address();
			}
			case "agree" -> (LoopbackCluster.until(() -> cluster.agree((int) number), LIMIT) == LoopbackCluster.NEVER)
					? "never" : Long.toHexString(nodes.get(0).cluster().view().hash());
			case "id" -> nodes.get(0).cluster().localMember().id().value();
			case "excuse" -> {
				cluster.traffic().end(new NodeId(number));
				yield "excused";
			}
			case "replace" -> {
				nodes.remove(0).close();
				yield cluster.add().phase();
			}
			case "subscribe" -> {
				nodes.forEach((node) -> this.caches.computeIfAbsent(node, this::subscribe));
				yield "subscribed";
			}
			case "publish" -> {
				for (GossipNode node : nodes) {
					this.caches.get(node).publish("key");
					LoopbackCluster.pass(Duration.ofMillis(number));
				}
				yield "published";
			}
			case "received" -> this.received;
			case "missed" -> this.missed;
			case "refused" -> nodes.stream().mapToLong((node) -> TestNodes.dropsOf(node, "connections-limit")).sum();
			case "bytes" -> cluster.traffic().bytesSent();
			case "descriptors" -> ProcessCost.fileDescriptors();
			case "suspicions" -> cluster.traffic().suspicions();
			case "false-failures" -> cluster.traffic().falseRemovals();
			default -> throw new IllegalArgumentException(question);
		};
	}

	private Topic<String> subscribe(GossipNode node) {
		Topic<String> topic = node.services()
			.reservedTopic(NodeServices.CACHE_TOPIC_PREFIX + "prices", Codec.string(), (member) -> true);
		topic.subscribe((message) -> this.received.increment());
		topic.onMissed((report) -> this.missed.increment());
		return topic;
	}

}
