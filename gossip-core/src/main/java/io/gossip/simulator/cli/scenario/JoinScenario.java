package io.gossip.simulator.cli.scenario;

import java.util.List;

import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.cli.report.Incident;
import io.gossip.simulator.internal.SimulatedCluster;

/**
 * Starts all nodes within 200 ms, and measures how soon each has found all others through
 * the seeds.
 */
final class JoinScenario extends Scenario {

	JoinScenario() {
		super("join", "all nodes start at once: how soon each knows all others", "--start cold");
	}

	@Override
	public boolean repeatsOneChange() {
		return true;
	}

	@Override
	public void play(ScenarioRun run) {
		SimulatedCluster simulation = run.simulation();
		int nodes = run.options().nodes();
		Incident start = new Incident(nodes);
		simulation.listen((observer, atNanos, event) -> {
			int index = observer.index();
			if (start.knownNanos(index) < 0 && simulation.statistics().livePeerCount(index) == nodes - 1) {
				start.knows(index, atNanos);
			}
		});
		run.comeUp();
		run.measureBursts();
		run.settle();
		run.figures().millis("joinMillis", start.spread());
		run.figures().answer(Change.JOIN, List.of(start));
		run.simulation().run(run.options().duration());
		run.measureLoad();
		run.rest();
	}

}
