package io.gossip.simulator.cli.scenario;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.simulator.cli.report.Incident;
import io.gossip.simulator.cli.report.Samples;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.World;

/** Records which node received which broadcast, and when. */
final class BroadcastReceipts {

	private final SimulatedCluster simulation;

	/**
	 * For each broadcast, by number of the node: how long it took to reach the node.
	 * Negative if it has not arrived.
	 */
	private final List<long[]> tookNanos = new ArrayList<>();

	private final List<Long> sentNanos = new ArrayList<>();

	private int refused;

	BroadcastReceipts(SimulatedCluster simulation) {
		this.simulation = simulation;
		simulation.world().onMessage(this::took);
	}

	void broadcast(Node origin, int bytes) {
		World world = this.simulation.world();
		long[] took = new long[this.simulation.nodes().size()];
		Arrays.fill(took, -1);
		took[origin.index()] = 0;
		this.tookNanos.add(took);
		this.sentNanos.add(world.nowNanos());
		String topic = Integer.toString(this.sentNanos.size() - 1);
		if (!world.broadcast(origin, MessageBody.encode(topic, new byte[bytes]))) {
			this.tookNanos.removeLast();
			this.sentNanos.removeLast();
			this.refused++;
		}
	}

	/**
	 * Records a received broadcast. Ends the run with a failure if the node already has
	 * it.
	 */
	private void took(Node node, GossipMessage message) {
		int number = Integer.parseInt(message.topic());
		long[] took = this.tookNanos.get(number);
		if (took[node.index()] >= 0) {
			throw this.simulation.failure(node + " has received " + message + " twice, or has received its own");
		}
		took[node.index()] = this.simulation.world().nowNanos() - this.sentNanos.get(number);
	}

	int sent() {
		return this.sentNanos.size();
	}

	int refused() {
		return this.refused;
	}

	long missing() {
		return this.tookNanos.stream().flatMapToLong(Arrays::stream).filter((nanos) -> nanos < 0).count();
	}

	/** Returns the broadcasts, and when each of the other nodes received them. */
	List<Incident> incidents() {
		return this.tookNanos.stream().map((took) -> {
			Incident incident = new Incident(took.length);
			for (int node = 0; node < took.length; node++) {
				incident.knows(node, (took[node] > 0) ? took[node] : -1);
			}
			return incident;
		}).toList();
	}

	/**
	 * Returns, for each broadcast that reached the given share of all nodes, how long
	 * that took.
	 */
	Samples quantiles(double share) {
		Samples samples = new Samples();
		for (long[] took : this.tookNanos) {
			long[] times = Arrays.stream(took).filter((nanos) -> nanos >= 0).sorted().toArray();
			int wanted = (int) StrictMath.ceil(share * took.length);
			if (times.length >= wanted) {
				samples.add(times[wanted - 1]);
			}
		}
		return samples;
	}

}
