package io.gossip.guarantees;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

import io.gossip.ClusterValue;
import io.gossip.ClusterValues;
import io.gossip.NodePhase;
import org.jspecify.annotations.Nullable;

/**
 * A write of a cluster value that has reached a running process soon reaches all members,
 * unless they have one with a higher timestamp. A write beats what its writer has seen.
 */
final class NoWriteIsLost implements Guarantee {

	private static final Duration BOUND = Duration.ofSeconds(10);

	private static final List<String> KEYS = List.of("a", "b", "c");

	private final Experiment experiment;

	private final List<Instance> instances = new ArrayList<>();

	/** The latest change of each key that each process has seen. */
	private final Map<Sighting, Seen> seen = new LinkedHashMap<>();

	private final Map<String, Instant> lastRemovals = new HashMap<>();

	private int writes;

	NoWriteIsLost(Experiment experiment) {
		this.experiment = experiment;
	}

	@Override
	public void observe(Instance instance) {
		this.instances.add(instance);
		instance.repeat(60, () -> write(instance));
		instance.cluster.values().subscribe((change) -> {
			// A new process also reports what it no longer has from the one before.
			if (instance.node.phase() == NodePhase.JOINED) {
				this.seen.put(new Sighting(instance, instance.process(), change.key()),
						new Seen(change.time(), this.experiment.world.now()));
				if (change.newValue() == null) {
					this.lastRemovals.merge(change.key(), change.time(), BinaryOperator.maxBy(Instant::compareTo));
				}
			}
		});
	}

	private void write(Instance instance) {
		ClusterValues values = instance.cluster.values();
		String key = KEYS.get(this.experiment.random.nextInt(KEYS.size()));
		String value = (this.experiment.random.nextInt(4) == 0) ? null : "v" + this.writes++;
		this.experiment.history.log(instance, "writes " + key + "=" + value);
		var unused = ((value != null) ? values.putAsync(key, value) : values.removeAsync(key)).thenRun(() -> {
			if (value == null) {
				this.lastRemovals.merge(key, instance.node.gossipNode().services().now(),
						BinaryOperator.maxBy(Instant::compareTo));
			}
		});
	}

	@Override
	public @Nullable String violation() {
		this.seen.keySet().removeIf((sighting) -> sighting.process != sighting.instance.process());
		for (String key : KEYS) {
			Instant due = this.seen.entrySet()
				.stream()
				.filter((each) -> each.getKey().key.equals(key) && each.getKey().instance.isMember()
						&& this.experiment.isOverdue(each.getValue().arrival, BOUND))
				.map((each) -> each.getValue().timestamp)
				.max(Instant::compareTo)
				.orElse(Instant.MIN);
			for (Instance instance : this.instances) {
				ClusterValue value = instance.cluster.values().entries().get(key);
				Instant held = (value != null) ? value.time() : this.lastRemovals.getOrDefault(key, Instant.MIN);
				if (instance.isMember() && instance.uptime().compareTo(BOUND) > 0 && held.isBefore(due)) {
					return instance + " has " + key + "=" + value + ", although there is a write of " + due;
				}
			}
		}
		return null;
	}

	private record Sighting(Instance instance, int process, String key) {
	}

	private record Seen(Instant timestamp, Duration arrival) {
	}

}
