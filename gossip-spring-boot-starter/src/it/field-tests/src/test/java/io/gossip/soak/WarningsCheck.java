package io.gossip.soak;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.gossip.soak.Event.Fault;
import io.gossip.soak.Event.Health;
import io.gossip.soak.Event.Logged;

/** Compares health and the log with the section on warnings in {@code monitoring.md}. */
final class WarningsCheck extends Check {

	/**
	 * The warnings that outlast their cause, by a part of their text. The guide lists
	 * more, for which these faults are no cause.
	 */
	private static final Map<String, Duration> LIFETIMES = Map.of("keep suspecting this node", Duration.ofMinutes(10),
			"repeatedly stopped answering", Duration.ofMinutes(10), "was stalled for", Duration.ofMinutes(2),
			"handles packets too late", Duration.ofMinutes(2));

	private static final String PARTITION = "may be a network partition";

	private static final String HANG = " is a running member, but has not answered any call";

	/** The monitor waits a probe interval for further failures, and a heal takes time. */
	private static final long BEFORE_HEAL_MILLIS = 1000;

	WarningsCheck(History history) {
		super("Health stays up, warns in a partition, and is quiet after the documented time", history);
	}

	@Override
	String inspect() {
		List<Health> samples = this.history.all(Health.class);
		samples.forEach(this::inspectQuiet);
		this.history.all(Logged.class).forEach(this::inspectLog);
		this.history.faults()
			.stream()
			.filter((fault) -> fault.kind() == Fault.Kind.PARTITION)
			.forEach((fault) -> inspectPartition(fault, samples));
		List<Health> warning = samples.stream().filter((sample) -> !sample.warnings().isEmpty()).toList();
		long lastWarning = warning.stream().mapToLong(Health::time).max().orElse(0);
		long lastFault = this.history.faults().stream().mapToLong(Fault::end).max().orElse(0);
		return format("%,d responses, %,d with a warning; the last one %,d s after the last fault", samples.size(),
				warning.size(), Math.max(0, lastWarning - lastFault) / 1000);
	}

	private void inspectQuiet(Health sample) {
		if (!sample.status().equals("UP")) {
			violation("An instance was not up", sample);
		}
		for (String warning : sample.warnings()) {
			long lifetime = LIFETIMES.entrySet()
				.stream()
				.filter((entry) -> warning.contains(entry.getKey()))
				.mapToLong((entry) -> entry.getValue().toMillis())
				.findAny()
				.orElse(0);
			// The end of a process is a fact, which needs no warning.
			if (!this.history.isNearFault(sample.time() - lifetime, sample.end(),
					(fault) -> fault.kind() != Fault.Kind.KILL) && !isAboutHang(warning, sample.time(), sample.end())) {
				violation(sample.instance() + " warned without a cause at " + sample.time(), warning);
			}
		}
	}

	private void inspectLog(Logged line) {
		if (line.error() || (!this.history.isNearFault(line.time(), line.time(), (fault) -> true)
				&& !isAboutHang(line.message(), line.time(), line.time()))) {
			violation("The log has an error, or a warning without a fault", line);
		}
	}

	private boolean isAboutHang(String warning, long from, long to) {
		return warning.contains(HANG) && this.history.hangs()
			.stream()
			.anyMatch(
					(hang) -> warning.contains(hang.victim() + " (") && hang.overlaps(from - History.BOUND_MILLIS, to));
	}

	/** Inspects the last response of each instance before the network was repaired. */
	private void inspectPartition(Fault partition, List<Health> samples) {
		Map<String, Health> last = samples.stream()
			.filter((sample) -> sample.time() > partition.time()
					&& sample.end() < partition.repaired() - BEFORE_HEAL_MILLIS)
			.collect(Collectors.toMap(Health::instance, (sample) -> sample, (earlier, later) -> later, TreeMap::new));
		if (last.isEmpty()) {
			violation("No health response was recorded", partition);
		}
		for (Health sample : last.values()) {
			List<String> silent = last.keySet()
				.stream()
				.filter((other) -> partition.separates(sample.instance(), other))
				.toList();
			Optional<String> warning = sample.warnings().stream().filter((each) -> each.contains(PARTITION)).findAny();
			if (!isExpected(warning.orElse(""), silent, silent.size() == last.size() - 1)) {
				violation("Health does not describe the loss of " + silent, sample);
			}
		}
	}

	private static boolean isExpected(String warning, List<String> silent, boolean isAlone) {
		if (isAlone) {
			return warning.startsWith("This node is isolated");
		}
		return (silent.size() == 1) ? warning.isEmpty()
				: warning.startsWith(String.join(", ", silent) + " went silent together");
	}

}
