package io.gossip.simulator.cli.scenario;

import java.time.Duration;

import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.internal.SimulatedCluster;

/**
 * Injects random faults for a while, then ends them all. After that, all nodes must get
 * the same view again.
 */
final class SoakScenario extends Scenario {

	private static final Duration CALM = Duration.ofMinutes(10);

	SoakScenario() {
		super("soak", "random faults, then none: the cluster must recover completely", "--start cold");
	}

	@Override
	public void play(ScenarioRun run) {
		run.bringUp();
		SimulatedCluster simulation = run.simulation();
		FaultSwarm swarm = new FaultSwarm(simulation, run.options());
		HealWatch heal = new HealWatch(simulation);
		long endNanos = simulation.world().nowNanos() + run.options().duration().toNanos();
		while (simulation.world().nowNanos() < endNanos) {
			long pauseNanos = Math.min(swarm.pauseNanos(), endNanos - simulation.world().nowNanos());
			simulation.run(Duration.ofNanos(pauseNanos));
			swarm.strike();
		}
		swarm.calm();
		run.figures().number("faults", swarm.faults());
		heal.begin();
		if (!heal.await(CALM)) {
			simulation.validate();
		}
		run.figures().millis("healMillis", heal.each());
		run.figures().answer(Change.HEAL, heal.incidents());
		run.rest();
	}

}
