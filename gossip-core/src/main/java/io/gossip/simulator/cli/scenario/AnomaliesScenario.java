package io.gossip.simulator.cli.scenario;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;

import io.gossip.simulator.cli.report.Blocks;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;

/**
 * Measures false positives with the experiment of the Lifeguard paper. Some members are
 * paused together, again and again. The result is how many of the members that are never
 * paused are suspected or declared failed.
 */
final class AnomaliesScenario extends Scenario {

	AnomaliesScenario() {
		super("anomalies", "some members are blocked repeatedly: whether others are declared failed",
				"--nodes 128 --anomalies 4 --blocked 8s --interval 1s");
	}

	@Override
	public void play(ScenarioRun run) {
		run.bringUp();
		SimulatedCluster simulation = run.simulation();
		Blocks blocks = run.options().blocked();
		List<Node> blocked = run.some(blocks.members());
		BitSet set = new BitSet();
		blocked.forEach((node) -> set.set(node.index()));
		simulation.statistics().falsePositives().blocked(set);
		long endNanos = simulation.world().nowNanos() + run.options().duration().toNanos();
		int times = 0;
		while (simulation.world().nowNanos() < endNanos) {
			blocked.forEach(Node::pause);
			runAtMost(simulation, blocks.blocked(), endNanos);
			blocked.forEach(Node::resume);
			runAtMost(simulation, blocks.interval(), endNanos);
			times++;
		}
		run.measureLoad();
		run.figures().number("anomalies", times);
		run.rest();
		run.figures().number("failureEvents", simulation.statistics().failures());
		run.answerFailures();
		run.figures().number("suspicionEvents", simulation.statistics().suspicions());
	}

	private static void runAtMost(SimulatedCluster simulation, Duration duration, long endNanos) {
		long leftNanos = Math.max(0, endNanos - simulation.world().nowNanos());
		simulation.run(Duration.ofNanos(Math.min(duration.toNanos(), leftNanos)));
	}

}
