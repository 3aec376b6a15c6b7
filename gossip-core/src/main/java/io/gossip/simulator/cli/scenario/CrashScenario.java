package io.gossip.simulator.cli.scenario;

import io.gossip.MemberEvent;
import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.internal.world.Node;

/**
 * Lets nodes crash, and measures how soon the others learn of it. In about half of the
 * cases the whole host fails. Each node starts again later.
 */
final class CrashScenario extends IncidentScenario {

	CrashScenario() {
		super("crash", "nodes crash: how soon the others know");
	}

	@Override
	void inject(ScenarioRun run, Node node) {
		if (run.random().nextBoolean()) {
			node.crash();
		}
		else {
			node.vanish();
		}
		run.spreads().excuse(node);
		Spread news = run.spreads()
			.watch(node, MemberEvent.Failed.class::isInstance, () -> run.simulation().after(DOWN_TIME, node::start));
		startAtLatest(run, node, news);
	}

	@Override
	void measure(ScenarioRun run) {
		run.figures().millis("detectFirstMillis", run.spreads().first());
		run.figures().millis("detect99Millis", run.spreads().ninetyNine());
		run.figures().millis("detectAllMillis", run.spreads().all());
		run.figures().answer(Change.CRASH, run.spreads().incidents());
	}

}
