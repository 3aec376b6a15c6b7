package io.gossip.soak;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Instant;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;

/**
 * A fixed delay that grows while the machine is saturated. During a deployment, eight
 * JVMs share one machine. At a fixed rate, they would starve the coldest of them on a
 * slow one, which is a real fault that the history does not record.
 *
 * @param first when the task first runs
 * @param delayMillis the delay on a machine with CPU time to spare
 */
record Pace(Instant first, long delayMillis) implements Trigger {

	/** Keeps every operation well within the limit of {@link ProgressCheck}. */
	private static final double SLOWDOWN_MAX = 5;

	@Override
	public Instant nextExecution(TriggerContext context) {
		Instant last = context.lastCompletion();
		return (last != null) ? last.plusMillis(Math.round(this.delayMillis * slowdown())) : this.first;
	}

	private static double slowdown() {
		OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
		double loadPerCore = system.getSystemLoadAverage() / system.getAvailableProcessors();
		return Math.max(1, Math.min(loadPerCore, SLOWDOWN_MAX));
	}

}
