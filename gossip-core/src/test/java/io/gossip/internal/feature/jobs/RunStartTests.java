package io.gossip.internal.feature.jobs;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.Address;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.runtime.NodeRuntime;
import io.gossip.internal.runtime.Transport;
import io.gossip.internal.seeds.OwnAddresses;
import io.gossip.node.GossipNode;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A stall or a shutdown can come at any point between a request and its run. */
class RunStartTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private VirtualTime time;

	private GossipNode node;

	/** For each run, the warnings that the node had when the job was called. */
	private final List<String> runs = new ArrayList<>();

	/** Starts a new node, and returns as soon as it has accepted a request for a run. */
	private void requestRun() {
		this.runs.clear();
		this.time = new VirtualTime();
		this.node = GossipNode.of(new NodeRuntime(GossipConfig.defaults(), null, this.time.newScheduler(),
				(_) -> new EmptyNetwork(), GossipEngine::new, new Counters()));
		this.node.cluster().jobs().schedule("job", (_) -> null, (_) -> this.runs.add(warnings()));
		this.node.start();
		this.time.run(MINUTE);
		this.node.cluster().jobs().runNow("job");
		assertThat(this.runs).isEmpty();
	}

	private String warnings() {
		return this.node.diagnostics().status().warnings().toString();
	}

	@Test
	void aRequestRunsOnceWhereverAStallInterruptsItsStart() {
		boolean hasStalledFirst = true;
		int reading = 0;
		while (hasStalledFirst) {
			requestRun();
			long before = this.time.newScheduler().nanoTime();
			this.time.stallAtReading(++reading, MINUTE);
			this.time.until("the job runs after a stall at reading " + reading, () -> !this.runs.isEmpty());
			hasStalledFirst = this.time.newScheduler().nanoTime() - before >= MINUTE.toNanos();
			this.time.run(MINUTE.multipliedBy(2));
			assertThat(this.runs).hasSize(1);
		}
		assertThat(reading).isGreaterThan(1);
	}

	@Test
	void aJobIsNotCalledOnceTheShutdownHasGivenUpItsRun() {
		boolean hasGivenUp = false;
		for (int tasks = 0; this.runs.isEmpty(); tasks++) {
			assertThat(tasks).as("tasks until the run").isLessThan(100);
			requestRun();
			AtomicInteger left = new AtomicInteger(tasks);
			this.time.until("the tasks have run", () -> left.getAndDecrement() <= 0);
			this.time.completed(this.node.drainAsync(Duration.ZERO));
			this.time.run(MINUTE);
			hasGivenUp |= warnings().contains("given up");
			assertThat(this.runs).noneMatch((warnings) -> warnings.contains("given up"));
		}
		assertThat(hasGivenUp).isTrue();
	}

	/**
	 * Unlike a standalone node, a node here could have peers, so a stall ends its term.
	 */
	private static final class EmptyNetwork implements Transport.Endpoint {

		@Override
		public OwnAddresses addresses() {
			return new OwnAddresses(InetAddress.getLoopbackAddress(), 7946, Address.ofIpv4(0x7F000001, 7946));
		}

		@Override
		public void open(Transport.Host host) {
		}

		@Override
		public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		}

		@Override
		public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length,
				CompletableFuture<Void> written) {
		}

		@Override
		public Future<?> close() {
			return CompletableFuture.completedFuture(null);
		}

	}

}
