package io.gossip.ecosystem;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;

import com.sun.management.ThreadMXBean;
import io.gossip.config.Settings;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.node.GossipNode;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints what a scrape and an empty run cost on one node beside many sleeping jobs. */
@Tag("benchmark")
class ManyJobsBenchmark {

	@Test
	void compare() {
		System.out.println("| | jobs | a scrape | allocated | an empty run |\n|---|---|---|---|---|");
		BenchmarkJvm.ofThisLibrary(ManyJobsBenchmark.class).forEach(System.out::println);
	}

	public static void main(String[] args) {
		measure(300);
		System.out.println("| " + args[0] + measure(30) + "\n| " + args[0] + measure(300));
	}

	private static String measure(int jobs) {
		try (GossipNode node = GossipNode.builder()
			.set(Settings.BIND_ADDRESS, "127.0.0.1")
			.set(Settings.PORT, 0)
			.start()) {
			PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
			new GossipMetrics(node).bindTo(registry);
			Semaphore runs = new Semaphore(0);
			for (int i = 0; i < jobs; i++) {
				node.cluster().jobs().scheduleAtFixedRate("job-" + i, Duration.ofDays(1), (time) -> runs.release());
			}
			runs.acquireUninterruptibly(jobs);
			double scrapeMillis = medianMillis(101, registry::scrape);
			ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
			long before = threads.getCurrentThreadAllocatedBytes();
			registry.scrape();
			long bytes = threads.getCurrentThreadAllocatedBytes() - before;
			double runMillis = medianMillis(2001, () -> {
				node.cluster().jobs().runNow("job-0");
				runs.acquireUninterruptibly();
			});
			return String.format(Locale.ROOT, " | %d | %.1f ms | %.1f MB | %.1f" + " ms |", jobs, scrapeMillis,
					bytes / 1e6, runMillis);
		}
	}

	private static double medianMillis(int rounds, Runnable work) {
		return LongStream.range(0, rounds).map((round) -> {
			long startNanos = System.nanoTime();
			work.run();
			return System.nanoTime() - startNanos;
		}).sorted().toArray()[rounds / 2] / 1e6;
	}

}
