package io.gossip.simulator.cli.scenario;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;

import io.gossip.simulator.cli.report.Blocks;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;

/**
 * Lets a few members fail and return all the time, and measures how many events the other
 * nodes emit. Each of these members is paused or isolated for a while, then works
 * normally for a while.
 */
final class FlapScenario extends Scenario {

	FlapScenario() {
		super("flap", "a few members fail and return all the time: how many events the others see",
				"--anomalies 3 --blocked 5s --interval 20s");
	}

	@Override
	public void play(ScenarioRun run) {
		run.bringUp();
		new Flapping(run).play();
	}

	/**
	 * Pauses and isolates the chosen members, and counts the events at the other nodes.
	 */
	private static final class Flapping {

		private final ScenarioRun run;

		private final SimulatedCluster simulation;

		private final Blocks blocks;

		private final BitSet flapping = new BitSet();

		private final long endNanos;

		private int flips;

		private long events;

		Flapping(ScenarioRun run) {
			this.run = run;
			this.simulation = run.simulation();
			this.blocks = run.options().blocked();
			this.endNanos = this.simulation.world().nowNanos() + run.options().duration().toNanos();
		}

		void play() {
			List<Node> members = this.run.some(this.blocks.members());
			members.forEach((node) -> this.flapping.set(node.index()));
			this.simulation.statistics().falsePositives().blocked(this.flapping);
			this.simulation.listen((observer, atNanos, event) -> {
				this.events += this.flapping.get(observer.index()) ? 0 : 1;
			});
			long cycleNanos = this.blocks.blocked().plus(this.blocks.interval()).toNanos();
			for (Node node : members) {
				this.simulation.after(Duration.ofNanos(this.run.random().nextLong(cycleNanos)), () -> flip(node));
			}
			this.simulation.run(this.run.options().duration());
			this.run.measureLoad();
			// Wait until the last pauses and partitions have ended. Before that, the
			// nodes cannot agree.
			this.simulation.run(this.blocks.blocked());
			this.run.rest();
			this.run.figures().number("flips", this.flips);
			double witnesses = (double) this.flips * (this.run.options().nodes() - this.flapping.cardinality());
			this.run.figures().decimal("eventsPerFlip", this.events / Math.max(1, witnesses));
			this.run.figures().number("failureEvents", this.simulation.statistics().failures());
			this.run.answerFailures();
			this.run.figures().number("suspicionEvents", this.simulation.statistics().suspicions());
		}

		private void flip(Node node) {
			if (this.simulation.world().nowNanos() >= this.endNanos) {
				return;
			}
			this.flips++;
			if (this.run.random().nextBoolean()) {
				node.pause(this.blocks.blocked());
			}
			else {
				Cut cut = this.simulation.isolate(node);
				this.simulation.after(this.blocks.blocked(), cut::heal);
			}
			this.simulation.after(this.blocks.blocked().plus(this.blocks.interval()), () -> flip(node));
		}

	}

}
