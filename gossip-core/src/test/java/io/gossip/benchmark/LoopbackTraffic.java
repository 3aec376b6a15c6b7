package io.gossip.benchmark;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

import io.gossip.MemberEvent;
import io.gossip.NodeId;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.node.GossipNode;

/** Counts the bytes, suspicions and false failures of all nodes of one cluster. */
final class LoopbackTraffic {

	/** The headers of UDP and IP. The few frames have 16 bytes more. */
	private static final int HEADER_BYTES = 28;

	private final List<Counters> nodes = new CopyOnWriteArrayList<>();

	private final LongAdder falseRemovals = new LongAdder();

	private final Set<NodeId> ended = ConcurrentHashMap.newKeySet();

	void add(GossipNode node) {
		this.nodes.add(Counters.of(node.diagnostics()));
		node.cluster().subscribe(MemberEvent.Failed.class, (failed) -> {
			if (!this.ended.contains(failed.member().id())) {
				this.falseRemovals.increment();
			}
		});
	}

	/** Marks a member as stopped. From now on, it is right to declare it failed. */
	void end(NodeId member) {
		this.ended.add(member);
	}

	long bytesSent() {
		return this.nodes.stream()
			.flatMapToLong((counters) -> Stream.of(TrafficClass.values())
				.mapToLong((each) -> counters.bytesSent(each) + HEADER_BYTES * counters.packetsSent(each)))
			.sum();
	}

	long suspicions() {
		return this.nodes.stream().mapToLong((counters) -> counters.get(Counter.SUSPICIONS)).sum();
	}

	/** Returns how often a node has declared a running member failed. */
	long falseRemovals() {
		return this.falseRemovals.sum();
	}

}
