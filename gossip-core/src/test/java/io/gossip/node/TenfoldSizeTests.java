package io.gossip.node;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import io.gossip.Subscription;
import io.gossip.internal.feature.jobs.JobRecord;
import io.gossip.internal.feature.jobs.JobRecordTable;
import io.gossip.internal.feature.ownership.Fleet;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.simulator.SimulatedNode;
import io.gossip.testing.VirtualTime;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** With ten times the usual number of things, the work for each stays about the same. */
class TenfoldSizeTests {

	private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

	private final Fleet fleet = new Fleet(SimulatedNode::cluster).start(1);

	private final GossipNode node = this.fleet.get(0).gossipNode();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final GossipMetrics metrics = new GossipMetrics(this.node);

	private static long bytesOf(Runnable work) {
		long before = THREADS.getCurrentThreadAllocatedBytes();
		work.run();
		return THREADS.getCurrentThreadAllocatedBytes() - before;
	}

	private Subscription declare(int job) {
		return this.node.cluster()
			.jobs()
			.scheduleAtFixedRate("job-" + job, Duration.ofDays(1), Objects::requireNonNull);
	}

	@Test
	void theGaugeOfOneJobDescribesNoOther() {
		this.metrics.bindTo(this.registry);
		IntStream.range(0, 300).forEach(this::declare);
		this.fleet.run(10);
		Gauge overdue = this.registry.get("gossip.jobs.overdue").tag("name", "job-7").gauge();
		assertThat(overdue.value()).isZero();
		assertThat(bytesOf(overdue::value)).isLessThan(10_000);
	}

	@Test
	void onlyTheLatestWithdrawnJobsKeepTheirMeters() {
		this.metrics.bindTo(this.registry);
		declare(-1).close();
		declare(-1);
		IntStream.range(0, 2000).forEach((job) -> declare(job).close());
		assertThat(this.registry.get("gossip.jobs.failures").meters()).hasSize(101)
			.extracting((meter) -> meter.getId().getTag("name"))
			.contains("job--1", "job-1999");
		assertThat(this.registry.getMeters()).filteredOn((meter) -> meter.getId().getName().startsWith("gossip.jobs"))
			.hasSize(606);
	}

	@Test
	void readingAFurtherGaugeRefreshesNoOther() {
		IntStream.range(0, 2000).forEach((gauge) -> this.node.cluster().gauges().readings("gauge-" + gauge));
		assertThat(bytesOf(() -> this.node.cluster().gauges().readings("last"))).isLessThan(20_000);
	}

	@Test
	void aNewcomerLooksAtEachRememberedJobOnlyAFewTimes() {
		Scheduler scheduler = new VirtualTime().newScheduler();
		AtomicInteger looks = new AtomicInteger();
		JobRecordTable memory = new JobRecordTable("orders", (job) -> looks.incrementAndGet() < 0, scheduler,
				new Warnings(scheduler::nanoTime, () -> "a"), (entries) -> new CompletableFuture<>());
		IntStream.range(0, 4000)
			.forEach((job) -> memory.merge("orders", JobRecord.declared("job-" + job, scheduler.now(), "b", null)));
		assertThat(looks).hasValueBetween(4000, 12_000);
	}

}
