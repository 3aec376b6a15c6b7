package io.gossip.guarantees;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * After the last fault, and the time that the cluster needs to recover, every warning is
 * gone within the time that {@code monitoring.md} gives for it.
 */
final class WarningsEnd implements Guarantee {

	/** The warnings that outlast their cause, by a part of their text. */
	private static final Map<String, Duration> LIFETIMES = Map.of("keep suspecting this node", Duration.ofMinutes(10),
			"repeatedly stopped answering", Duration.ofMinutes(10), "was stalled for", Duration.ofMinutes(2),
			"times, last at", Duration.ofMinutes(10), "handles packets too late", Duration.ofMinutes(2),
			"could not take them in time", Duration.ofMinutes(2));

	private final Experiment experiment;

	private @Nullable Duration recovered;

	WarningsEnd(Experiment experiment) {
		this.experiment = experiment;
	}

	void onLastFault() {
		this.recovered = this.experiment.world.now().plus(this.experiment.plan.healing());
	}

	boolean isAnyLeft() {
		return this.experiment.running().stream().flatMap(this::warningsThatMustEnd).findAny().isPresent();
	}

	@Override
	public @Nullable String violation() {
		if (this.recovered == null) {
			return null;
		}
		Duration elapsed = this.experiment.world.now().minus(this.recovered);
		return this.experiment.running()
			.stream()
			.flatMap((instance) -> warningsThatMustEnd(instance)
				.filter((warning) -> elapsed.compareTo(lifetime(instance, warning)) > 0)
				.map((warning) -> instance + " still warns: " + warning))
			.findFirst()
			.orElse(null);
	}

	/** A firewall that blocks UDP is a fault that never ends. */
	private Stream<String> warningsThatMustEnd(Instance instance) {
		return instance.warnings()
			.stream()
			.filter((warning) -> this.experiment.plan.firewalled() == 0 || !warning.startsWith("UDP does not pass"));
	}

	private Duration lifetime(Instance instance, String warning) {
		List<String> silent = instance.node.gossipNode().diagnostics().status().silentTogether();
		// Members that have stopped behind a partition never return.
		if (warning.contains("went silent together")
				&& this.experiment.running().stream().noneMatch((each) -> silent.contains(each.node.name()))) {
			return Duration.ofMinutes(10);
		}
		return LIFETIMES.entrySet()
			.stream()
			.filter((entry) -> warning.contains(entry.getKey()))
			.map(Map.Entry::getValue)
			.findFirst()
			.orElse(Duration.ZERO);
	}

}
