package io.gossip.benchmark;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts false failures among nodes that get almost no processor time: 64 nodes in four
 * processes, while {@code benchmark.loops} busy loops run for {@code benchmark.seconds}.
 */
@Tag("benchmark")
class StarvationBenchmark {

	private static final int PROCESSES = 4;

	private static final int NODES_PER_PROCESS = 16;

	private static final int BUSY_LOOPS = Integer.getInteger("benchmark.loops", 8);

	private static final Duration STARVED = Duration.ofSeconds(Integer.getInteger("benchmark.seconds", 60));

	/** Time for delayed messages to be sent and received. */
	private static final Duration AFTERWARDS = Duration.ofSeconds(15);

	private final List<ChildProcess> started = new ArrayList<>();

	@AfterEach
	void killProcesses() {
		this.started.forEach(ChildProcess::close);
	}

	@Test
	void falseFailures() {
		int nodes = PROCESSES * NODES_PER_PROCESS;
		ChildProcess first = start(LoopbackProcess.class);
		String seed = first.ask("start " + NODES_PER_PROCESS);
		List<ChildProcess> members = new ArrayList<>(List.of(first));
		for (int i = 1; i < PROCESSES; i++) {
			ChildProcess next = start(LoopbackProcess.class, seed);
			next.ask("start " + NODES_PER_PROCESS);
			members.add(next);
		}
		System.out.println("agreement: " + LoopbackProcess.ask(members, "agree " + nodes));
		long cpuNanos = busyNanos(members);
		ChildProcess busy = start(BusyLoops.class, String.valueOf(BUSY_LOOPS));
		busy.readLine();
		LoopbackCluster.pass(STARVED);
		System.out.println("while starved: " + report(members));
		System.out.printf("processor time of the nodes %.1f s, of the loops %.1f s%n",
				(busyNanos(members) - cpuNanos) / 1e9, busyNanos(List.of(busy)) / 1e9);
		busy.close();
		LoopbackCluster.pass(AFTERWARDS);
		System.out.println("afterwards: " + report(members));
		System.out.println("agreement: " + LoopbackProcess.ask(members, "agree " + nodes));
	}

	private static String report(List<ChildProcess> members) {
		return LoopbackProcess.sum(members, "suspicions") + " suspicions, "
				+ LoopbackProcess.sum(members, "false-failures") + " false failures";
	}

	private static long busyNanos(List<ChildProcess> children) {
		return children.stream().mapToLong((child) -> child.cpuTime().toNanos()).sum();
	}

	private ChildProcess start(Class<?> main, String... arguments) {
		ChildProcess child = ChildProcess.jdkTool("java", "-Xmx256m", "-cp", ChildProcess.classPath(), main.getName())
			.arguments(arguments)
			.startInteractive();
		this.started.add(child);
		return child;
	}

	/** Keeps the processors busy until the standard input ends. */
	static final class BusyLoops {

		public static void main(String[] arguments) throws IOException {
			for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
				Thread thread = new Thread(() -> {
					while (!Thread.currentThread().isInterrupted()) {
						Thread.onSpinWait();
					}
				});
				thread.setDaemon(true);
				thread.start();
			}
			System.out.println("busy");
			System.in.readAllBytes();
		}

	}

}
