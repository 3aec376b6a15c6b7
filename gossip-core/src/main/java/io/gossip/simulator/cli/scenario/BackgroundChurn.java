package io.gossip.simulator.cli.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.ProcessHealth;

/**
 * Simulates the normal changes in a large cluster. At any time, about one process in a
 * hundred is paused. Each pause takes two seconds. Every minute, one member in a thousand
 * fails, leaves or restarts at a new address. Every second, a member publishes new
 * metadata.
 */
final class BackgroundChurn {

	static final Duration PAUSE = Duration.ofSeconds(2);

	private static final double PAUSED_SHARE = 0.01;

	private static final Duration CHURN_PERIOD = Duration.ofMinutes(1);

	private static final double CHURN_SHARE = 0.001;

	private static final Duration UPDATE_PERIOD = Duration.ofSeconds(1);

	private static final Duration DOWN_TIME = Duration.ofSeconds(30);

	private final ScenarioRun run;

	private final SimulatedCluster simulation;

	private final RandomGenerator random;

	private final double nodes;

	/**
	 * Increases whenever the changes start or stop. Changes that were planned in an
	 * earlier phase are skipped.
	 */
	private int phase;

	private int updates;

	private int pauses;

	/**
	 * By number of the node: until when a failure of it counts as caused by its pause.
	 */
	private final long[] pausedUntilNanos;

	private int pausesTooLong;

	private int churn;

	private boolean isSuspended;

	/**
	 * Nodes that should have started while the changes were suspended. They start when
	 * the changes continue.
	 */
	private final List<Node> waiting = new ArrayList<>();

	BackgroundChurn(ScenarioRun run) {
		this.run = run;
		this.simulation = run.simulation();
		this.random = run.random();
		this.nodes = run.options().nodes();
		this.pausedUntilNanos = new long[run.options().nodes()];
		this.simulation.listen(this::onEvent);
	}

	/**
	 * Counts a pause that made another node, which can reach the member, declare it
	 * failed.
	 */
	private void onEvent(Node observer, long atNanos, ClusterEvent event) {
		Node subject = (event instanceof MemberEvent.Failed failed) ? this.simulation.node(failed.member().id()) : null;
		if (subject != null && atNanos < this.pausedUntilNanos[subject.index()]
				&& !this.simulation.network().isBlocked(observer.index(), subject.index())) {
			this.pausedUntilNanos[subject.index()] = 0;
			this.pausesTooLong++;
		}
	}

	void begin() {
		this.phase++;
		this.isSuspended = false;
		this.waiting.forEach(Node::start);
		this.waiting.clear();
		again((double) PAUSE.toNanos() / (PAUSED_SHARE * this.nodes), this::pause);
		again((double) CHURN_PERIOD.toNanos() / (CHURN_SHARE * this.nodes), this::replace);
		again((double) UPDATE_PERIOD.toNanos(), this::update);
	}

	/** Stops new changes. Nodes that are down still start at the planned time. */
	void end() {
		this.phase++;
	}

	/**
	 * Stops all changes until the next {@link #begin()}. Nodes that are down stay down
	 * until then.
	 */
	void suspend() {
		this.phase++;
		this.isSuspended = true;
	}

	/** Repeats an action at random times with the given mean interval. */
	private void again(double meanNanos, Runnable action) {
		int planned = this.phase;
		this.simulation.after(Duration.ofNanos((long) (meanNanos * this.random.nextExponential())), () -> {
			if (this.phase == planned) {
				action.run();
				again(meanNanos, action);
			}
		});
	}

	private void pause() {
		Node node = this.run.anyone();
		if (this.run.isFree(node)) {
			this.pauses++;
			this.pausedUntilNanos[node.index()] = this.simulation.world().nowNanos() + PAUSE.toNanos()
					+ ProcessHealth.CONVALESCENCE_NANOS;
			node.pause(PAUSE);
		}
	}

	private void replace() {
		Node node = this.run.anyone();
		if (!this.run.isFree(node)) {
			return;
		}
		this.churn++;
		this.run.spreads().excuse(node);
		this.run.spreads().abandon(node);
		switch (this.random.nextInt(3)) {
			case 0 -> node.vanish();
			case 1 -> node.leave();
			default -> node.restartElsewhere();
		}
		this.simulation.after(this.simulation.config().get(Settings.LEAVE_TIMEOUT).plus(DOWN_TIME),
				() -> comeBack(node));
	}

	private void comeBack(Node node) {
		if (this.isSuspended) {
			this.waiting.add(node);
		}
		else {
			node.start();
		}
	}

	private void update() {
		Node node = this.run.anyone();
		if (!this.run.isFree(node)) {
			return;
		}
		this.updates++;
		this.run.update(node);
	}

	/** Returns how many updates were published. */
	int updates() {
		return this.updates;
	}

	/** Returns how many times a node was paused. */
	int pauses() {
		return this.pauses;
	}

	/** Returns how many pauses made others declare the paused member failed. */
	int pausesTooLong() {
		return this.pausesTooLong;
	}

	/** Returns how many members failed, left or restarted at a new address. */
	int churn() {
		return this.churn;
	}

}
