package io.gossip.guarantees;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

import io.gossip.simulator.Partition;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.jspecify.annotations.Nullable;

/** Causes the incidents of an experiment, and repairs what they break. */
final class Nemesis {

	private static final Duration POLL = Duration.ofMillis(250);

	private final Experiment experiment;

	private final Simulation world;

	private final History history;

	private final RandomGenerator random;

	/** The instances that should run. A deployment replaces them. */
	private final List<Instance> desired;

	/** The instances that are being restarted or replaced. */
	private final Set<Instance> restarting = new HashSet<>();

	private final Set<String> deploying = new TreeSet<>();

	private int pending;

	private History.@Nullable Episode partition;

	private ToIntFunction<SimulatedNode> sides = (node) -> 1;

	Nemesis(Experiment experiment, List<Instance> instances) {
		this.experiment = experiment;
		this.world = experiment.world;
		this.history = experiment.history;
		this.random = experiment.random;
		this.desired = new ArrayList<>(instances);
	}

	void strike() {
		List<Plan.Incident> incidents = this.experiment.plan.incidents();
		Instance victim = this.desired.get(this.random.nextInt(this.desired.size()));
		switch (incidents.get(this.random.nextInt(incidents.size()))) {
			case DEPLOYMENT, OVERRUN -> deploy(victim.service);
			case SCALE_DOWN -> scaleDown();
			case NOT_READY -> loseReadiness(victim);
			case CRASH -> crash(victim, this.random.nextBoolean());
			case ZONE_OUTAGE -> this.desired.stream()
				.filter((each) -> each.node.zoneIndex() == victim.node.zoneIndex())
				.forEach((each) -> crash(each, true));
			case PAUSE -> pause(victim);
			case PARTITION -> partition();
			case PARTIAL_PARTITION -> partitionPartially();
		}
	}

	boolean isBusy() {
		return this.pending > 0;
	}

	private void deploy(String service) {
		if (this.deploying.add(service)) {
			this.history.log(service, "DEPLOYMENT begins");
			replaceFrom(0, service, this.random.nextBoolean());
		}
	}

	private void replaceFrom(int place, String service, boolean startsFirst) {
		if (place == this.desired.size()) {
			this.deploying.remove(service);
			return;
		}
		Instance old = this.desired.get(place);
		if (!old.service.equals(service)) {
			replaceFrom(place + 1, service, startsFirst);
			return;
		}
		Runnable next = () -> after(this.experiment.upTo(20), () -> replaceFrom(place + 1, service, startsFirst));
		when(() -> this.restarting.add(old), () -> {
			if (startsFirst && !isSeed(old)) {
				Instance fresh = this.experiment.add(service);
				fresh.start(false);
				when(fresh::isReady, () -> shutDown(old, () -> {
					this.desired.set(place, fresh);
					next.run();
				}));
			}
			else {
				shutDown(old, () -> restart(old, this.experiment.upTo(15), next));
			}
		});
	}

	private void shutDown(Instance instance, Runnable then) {
		instance.shutDown();
		when(() -> !instance.node.isRunning(), then);
	}

	private void restart(Instance instance, Duration downtime, Runnable then) {
		after(downtime, () -> {
			instance.start(!isSeed(instance) && this.random.nextBoolean());
			when(instance::isReady, () -> {
				this.restarting.remove(instance);
				then.run();
			});
		});
	}

	private boolean isSeed(Instance instance) {
		return instance.node.index() < this.experiment.plan.seeds();
	}

	/** Stops about half of the instances at once, and starts them again much later. */
	private void scaleDown() {
		for (Instance instance : this.desired) {
			if (this.random.nextBoolean() && this.restarting.add(instance)) {
				shutDown(instance, () -> restart(instance, this.experiment.upTo(150), () -> {
				}));
			}
		}
	}

	private void loseReadiness(Instance victim) {
		if (victim.isReady() && !this.restarting.contains(victim)) {
			Duration duration = this.experiment.upTo(30);
			victim.later(Duration.ZERO, () -> victim.setReady(false));
			victim.later(duration, () -> victim.setReady(true));
			after(duration, () -> {
			});
		}
	}

	private void crash(Instance victim, boolean withHost) {
		if (this.restarting.add(victim)) {
			victim.crash(withHost);
			restart(victim, this.experiment.upTo(this.random.nextBoolean() ? 5 : 150), () -> {
			});
		}
	}

	private void pause(Instance victim) {
		if (!victim.node.isResponsive()) {
			return;
		}
		Duration duration = this.experiment.upTo(this.random.nextBoolean() ? 4 : 40);
		int process = victim.cluster.localMember().startId();
		this.history.log(victim, "PAUSES for " + duration.toMillis() + " ms");
		History.Episode pause = this.history.begin(History.Kind.PAUSE, victim);
		victim.node.pause();
		after(duration, () -> {
			boolean isStall = duration.compareTo(Plan.toleratedPause(victim.node.gossipNode().config())) > 0
					&& victim.cluster.localMember().startId() == process;
			if (isStall && Instance.KEYS.stream().anyMatch(victim.cluster.ownership()::owns)) {
				this.experiment.fail(victim + " still owns a key when it wakes up from a stall");
			}
			this.history.log(victim, "resumes");
			victim.node.resume();
			pause.end();
		});
	}

	private void partition() {
		long salt = this.random.nextLong();
		boolean isByZone = this.experiment.plan.zones() > 1 && this.random.nextBoolean();
		ToIntFunction<SimulatedNode> sideOf = (
				node) -> (isByZone ? node.zoneIndex() == 0 : isChosen(salt + node.index(), 2)) ? 1 : 2;
		if (this.partition == null) {
			this.sides = sideOf;
			cut(History.Kind.PARTITION, this.world.partition(sideOf),
					"between " + this.world.nodes()
						.stream()
						.filter((node) -> node.isRunning() && sideOf.applyAsInt(node) == 1)
						.toList() + " and the others");
		}
	}

	private void partitionPartially() {
		long salt = this.random.nextLong();
		if (this.partition == null) {
			cut(History.Kind.PARTIAL_PARTITION,
					this.world.partitionPairs((from, to) -> isChosen(salt + 1000L * from.index() + to.index(), 4)),
					"of a quarter of the links");
		}
	}

	private static boolean isChosen(long subject, int oneIn) {
		return new SplittableRandom(subject).nextInt(oneIn) == 0;
	}

	private void cut(History.Kind kind, Partition cut, String description) {
		this.history.log("network", kind + " " + description);
		History.Episode episode = this.history.begin(kind, null);
		this.partition = episode;
		after(this.experiment.upTo(this.random.nextBoolean() ? 15 : 200), () -> {
			this.history.log("network", "HEALS");
			cut.heal();
			episode.end();
			this.partition = null;
			this.sides = (node) -> 1;
		});
	}

	boolean isConnected(Instance one, Instance other) {
		return this.sides.applyAsInt(one.node) == this.sides.applyAsInt(other.node);
	}

	boolean isInForce(History.Episode episode) {
		return episode.equals(this.partition);
	}

	private void when(BooleanSupplier condition, Runnable action) {
		after(POLL, () -> {
			if (condition.getAsBoolean()) {
				action.run();
			}
			else {
				when(condition, action);
			}
		});
	}

	private void after(Duration delay, Runnable action) {
		this.pending++;
		this.world.after(delay, () -> {
			action.run();
			this.pending--;
		});
	}

}
