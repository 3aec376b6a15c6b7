package io.gossip.sample;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.Topic;
import io.gossip.boot.ClusterScheduled;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.node.GossipNode;
import io.gossip.testing.SlowMachine;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.core.env.Environment;

/**
 * An instance that uses discovery, messages, cluster values, a shared cache, shards and
 * scheduled jobs. It answers each line of its standard input with one line. It has no
 * stereotype, so that the sample does not find it.
 */
@EnableAutoConfiguration
@EnableCaching
class UpgradeProbe {

	static final int SHARDS = 12;

	private final GossipNode node;

	private final GossipCluster cluster;

	private final Cache prices;

	private final DiscoveryClient discovery;

	private final Topic<String> news;

	private final Queue<String> received = new ConcurrentLinkedQueue<>();

	/** The folder that all instances of this service share. */
	private final Path shared;

	UpgradeProbe(GossipNode node, ObjectProvider<CacheManager> caches, DiscoveryClient discovery,
			Environment environment) {
		this.node = node;
		this.cluster = node.cluster();
		this.prices = caches.getObject().getCache("prices");
		this.discovery = discovery;
		this.news = this.cluster.topic("news", Codec.string());
		this.news.subscribe((message) -> this.received.add(message.sender().name() + ":" + message.payload()));
		this.shared = Path.of(environment.getRequiredProperty("probe.shared"));
	}

	public static void main(String[] args) throws IOException {
		// The JDK's server starts much faster than Tomcat.
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		System.setProperty("gossip.discovery.port", String.valueOf(server.getAddress().getPort()));
		UpgradeProbe probe = SpringApplication.run(UpgradeProbe.class, args).getBean(UpgradeProbe.class);
		server.createContext("/", (exchange) -> {
			try (exchange) {
				exchange.sendResponseHeaders(200, 0);
				String self = describe(probe.cluster.localMember());
				exchange.getResponseBody().write(self.getBytes(StandardCharsets.UTF_8));
			}
		});
		server.start();
		var unused = Executors.newSingleThreadScheduledExecutor()
			.scheduleWithFixedDelay(probe::runShards, 0, 5, TimeUnit.MILLISECONDS);
		BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = commands.readLine(); line != null; line = commands.readLine()) {
			System.out.println(probe.answer(line.split(" ")));
		}
		System.exit(0);
	}

	@ClusterScheduled(name = "tick", cron = "* * * * * *")
	void tick(Instant time) throws IOException {
		recordRun("tick", time);
	}

	/** A cluster that has forgotten this job runs it at once. */
	@ClusterScheduled(name = "daily", fixedRateString = "24h")
	void daily(Instant time) throws IOException {
		recordRun("daily", time);
	}

	private void recordRun(String job, Instant time) throws IOException {
		Files.writeString(this.shared.resolve(job), time + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
	}

	/** Each shard takes a file lock, which shows whether another process runs it too. */
	private void runShards() {
		shards().forEach((shard) -> this.cluster.ownership().runIfOwner(shard, () -> {
			try (FileChannel file = FileChannel.open(this.shared.resolve(shard), StandardOpenOption.CREATE,
					StandardOpenOption.APPEND); FileLock lock = file.tryLock()) {
				if (lock == null) {
					LoggerFactory.getLogger(UpgradeProbe.class).error("Another instance also runs {}", shard);
				}
				file.force(true);
			}
			catch (IOException ex) {
				LoggerFactory.getLogger(UpgradeProbe.class).error("Cannot lock {}", shard, ex);
			}
		}));
	}

	private static Stream<String> shards() {
		return IntStream.range(0, SHARDS).mapToObj((shard) -> "shard-" + shard);
	}

	private static String describe(Member member) {
		return member.name() + ":" + ((MemberRecord) member).maxProtocol();
	}

	/** Calls every instance of a service, and returns what they say about themselves. */
	private String call(String service) {
		List<String> answers = new ArrayList<>();
		for (ServiceInstance instance : this.discovery.getInstances(service)) {
			try (InputStream body = instance.getUri().toURL().openStream()) {
				answers.add(new String(body.readAllBytes(), StandardCharsets.UTF_8));
			}
			catch (IOException ex) {
				answers.add(ex.toString());
			}
		}
		return answers.stream().sorted().collect(Collectors.joining(" "));
	}

	private Object answer(String[] command) {
		return switch (command[0]) {
			case "address" -> this.cluster.localMember().address();
			case "members" -> this.cluster.view()
				.members()
				.stream()
				.map(UpgradeProbe::describe)
				.sorted()
				.collect(Collectors.joining(" "));
			case "shards" -> shards().filter(this.cluster.ownership()::owns).collect(Collectors.joining(" "));
			case "problems" -> SlowMachine.unexplained(this.node.diagnostics().status().warnings());
			case "get" -> this.cluster.values().get(command[1]).orElse("");
			case "put" -> {
				this.cluster.values().put(command[1], command[2]);
				yield "";
			}
			case "call" -> call(command[1]);
			case "publish" -> {
				this.news.publish(command[1]);
				yield "";
			}
			case "send" -> {
				this.cluster.view()
					.members()
					.stream()
					.filter((member) -> member.name().equals(command[1]))
					.forEach((member) -> this.news.send(member, command[2]));
				yield "";
			}
			case "received" -> this.received.stream().sorted().collect(Collectors.joining(" "));
			case "load" -> this.prices.get(command[1], () -> command[2]);
			case "evict" -> this.prices.evictIfPresent(command[1]);
			default -> throw new IllegalArgumentException(command[0]);
		};
	}

}
