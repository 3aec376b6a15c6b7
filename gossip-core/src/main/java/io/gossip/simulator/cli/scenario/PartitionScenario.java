package io.gossip.simulator.cli.scenario;

import java.time.Duration;

import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;

/**
 * Partitions a zone from the others, heals the partition, and measures how soon all nodes
 * have the same view again. If there is only one zone, it is split into halves.
 */
final class PartitionScenario extends Scenario {

	private static final Duration MAX_HEAL = Duration.ofMinutes(10);

	PartitionScenario() {
		super("partition", "a zone is partitioned and heals: how soon all nodes agree again", "");
	}

	@Override
	public void play(ScenarioRun run) {
		run.bringUp();
		SimulatedCluster simulation = run.simulation();
		HealWatch heal = new HealWatch(simulation);
		CutWatch seen = new CutWatch(simulation);
		Cut cut = (run.options().zones() > 1) ? simulation.cutZone(0)
				: simulation.partition((node) -> 1 + node.index() % 2);
		simulation.run(run.options().duration());
		run.measureLoad();
		long blind = seen.blind();
		cut.heal();
		heal.begin();
		if (!heal.await(MAX_HEAL)) {
			simulation.validate();
		}
		if (run.options().zones() > 1) {
			run.figures().millis("unreachableMillis", seen.each());
			run.figures().number("nodesThatSawNoCut", blind);
		}
		run.figures().millis("healMillis", heal.each());
		run.figures().answer(Change.HEAL, heal.incidents());
		run.rest();
	}

}
