package io.gossip.simulator.cli.scenario;

/**
 * Measures how many members are suspected or declared failed if packets get lost, but
 * nothing else is wrong.
 */
final class LossScenario extends Scenario {

	LossScenario() {
		super("loss", "packets get lost: whether healthy members are suspected", "--loss 0.05");
	}

	@Override
	public void play(ScenarioRun run) {
		run.bringUp();
		run.simulation().run(run.options().duration());
		run.measureLoad();
		run.figures().number("suspicionEvents", run.simulation().statistics().suspicions());
		run.answerFailures();
		run.figures().number("failureEvents", run.simulation().statistics().failures());
	}

}
