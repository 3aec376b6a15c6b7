package io.gossip.simulator;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import io.gossip.ClusterView;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import io.gossip.internal.ownership.SettledOwners;
import io.gossip.simulator.internal.report.Report;
import org.jspecify.annotations.Nullable;

/**
 * Replaces members all the time, and measures how long keys have two owners or none. A
 * key is the name of a piece of work, such as a job, which only one member should do: its
 * owner. Every ten seconds, a member crashes, leaves, pauses or is restarted. At the end,
 * the network is partitioned into two halves for a minute.
 */
final class OwnersScenario extends Scenario {

	private static final int KEYS = 50;

	private static final Duration CHURN_INTERVAL = Duration.ofSeconds(10);

	private static final Duration DOWN_TIME = Duration.ofSeconds(15);

	/**
	 * This pause is so long that another member takes over. When it ends, there are two
	 * owners for a moment.
	 */
	private static final Duration PAUSE = Duration.ofSeconds(12);

	private static final Duration CUT = Duration.ofMinutes(1);

	private static final Duration LOOK_INTERVAL = Duration.ofMillis(50);

	OwnersScenario() {
		super("owners", "members come and go all the time: how long keys have two owners or none", "--duration 5m");
	}

	@Override
	void play(ScenarioRun run) {
		run.bringUp();
		Watch watch = new Watch(run);
		Duration duration = run.options().duration();
		long endNanos = run.simulation().world().nowNanos() + duration.toNanos();
		watch.look(endNanos);
		churn(run, endNanos);
		run.simulation().run(duration);
		run.measureLoad();
		run.simulation().run(DOWN_TIME.plus(run.simulation().config().get(Settings.LEAVE_TIMEOUT)));
		Watch partition = new Watch(run);
		Partition cut = run.simulation().partitionHalves();
		partition.look(run.simulation().world().nowNanos() + CUT.toNanos());
		run.simulation().run(CUT);
		cut.heal();
		run.rest();
		watch.report(run.figures(), "ownersPercent");
		partition.report(run.figures(), "ownersInPartitionPercent");
		run.figures()
			.answer(String.format(Locale.ROOT,
					"A key had two owners %.2f %% of the time, and none %.2f %%. In a partition, it had two %.0f %%",
					watch.percent(watch.withTwo), watch.percent(watch.without), partition.percent(partition.withTwo)));
	}

	private static void churn(ScenarioRun run, long endNanos) {
		Simulation simulation = run.simulation();
		simulation.after(CHURN_INTERVAL, () -> {
			SimulatedNode node = run.anyone();
			if (simulation.world().nowNanos() < endNanos) {
				if (run.isFree(node)) {
					replace(run, node);
				}
				churn(run, endNanos);
			}
		});
	}

	private static void replace(ScenarioRun run, SimulatedNode node) {
		switch (run.random().nextInt(4)) {
			case 0 -> node.vanish();
			case 1 -> node.leave();
			case 2 -> node.pause(PAUSE);
			default -> node.restartElsewhere();
		}
		run.simulation().after(run.simulation().config().get(Settings.LEAVE_TIMEOUT).plus(DOWN_TIME), node::start);
	}

	/** Counts every 50 ms how many nodes believe that they own each of the keys. */
	private static final class Watch {

		private final Simulation simulation;

		/**
		 * By number of the node: what it knows about the owners. Null if the node was no
		 * member when the owners were last counted.
		 */
		private final @Nullable Memory[] memories;

		private long looks;

		private long without;

		private long withTwo;

		Watch(ScenarioRun run) {
			this.simulation = run.simulation();
			this.memories = new Memory[run.options().nodes()];
			this.simulation.nodes().forEach((node) -> this.memories[node.index()] = new Memory(node));
		}

		void look(long endNanos) {
			long now = this.simulation.world().nowNanos();
			int[] owners = new int[KEYS];
			for (SimulatedNode node : this.simulation.nodes()) {
				count(now, node, owners);
			}
			this.looks += KEYS;
			this.without += Arrays.stream(owners).filter((count) -> count == 0).count();
			this.withTwo += Arrays.stream(owners).filter((count) -> count > 1).count();
			if (now < endNanos) {
				this.simulation.after(LOOK_INTERVAL, () -> look(endNanos));
			}
		}

		private void count(long now, SimulatedNode node, int[] owners) {
			if (!node.isResponsive() || node.phase() != NodePhase.JOINED) {
				this.memories[node.index()] = null;
				return;
			}
			Memory memory = this.memories[node.index()];
			if (memory == null || memory.instance != node.engine().self().instance()) {
				memory = new Memory(node);
				if (memory.view.size() > 1) {
					memory.owners.joined(now);
				}
				this.memories[node.index()] = memory;
			}
			memory.update(now, node);
			for (int key = 0; key < KEYS; key++) {
				if (memory.owned[key] && memory.owners.owns(now, memory.view, node.engine().self(), "key" + key)) {
					owners[key]++;
				}
			}
		}

		double percent(long looksOfKind) {
			return 100.0 * looksOfKind / this.looks;
		}

		void report(Report figures, String name) {
			figures.parts(name,
					List.of(Report.part("two", percent(this.withTwo)), Report.part("none", percent(this.without))));
		}

	}

	/** What one node knows when it decides whether it owns a key. */
	private static final class Memory {

		private final SettledOwners owners = new SettledOwners();

		private final boolean[] owned = new boolean[KEYS];

		private final int instance;

		private ClusterView view = ClusterView.of();

		Memory(SimulatedNode node) {
			this.instance = node.engine().self().instance();
			see(node);
		}

		@SuppressWarnings("ReferenceEquality") // an unchanged view is the same object
		void update(long now, SimulatedNode node) {
			if (node.view() != this.view) {
				this.owners.replaced(now, this.view);
				see(node);
			}
		}

		private void see(SimulatedNode node) {
			this.view = node.view();
			for (int key = 0; key < KEYS; key++) {
				this.owned[key] = this.view.ownerOf("key" + key, (member) -> true)
					.filter((owner) -> owner.id().equals(node.id()))
					.isPresent();
			}
		}

	}

}
