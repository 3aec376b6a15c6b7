package io.gossip.simulator.cli.scenario;

import io.gossip.MemberEvent;
import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.internal.world.Node;

/**
 * Restarts processes, and measures how soon the other nodes know the new processes. About
 * half of these start at a new address.
 */
final class RestartScenario extends IncidentScenario {

	RestartScenario() {
		super("restart", "processes restart, half of them at a new address: how soon the others know");
	}

	@Override
	void inject(ScenarioRun run, Node node) {
		run.spreads().excuse(node);
		int before = node.engine().self().startId();
		run.spreads()
			.watch(node, (event) -> event.member().startId() != before
					&& (event instanceof MemberEvent.Updated || event instanceof MemberEvent.Joined), () -> {
					});
		switch (run.random().nextInt(4)) {
			case 0 -> node.restart();
			case 1 -> node.restartRemembering();
			default -> node.restartElsewhere();
		}
	}

	@Override
	void measure(ScenarioRun run) {
		run.figures().millis("joinMillis", run.spreads().all());
		run.figures().answer(Change.RESTART, run.spreads().incidents());
	}

}
