package io.gossip.simulator.cli.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.gossip.simulator.cli.picture.Row;
import io.gossip.simulator.cli.picture.State;
import io.gossip.simulator.cli.picture.Strip;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.statistics.Statistics;
import io.gossip.simulator.internal.world.Node;

/**
 * Records how many members each node sees over time, for the picture of a run. Members in
 * unreachable zones do not count.
 */
public final class ViewRecorder {

	/** The maximum number of records within the duration of the scenario. */
	private static final int MAX_LOOKS = 1000;

	private final SimulatedCluster simulation;

	private final List<Node> nodes;

	private final List<Row> rows;

	private final long intervalNanos;

	private long startNanos = -1;

	private long nextNanos;

	ViewRecorder(SimulatedCluster simulation, long durationNanos) {
		this.simulation = simulation;
		this.intervalNanos = durationNanos / MAX_LOOKS;
		int every = (simulation.nodes().size() + Strip.MAX_ROWS - 1) / Strip.MAX_ROWS;
		this.nodes = new ArrayList<>();
		for (Node node : simulation.nodes()) {
			if (node.index() / simulation.settings().zones() % every == 0) {
				this.nodes.add(node);
			}
		}
		this.nodes.sort(Comparator.comparingInt(Node::zoneIndex));
		this.rows = this.nodes.stream().map((node) -> new Row(node.zoneIndex())).toList();
	}

	/**
	 * Records how many members each node sees now. Does nothing if the last record is so
	 * recent that there would be more than {@link #MAX_LOOKS}.
	 */
	void look() {
		long nowNanos = this.simulation.world().nowNanos();
		this.startNanos = (this.startNanos < 0) ? nowNanos : this.startNanos;
		if (nowNanos >= this.nextNanos) {
			this.nextNanos = nowNanos + this.intervalNanos;
			for (int i = 0; i < this.rows.size(); i++) {
				this.rows.get(i).add(nowNanos - this.startNanos, state(this.nodes.get(i)));
			}
		}
	}

	private State state(Node node) {
		if (!node.isResponsive()) {
			return State.DOWN;
		}
		int nodes = this.simulation.nodes().size();
		Statistics statistics = this.simulation.statistics();
		int unreachable = statistics.zonesUnreachable(node) * nodes / this.simulation.settings().zones();
		int reachable = 1 + statistics.livePeerCount(node.index()) - unreachable;
		return (reachable >= 0.9 * nodes) ? State.ALL
				: (reachable >= 0.5 * nodes) ? State.MOST : (reachable > 1) ? State.FEW : State.ALONE;
	}

	/** Returns the second in which the recording began. */
	public int startSecond() {
		return (int) (Math.max(0, this.startNanos) / 1_000_000_000L);
	}

	public Strip strip() {
		Map<State, String> legend = new EnumMap<>(State.class);
		legend.put(State.ALL, "all members, or nearly all");
		legend.put(State.MOST, "at least half");
		legend.put(State.FEW, "less than half");
		legend.put(State.ALONE, "only itself");
		legend.put(State.DOWN, "paused or down");
		return new Strip("How many members each node sees and can reach", this.rows, legend,
				Math.max(1, this.simulation.world().nowNanos() - Math.max(0, this.startNanos)));
	}

}
