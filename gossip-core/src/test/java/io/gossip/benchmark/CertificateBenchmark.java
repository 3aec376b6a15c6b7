package io.gossip.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import javax.net.ssl.SSLContext;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.TestAuthority;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures a cluster with certificates and default settings, in one JVM on real sockets.
 * {@code benchmark.nodes} lists the sizes, and {@code benchmark.seconds} is the time at
 * rest. The bytes are those of all IPv4 packets of this Linux host, so it should be idle.
 */
@Tag("benchmark")
class CertificateBenchmark {

	private static final String SIZES = System.getProperty("benchmark.nodes", "24,64");

	private static final Duration REST = Duration.ofSeconds(Integer.getInteger("benchmark.seconds", 600));

	private static final int REPETITIONS = Integer.getInteger("benchmark.repetitions", 5);

	private static final Duration LIMIT = Duration.ofSeconds(120);

	private static final Duration SETTLE = Duration.ofSeconds(12);

	private final TestAuthority authority = new TestAuthority("benchmark");

	private final Map<String, SSLContext> bundles = new ConcurrentHashMap<>();

	private final FigureTable table = new FigureTable();

	@Test
	void costAndSpeed() throws IOException {
		for (String size : SIZES.split(",")) {
			try (LoopbackCluster cluster = new LoopbackCluster("n", this::withCertificate)) {
				measure(cluster, Integer.parseInt(size));
			}
		}
	}

	private GossipConfig.Builder withCertificate(GossipConfig.Builder config) {
		String name = config.build().get(Settings.NODE_NAME);
		this.bundles.put(name, issue(name));
		// The instances of a service connect to each other at once.
		return config.set(Settings.SERVICE, "orders").sslContext(() -> this.bundles.get(name));
	}

	private SSLContext issue(String name) {
		try {
			return this.authority.issue(name);
		}
		catch (GeneralSecurityException | IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void measure(LoopbackCluster cluster, int size) throws IOException {
		LoopbackCluster.Stopwatch watch = new LoopbackCluster.Stopwatch();
		cluster.start(size);
		double rest = LoopbackCluster.until(() -> cluster.agree(size), LIMIT);
		this.table.row(size, "all nodes agree after a simultaneous start", "s",
				Double.isInfinite(rest) ? rest : watch.millis() / 1000);
		LoopbackCluster.pass(SETTLE.multipliedBy(3));
		faults(cluster, size, "the start", 0);

		long bytes = bytesSent();
		ProcessCost before = ProcessCost.now();
		LoopbackCluster.pass(REST);
		ProcessCost cost = ProcessCost.now().minus(before);
		this.table.row(size, "at rest: bytes sent per node and second", "B",
				(bytesSent() - bytes) / cost.seconds() / size);
		this.table.row(size, "at rest: CPU per node and second", "ms", cost.cpuNanos() / 1e6 / cost.seconds() / size);
		faults(cluster, size, "the time at rest", 0);

		this.table.row(size, "crash known to all", "ms", removals(cluster, cluster::crash));
		this.table.row(size, "revoked member failed everywhere", "ms", removals(cluster, (node) -> {
			cluster.traffic().end(node.cluster().localMember().id());
			cluster.nodes().remove(node);
			cluster.nodes()
				.forEach((other) -> other.services().refuseCertificates(Set.of(node.cluster().localMember().name())));
		}));

		// The members that were removed on purpose have been suspected, too.
		long suspicions = cluster.traffic().suspicions();
		this.bundles.replaceAll((name, old) -> issue(name));
		LoopbackCluster.pass(SETTLE.multipliedBy(3));
		faults(cluster, size, "all bundles were reloaded", suspicions);

		this.table.row(size, "crash known to all, while connections are being reopened", "ms",
				removals(cluster, cluster::crash));
	}

	private void faults(LoopbackCluster cluster, int size, String step, long ignoredSuspicions) {
		this.table.row(size, "suspicions until after " + step, "", cluster.traffic().suspicions() - ignoredSuspicions);
		this.table.row(size, "false failures until after " + step, "", cluster.traffic().falseRemovals());
	}

	private static List<Double> removals(LoopbackCluster cluster, Consumer<GossipNode> fault) {
		List<Double> millis = new ArrayList<>();
		for (int i = 0; i < REPETITIONS; i++) {
			GossipNode node = cluster.add();
			double unused = cluster.untilKnown(node, LIMIT);
			LoopbackCluster.pass(SETTLE);
			fault.accept(node);
			millis.add(cluster.untilGone(node, LIMIT));
			cluster.crash(node);
		}
		return millis;
	}

	private static long bytesSent() throws IOException {
		List<List<String>> rows = Files.readAllLines(Path.of("/proc/net/netstat"))
			.stream()
			.filter((line) -> line.startsWith("IpExt:"))
			.map((line) -> List.of(line.split(" ")))
			.toList();
		return Long.parseLong(rows.get(1).get(rows.get(0).indexOf("OutOctets")));
	}

}
