package io.gossip.simulator.cli.scenario;

import java.time.Duration;
import java.util.Locale;

import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.cli.report.Durations;
import io.gossip.simulator.cli.report.Report;
import io.gossip.simulator.cli.report.Samples;
import io.gossip.simulator.cli.report.Units;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;

/**
 * Combines packet loss, pauses, updates and churn (members that fail, leave or restart)
 * with a partition of one zone. When the partition heals, the pauses, updates and churn
 * stop until all nodes have the same view. With constant changes, they might never have
 * it. Then the changes continue. The run must reach the four goals that {@link #setGoals}
 * adds.
 */
final class MissionScenario extends Scenario {

	private static final Duration MAX_CUT = Duration.ofMinutes(5);

	private static final Duration MAX_HEAL = Duration.ofMinutes(10);

	/** The time within which 99 % of the reachable nodes must have an update. */
	private static final Duration UPDATE_GOAL = Duration.ofSeconds(10);

	/** The time after a heal within which all nodes must have the same view. */
	private static final Duration HEAL_GOAL = Duration.ofSeconds(30);

	MissionScenario() {
		super("mission", "loss, pauses, churn and updates all the time, and a zone that is partitioned and heals",
				"--zones 3 --duration 10m --loss 0.01 --zone-latency 40ms --metadata 120 --encrypt size");
	}

	@Override
	public void play(ScenarioRun run) {
		run.bringUp();
		SimulatedCluster simulation = run.simulation();
		HealWatch heal = new HealWatch(simulation);
		BackgroundChurn churn = new BackgroundChurn(run);
		Duration duration = run.options().duration();
		Duration before = duration.dividedBy(5);
		Duration cutFor = duration.dividedBy(2);
		cutFor = (cutFor.compareTo(MAX_CUT) > 0) ? MAX_CUT : cutFor;
		churn.begin();
		simulation.run(before);
		Cut cut = (run.options().zones() > 1) ? simulation.cutZone(run.options().zones() - 1)
				: simulation.partitionHalves();
		run.spreads().excuseCutOff();
		simulation.run(cutFor);
		churn.suspend();
		cut.heal();
		heal.begin();
		if (!heal.await(MAX_HEAL)) {
			simulation.validate();
		}
		churn.begin();
		simulation.run(duration.minus(before).minus(cutFor));
		churn.end();
		run.measureLoad();
		run.measureBursts();
		int maxBytes = simulation.statistics().bursts().max();
		run.rest();
		measure(run, churn, heal);
		setGoals(run, churn, heal, cutFor, maxBytes);
	}

	private static void measure(ScenarioRun run, BackgroundChurn churn, HealWatch heal) {
		Report figures = run.figures();
		figures.number("updates", churn.updates());
		figures.number("updatesUnfinished", run.spreads().active());
		figures.number("pauses", churn.pauses());
		figures.number("churn", churn.churn());
		figures.millis("spread99Millis", run.spreads().ninetyNine());
		figures.millis("spreadMillis", run.spreads().all());
		figures.millis("healMillis", heal.each());
		figures.curve(Change.UPDATE, run.spreads().incidents());
		figures.curve(Change.HEAL, heal.incidents());
	}

	/** Adds the four goals to the report, and whether the measurements reach them. */
	private static void setGoals(ScenarioRun run, BackgroundChurn churn, HealWatch heal, Duration cutFor,
			int maxBytes) {
		Report figures = run.figures();
		Samples updates = run.spreads().ninetyNine();
		long unheard = run.spreads().unheard();
		boolean isAnyUpdate = updates.size() > 0;
		figures.goal("99 % of the reachable nodes have an update within " + Durations.words(UPDATE_GOAL),
				(unheard > 0) ? unheard + " updates did not arrive"
						: isAnyUpdate ? Units.time(updates.max()) : "there was no update",
				unheard == 0 && isAnyUpdate && updates.max() <= UPDATE_GOAL.toNanos());
		figures.goal(
				"after " + Durations.words(cutFor) + " away, "
						+ ((run.options().zones() > 1) ? "a zone" : "half of the cluster") + " is back within "
						+ Durations.words(HEAL_GOAL),
				Units.time(heal.each().max()), heal.each().max() <= HEAL_GOAL.toNanos());
		figures.goal("no member fails because it pauses for " + Durations.words(BackgroundChurn.PAUSE),
				churn.pausesTooLong() + " of " + churn.pauses(), churn.pausesTooLong() == 0);
		figures.goal(String.format(Locale.ROOT, "no node exceeds %,d B/s", LoadFigures.MAX_BYTES_IN_ONE_SECOND),
				String.format(Locale.ROOT, "%,d B", maxBytes), maxBytes <= LoadFigures.MAX_BYTES_IN_ONE_SECOND);
		long missed = figures.goals().stream().filter((goal) -> !goal.isReached()).count();
		figures.answer((missed == 0) ? "All " + figures.goals().size() + " goals are reached"
				: missed + " of " + figures.goals().size() + " goals " + ((missed == 1) ? "is" : "are") + " missed");
	}

}
