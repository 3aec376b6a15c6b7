package io.gossip.simulator;

import java.time.Duration;
import java.util.Map;

import io.gossip.MemberEvent;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.statistics.BurstMeter;
import io.gossip.simulator.internal.world.Node;

/**
 * Partitions one zone from the others, and heals the partition. Meanwhile some nodes
 * crash and others change their metadata, on both sides.
 */
final class ZoneHeal {

	private static final Duration STEP = Duration.ofMillis(100);

	private static final int FIRST_TO_CRASH = 3;

	private final SimulatedCluster world;

	private final Duration length;

	private final int changes;

	private boolean isCut;

	private boolean isHealed;

	private int falsePositiveCount;

	private int bytesInTheCut;

	private int bytesAfterwards;

	private double mostSeconds = Double.POSITIVE_INFINITY;

	private double allSeconds = Double.POSITIVE_INFINITY;

	/**
	 * Prepares a partition.
	 * @param world an idle cluster
	 * @param length the duration of the partition
	 * @param changes the maximum number of crashes, and of changes of metadata
	 */
	ZoneHeal(SimulatedCluster world, Duration length, int changes) {
		this.world = world;
		this.length = length;
		this.changes = changes;
	}

	void play() {
		this.world.listen((observer, atNanos, event) -> {
			if (event instanceof MemberEvent.Failed failed) {
				onFailed(observer, this.world.node(index(failed.member().name())));
			}
		});
		BurstMeter bursts = this.world.statistics().bursts();
		bursts.reset();
		Cut cut = this.world.cutZone(0);
		this.isCut = true;
		change();
		this.bytesInTheCut = bursts.max();
		bursts.reset();
		cut.heal();
		this.isCut = false;
		this.isHealed = true;
		untilAllAgree();
		this.world.run(Duration.ofSeconds(30));
		this.bytesAfterwards = bursts.max();
	}

	private void change() {
		Duration pause = this.length.dividedBy(this.changes);
		for (int i = 0; i < this.changes; i++) {
			this.world.run(pause);
			Node victim = any();
			if (victim.isRunning() && victim.index() >= FIRST_TO_CRASH) {
				victim.vanish();
			}
			Node other = any();
			if (other.isRunning()) {
				other.replaceMetadata(Map.of("m", "changed " + i));
			}
		}
	}

	private Node any() {
		return this.world.node(this.world.random().nextInt(this.world.nodes().size()));
	}

	private void untilAllAgree() {
		Duration start = this.world.now();
		while (this.allSeconds == Double.POSITIVE_INFINITY && this.world.now().minus(start).toSeconds() < 120) {
			this.world.run(STEP);
			double seconds = this.world.now().minus(start).toMillis() / 1000.0;
			if (this.mostSeconds == Double.POSITIVE_INFINITY && RepairScaleTests.agree(this.world, 0.99)) {
				this.mostSeconds = seconds;
			}
			if (RepairScaleTests.agree(this.world, 1)) {
				this.allSeconds = seconds;
			}
		}
	}

	private static int index(String name) {
		return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
	}

	private void onFailed(Node observer, Node subject) {
		boolean reaches = !this.isCut || (observer.zoneIndex() == 0) == (subject.zoneIndex() == 0);
		if (subject.isRunning() && (reaches || this.isHealed)) {
			this.falsePositiveCount++;
		}
	}

	/** Returns the seconds from the heal until 99 % of the nodes agreed. */
	double mostSeconds() {
		return this.mostSeconds;
	}

	double allSeconds() {
		return this.allSeconds;
	}

	/** Returns the most bytes that any node sent in one second of the partition. */
	int bytesInTheCut() {
		return this.bytesInTheCut;
	}

	int bytesAfterwards() {
		return this.bytesAfterwards;
	}

	/**
	 * Returns the number of failure events about running members that the observer could
	 * reach.
	 */
	int falsePositiveCount() {
		return this.falsePositiveCount;
	}

}
