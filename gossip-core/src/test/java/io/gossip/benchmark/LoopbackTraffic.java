package io.gossip.benchmark;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.internal.observer.ProtocolObserver;
import io.gossip.internal.observer.TrafficClass;

/** Counts the bytes, suspicions and false failures of all nodes of one cluster. */
final class LoopbackTraffic implements ProtocolObserver {

	private static final int UDP_AND_IP_BYTES = 28;

	/** The length field in front of a frame, and the headers of TCP and IP. */
	private static final int CONNECTION_BYTES = 4 + 40;

	private final LongAdder bytesSent = new LongAdder();

	private final LongAdder suspicions = new LongAdder();

	private final LongAdder falseRemovals = new LongAdder();

	private final Set<NodeId> ended = ConcurrentHashMap.newKeySet();

	@Override
	public void onDatagramSent(TrafficClass trafficClass, int bytes) {
		this.bytesSent.add(bytes + UDP_AND_IP_BYTES);
	}

	@Override
	public void onFrameSent(TrafficClass trafficClass, int bytes) {
		this.bytesSent.add(bytes + CONNECTION_BYTES);
	}

	@Override
	public void onSuspicionStarted(Member subject) {
		this.suspicions.increment();
	}

	@Override
	public void onFailure(Member subject) {
		if (!this.ended.contains(subject.id())) {
			this.falseRemovals.increment();
		}
	}

	/** Marks a member as stopped. From now on, it is right to declare it failed. */
	void end(NodeId member) {
		this.ended.add(member);
	}

	long bytesSent() {
		return this.bytesSent.sum();
	}

	long suspicions() {
		return this.suspicions.sum();
	}

	/** Returns how often a node has declared a running member failed. */
	long falseRemovals() {
		return this.falseRemovals.sum();
	}

}
