package io.gossip.simulator.cli.scenario;

import io.gossip.simulator.internal.invariant.Validations;

/** Measures the traffic of an idle cluster, without any faults or updates. */
final class SteadyScenario extends Scenario {

	SteadyScenario() {
		super("steady", "nothing happens: the cost of being a cluster", "");
	}

	@Override
	public void play(ScenarioRun run) {
		run.bringUp();
		run.simulation().run(run.options().duration());
		run.measureLoad();
		run.simulation().require(Validations.LOAD_IS_FLAT);
		run.rest();
	}

}
