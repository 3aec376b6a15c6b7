package io.gossip.sample;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.GossipCluster;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.node.GossipNode;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.core.env.Environment;

/**
 * An instance that uses cluster values, a shared cache and sharded jobs. It answers each
 * line of its standard input with one line. It has no stereotype, so that the sample does
 * not find it.
 */
@EnableAutoConfiguration
@EnableCaching
class UpgradeProbe {

	static final int SHARDS = 12;

	private final GossipNode node;

	private final GossipCluster cluster;

	private final Cache prices;

	private final Path locks;

	UpgradeProbe(GossipNode node, ObjectProvider<CacheManager> caches, Environment environment) {
		this.node = node;
		this.cluster = node.cluster();
		this.prices = caches.getObject().getCache("prices");
		this.locks = Path.of(environment.getRequiredProperty("probe.locks"));
	}

	public static void main(String[] args) throws IOException {
		UpgradeProbe probe = SpringApplication.run(UpgradeProbe.class, args).getBean(UpgradeProbe.class);
		var unused = Executors.newSingleThreadScheduledExecutor()
			.scheduleWithFixedDelay(probe::runJobs, 0, 5, TimeUnit.MILLISECONDS);
		BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = commands.readLine(); line != null; line = commands.readLine()) {
			System.out.println(probe.answer(line.split(" ")));
		}
		System.exit(0);
	}

	/** Each job takes a file lock, which shows whether another process runs it too. */
	private void runJobs() {
		shards().forEach((shard) -> this.cluster.ownership().runIfOwner(shard, () -> {
			try (FileChannel file = FileChannel.open(this.locks.resolve(shard), StandardOpenOption.CREATE,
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

	private Object answer(String[] command) {
		return switch (command[0]) {
			case "address" -> this.cluster.localMember().address();
			case "members" -> this.cluster.view()
				.members()
				.stream()
				.map((member) -> member.name() + ":" + ((MemberRecord) member).protocolMax())
				.sorted()
				.collect(Collectors.joining(" "));
			case "shards" -> shards().filter(this.cluster.ownership()::owns).collect(Collectors.joining(" "));
			case "problems" -> this.node.diagnostics().status().warnings();
			case "get" -> this.cluster.values().get(command[1]).orElse("");
			case "put" -> {
				this.cluster.values().put(command[1], command[2]);
				yield "";
			}
			case "load" -> this.prices.get(command[1], () -> command[2]);
			case "evict" -> this.prices.evictIfPresent(command[1]);
			default -> throw new IllegalArgumentException(command[0]);
		};
	}

}
