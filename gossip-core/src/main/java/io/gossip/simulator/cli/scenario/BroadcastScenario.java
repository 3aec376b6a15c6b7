package io.gossip.simulator.cli.scenario;

import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.internal.world.Node;

/**
 * Lets nodes broadcast application messages while others publish new metadata, and
 * measures how fast both reach the other nodes.
 */
final class BroadcastScenario extends IncidentScenario {

	private static final int PAYLOAD_BYTES = 400;

	/** The number of broadcasts for each metadata update. */
	private static final int BROADCASTS = 5;

	BroadcastScenario() {
		super("broadcast", "nodes broadcast messages while others publish metadata: how fast and how far both spread");
	}

	@Override
	void inject(ScenarioRun run, Node node) {
		run.update(node);
		BroadcastReceipts receipts = run.receipts();
		for (Node origin : run.some(Math.min(BROADCASTS, run.options().nodes()))) {
			receipts.broadcast(origin, PAYLOAD_BYTES);
		}
	}

	@Override
	void measure(ScenarioRun run) {
		BroadcastReceipts receipts = run.receipts();
		run.figures().number("broadcasts", receipts.sent());
		run.figures().number("broadcastsRefused", receipts.refused());
		run.figures().number("broadcastCopiesMissing", receipts.missing());
		run.figures().millis("broadcastSpread99Millis", receipts.quantiles(0.99));
		run.figures().millis("broadcastSpreadMillis", receipts.quantiles(1));
		run.figures().millis("spread99Millis", run.spreads().ninetyNine());
		run.figures().millis("spreadMillis", run.spreads().all());
		run.figures().answer(Change.BROADCAST, receipts.incidents());
	}

}
