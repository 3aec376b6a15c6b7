package io.gossip.simulator.cli.scenario;

import java.time.Duration;

import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;

/**
 * Pauses about 3 % of the processes at any time, and measures how many members are
 * suspected or declared failed. Each pause lasts for
 * {@code failure-detection.tolerated-pause}. With the option {@code --announced}, it
 * lasts as long as the option says, and the node announces it first.
 */
final class PauseScenario extends Scenario {

	/** The number of nodes of which one is paused at any time. */
	private static final int NODES_PER_PAUSE = 33;

	private static final Duration RETRY = Duration.ofMillis(100);

	PauseScenario() {
		super("pause", "3 % of the processes are paused at any time, for the tolerated pause: no member may fail",
				"--announced 0s");
	}

	@Override
	public void play(ScenarioRun run) {
		run.bringUp();
		SimulatedCluster simulation = run.simulation();
		Duration announced = run.options().announced();
		long pauseNanos = announced.isZero() ? simulation.config().get(Settings.TOLERATED_PAUSE).toNanos()
				: announced.toNanos();
		long endNanos = simulation.world().nowNanos() + run.options().duration().toNanos();
		int atOnce = Math.max(1, run.options().nodes() / NODES_PER_PAUSE);
		for (int i = 0; i < atOnce; i++) {
			simulation.after(Duration.ofNanos(run.random().nextLong(Math.max(1, pauseNanos))),
					() -> pauseOneAfterTheOther(run, Duration.ofNanos(pauseNanos), endNanos));
		}
		simulation.run(run.options().duration());
		run.measureLoad();
		run.rest();
		run.figures().number("failureEvents", simulation.statistics().failures());
		run.answerFailures();
		run.figures().number("suspicionEvents", simulation.statistics().suspicions());
	}

	/**
	 * Pauses a random node. When that pause ends, pauses another one, and so on until the
	 * given time. A node that was paused recently is skipped, because two pauses in a row
	 * would have the effect of one that is too long.
	 */
	private static void pauseOneAfterTheOther(ScenarioRun run, Duration pause, long endNanos) {
		SimulatedCluster simulation = run.simulation();
		if (simulation.world().nowNanos() >= endNanos) {
			return;
		}
		Node node = run.anyone();
		boolean free = run.isFree(node);
		if (free && !run.options().announced().isZero()) {
			node.announcePause(pause);
		}
		if (free) {
			node.pause(pause);
		}
		simulation.after(free ? pause.plusNanos(1) : RETRY, () -> pauseOneAfterTheOther(run, pause, endNanos));
	}

}
