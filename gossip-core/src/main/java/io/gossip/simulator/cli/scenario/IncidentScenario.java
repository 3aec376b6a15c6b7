package io.gossip.simulator.cli.scenario;

import java.time.Duration;

import io.gossip.config.Settings;
import io.gossip.simulator.cli.report.Durations;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;

/**
 * Repeats one kind of incident, such as a crash, with one random node after the other
 * until 200 incidents are measured.
 */
abstract class IncidentScenario extends Scenario {

	/**
	 * The number of incidents to measure. Fewer would make the 99th percentile
	 * unreliable.
	 */
	private static final int INCIDENTS = 200;

	/**
	 * The maximum number of incidents to start. An incident that not all nodes learn
	 * about is replaced by another one, up to this limit.
	 */
	private static final int MAX_ATTEMPTS = 2 * INCIDENTS;

	/** How long to wait before the next try if no other incident may begin yet. */
	private static final Duration WAIT = Duration.ofMillis(100);

	private static final Duration MAX_WAIT = Duration.ofMinutes(10);

	/**
	 * The time after which a stopped node starts again, even if some nodes have not
	 * noticed that it stopped. The leave timeout is added to it.
	 */
	static final Duration MAX_DOWN = Duration.ofMinutes(1);

	static final Duration DOWN_TIME = Duration.ofSeconds(5);

	IncidentScenario(String name, String summary) {
		super(name, summary, "");
	}

	@Override
	public boolean repeatsOneChange() {
		return true;
	}

	@Override
	public final void play(ScenarioRun run) {
		run.bringUp();
		SimulatedCluster simulation = run.simulation();
		Duration pause = run.options().duration().dividedBy(INCIDENTS);
		int begun = 0;
		while (run.options().nodes() > 1 && begun < MAX_ATTEMPTS
				&& run.spreads().all().size() + run.spreads().active() < INCIDENTS) {
			begun++;
			simulation.run(pause);
			long giveUpNanos = simulation.world().nowNanos() + MAX_WAIT.toNanos();
			while (!mayInject(run)) {
				if (simulation.world().nowNanos() >= giveUpNanos) {
					throw simulation.failure("for " + Durations.text(MAX_WAIT)
							+ " too many nodes were down, or too many events were still spreading");
				}
				simulation.run(WAIT);
			}
			inject(run, run.anyone());
		}
		run.measureLoad();
		run.rest();
		run.figures().number("incidents", run.spreads().all().size());
		run.figures().number("incidentsUnfinished", run.spreads().abandoned() + run.spreads().active());
		measure(run);
	}

	/**
	 * Returns whether another incident may begin. At most a tenth of the nodes may be
	 * affected at the same time. In a cluster of fewer than ten nodes, one may be.
	 */
	private static boolean mayInject(ScenarioRun run) {
		int nodes = run.options().nodes();
		long troubled = run.simulation().nodes().stream().filter((node) -> !node.isStaying()).count();
		return Math.max(troubled, run.spreads().active()) < Math.max(1, nodes / 10)
				&& run.simulation().nodes().stream().anyMatch(run::isFree);
	}

	/** Causes one incident, such as a crash, at the given node. */
	abstract void inject(ScenarioRun run, Node node);

	/**
	 * Plans the next start of a stopped node, in case some other nodes never learn that
	 * it has stopped. If they have not all learned it after the leave timeout and
	 * {@link #MAX_DOWN}, the node starts anyway.
	 */
	static void startAtLatest(ScenarioRun run, Node node, Spread news) {
		run.simulation().after(run.simulation().config().get(Settings.LEAVE_TIMEOUT).plus(MAX_DOWN), () -> {
			if (run.spreads().abandon(news)) {
				node.start();
			}
		});
	}

	/** Adds the measurements of the scenario to the report. */
	abstract void measure(ScenarioRun run);

}
