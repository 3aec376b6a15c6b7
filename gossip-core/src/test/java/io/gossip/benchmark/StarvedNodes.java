package io.gossip.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * Runs sixteen nodes in one process, which answers the questions {@code agree N} and
 * {@code report} on its standard input. The process ends when its input ends.
 */
final class StarvedNodes {

	private static final int NODES = 16;

	private static final Duration LIMIT = Duration.ofSeconds(60);

	private static final String REMOVALS = " false failures";

	private StarvedNodes() {
	}

	public static void main(String[] seeds) throws IOException {
		String prefix = "p" + ProcessHandle.current().pid() + "-";
		try (LoopbackCluster cluster = new LoopbackCluster(prefix, UnaryOperator.identity())) {
			cluster.joinThrough(seeds);
			cluster.start(NODES);
			System.out.println(cluster.nodes().get(0).cluster().localMember().address());
			BufferedReader questions = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
			for (String line = questions.readLine(); line != null; line = questions.readLine()) {
				System.out.println(answer(cluster, line));
			}
		}
	}

	private static String answer(LoopbackCluster cluster, String question) {
		if (question.startsWith("agree ")) {
			int members = Integer.parseInt(question.substring("agree ".length()));
			double millis = LoopbackCluster.until(() -> cluster.agree(members), LIMIT);
			String hash = Long.toHexString(cluster.nodes().get(0).cluster().view().hash());
			return (millis == LoopbackCluster.NEVER) ? "never" : Math.round(millis) + " ms on " + hash;
		}
		return cluster.traffic().suspicions() + " suspicions, " + cluster.traffic().falseRemovals() + REMOVALS;
	}

	/** Returns the number of false failures in a report. */
	static int falseRemovals(String report) {
		return Integer.parseInt(report.substring(report.indexOf(", ") + 2, report.length() - REMOVALS.length()));
	}

}
