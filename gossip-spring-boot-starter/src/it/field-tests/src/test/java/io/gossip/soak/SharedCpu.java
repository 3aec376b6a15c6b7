package io.gossip.soak;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.event.EventListener;

/**
 * Keeps the instances from starving each other. During a deployment, eight JVMs share one
 * machine. If they saturate it, the node of a cold JVM falls seconds behind, which is a
 * real fault that the history does not record.
 */
class SharedCpu {

	/**
	 * Makes Linux respect the priorities of threads, except for the JIT compiler's. That
	 * also shortens the pauses in which {@link Vitals} collects the garbage.
	 */
	static final List<String> JVM_OPTIONS = List.of("-XX:ThreadPriorityPolicy=1", "-XX:CompilerThreadPriority=0");

	/** Keeps every operation well within the limit of {@link ProgressCheck}. */
	private static final int MAX_SLOWDOWN = 5;

	/**
	 * The main thread starts the node next, whose thread inherits its priority. Tomcat
	 * and the task scheduler give their threads the normal one.
	 */
	@EventListener(WebServerInitializedEvent.class)
	void prioritizeNode() {
		Thread.currentThread().setPriority(Thread.MAX_PRIORITY);
	}

	/** Lets a periodic task run only every n-th time while the load per core is n. */
	static Runnable throttle(Runnable task) {
		OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
		AtomicInteger turnsToSkip = new AtomicInteger();
		return () -> {
			if (turnsToSkip.getAndDecrement() <= 0) {
				task.run();
				long loadPerCore = Math.round(system.getSystemLoadAverage() / system.getAvailableProcessors());
				turnsToSkip.set((int) Math.min(loadPerCore, MAX_SLOWDOWN) - 1);
			}
		};
	}

}
