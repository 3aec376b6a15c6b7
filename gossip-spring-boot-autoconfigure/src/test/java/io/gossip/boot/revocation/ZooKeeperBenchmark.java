package io.gossip.boot.revocation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

import io.gossip.revocation.Revocations;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/** Measures revocations while the servers of a ZooKeeper ensemble are killed. */
@Tag("benchmark")
class ZooKeeperBenchmark {

	private static final int NODES = 20;

	private static final Duration MAX_AGE = Duration.ofSeconds(15);

	@TempDir
	private Path folder;

	/** Without this, the figures get lost among thousands of lines from the clients. */
	@BeforeAll
	static void silenceClients() {
		LoggingSystem.get(ZooKeeperBenchmark.class.getClassLoader()).setLogLevel("org.apache", LogLevel.OFF);
	}

	@Test
	void theLossOfTheLeaderAndOfAllServers() throws Exception {
		try (ZooKeeperEnsemble ensemble = new ZooKeeperEnsemble(this.folder.resolve("ensemble"));
				RevocationFleet fleet = new RevocationFleet(ensemble::newStore, Duration.ofSeconds(10), MAX_AGE,
						Files.createDirectory(this.folder.resolve("state")))) {
			fleet.startTogether(NODES);
			double millis = revoke(fleet, 1, "first");
			print("all servers run: %.0f ms", millis);
			ensemble.killLeader();
			millis = revoke(fleet, 2, "second");
			print("the leader was killed: %.0f ms", millis);
			ensemble.kill();
			millis = fleet.awaitAll((node) -> !node.status().confirmed());
			print("all servers were killed: all unconfirmed after %.0f ms, with a maximum age of %d ms", millis,
					MAX_AGE.toMillis());
			ensemble.restart();
			millis = fleet.awaitAll((node) -> node.status().confirmed());
			print("a leader is back: all confirmed after %.0f ms", millis);
		}
	}

	private static double revoke(RevocationFleet fleet, int writer, String victim) throws InterruptedException {
		Revocations node = fleet.node(writer);
		return fleet.millisUntilAll(() -> node.revoke(victim, ""), (each) -> each.isRevoked(victim));
	}

	private static void print(String format, Object... arguments) {
		System.out.printf(Locale.ROOT, format + "%n", arguments);
	}

}
