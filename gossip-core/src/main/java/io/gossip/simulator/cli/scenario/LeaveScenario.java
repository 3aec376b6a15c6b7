package io.gossip.simulator.cli.scenario;

import io.gossip.MemberEvent;
import io.gossip.config.Settings;
import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.internal.world.Node;

/**
 * Shuts nodes down gracefully, and measures how soon the others learn of it. Each node
 * starts again later.
 */
final class LeaveScenario extends IncidentScenario {

	LeaveScenario() {
		super("leave", "nodes shut down gracefully: how soon the others know");
	}

	@Override
	void inject(ScenarioRun run, Node node) {
		run.spreads().excuse(node);
		Spread news = run.spreads().watch(node, (event) -> {
			if (event instanceof MemberEvent.Failed) {
				throw run.simulation().failure(node.name() + " left, but was declared failed");
			}
			return event instanceof MemberEvent.Left;
		}, () -> run.simulation()
			.after(run.simulation().config().get(Settings.LEAVE_TIMEOUT).plus(DOWN_TIME), node::start));
		startAtLatest(run, node, news);
		node.leave();
	}

	@Override
	void measure(ScenarioRun run) {
		run.figures().millis("leaveMillis", run.spreads().all());
		run.figures().answer(Change.SHUTDOWN, run.spreads().incidents());
	}

}
