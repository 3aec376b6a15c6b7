package io.gossip.simulator.cli.scenario;

import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.internal.world.Node;

/** Lets nodes publish new metadata, and measures how soon the other nodes have it. */
final class UpdateScenario extends IncidentScenario {

	UpdateScenario() {
		super("update", "nodes publish new metadata: how soon all others have it");
	}

	@Override
	void inject(ScenarioRun run, Node node) {
		run.update(node);
	}

	@Override
	void measure(ScenarioRun run) {
		run.figures().millis("spread99Millis", run.spreads().ninetyNine());
		run.figures().millis("spreadMillis", run.spreads().all());
		run.figures().answer(Change.UPDATE, run.spreads().incidents());
	}

}
