package io.gossip.boot.revocation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.Topic;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.WhenUnconfirmed;
import io.gossip.revocation.Revocations;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures revocations with a PostgreSQL server and twenty real nodes. Each node has a
 * connection pool of its own, like an application.
 */
@Tag("benchmark")
class RevocationBenchmark {

	private static final int NODES = 20;

	private static final Duration RARELY = Duration.ofHours(1);

	@TempDir
	private Path folder;

	@AutoClose
	private final PostgresServer server;

	RevocationBenchmark() throws IOException {
		this.server = PostgresServer.start();
	}

	private RevocationFleet fleet(Duration interval, Duration maxAge) {
		return new RevocationFleet(this.server::newStore, interval, maxAge, this.folder);
	}

	private static void print(String format, Object... arguments) {
		System.out.printf(Locale.ROOT, format + "%n", arguments);
	}

	@Test
	void enforcementWithHints() throws Exception {
		try (RevocationFleet fleet = new RevocationFleet(this.server::newStore, RARELY, RARELY.multipliedBy(2), null)) {
			fleet.startTogether(NODES);
			List<Double> millis = new ArrayList<>();
			for (int i = 0; i < 100; i++) {
				Revocations writer = fleet.node(i % NODES);
				pause();
				millis.add(fleet.millisUntilAll(() -> writer.revoke("victim", "a benchmark"),
						(node) -> node.isRevoked("victim")));
				pause();
				millis.add(fleet.millisUntilAll(() -> writer.reinstate("victim"), (node) -> !node.isRevoked("victim")));
			}
			Collections.sort(millis);
			print("with hints: median %.0f ms, 99 %% %.0f ms, longest %.0f ms of %d decisions",
					millis.get(millis.size() / 2), millis.get(millis.size() * 99 / 100 - 1),
					millis.get(millis.size() - 1), millis.size());
		}
	}

	/**
	 * Waits longer than the minimum time between two reads, because decisions are rare.
	 */
	private static void pause() {
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(150));
	}

	@Test
	void enforcementWithoutGossip() throws Exception {
		Duration interval = Duration.ofSeconds(2);
		try (RevocationFleet fleet = fleet(interval, RARELY)) {
			fleet.startAlone(NODES, WhenUnconfirmed.SERVE);
			double longestMillis = 0;
			for (int i = 0; i < 10; i++) {
				String victim = "victim-" + i;
				Revocations writer = fleet.node(i);
				longestMillis = Math.max(longestMillis,
						fleet.millisUntilAll(() -> writer.revoke(victim, ""), (node) -> node.isRevoked(victim)));
			}
			print("without gossip, reading every %d ms: longest %.0f ms of 10", interval.toMillis(), longestMillis);
		}
	}

	@Test
	void anOutageOfTheDatabase() throws Exception {
		Duration interval = Duration.ofSeconds(2);
		Duration maxAge = Duration.ofSeconds(5);
		try (RevocationFleet fleet = fleet(interval, maxAge)) {
			fleet.startAlone(NODES, WhenUnconfirmed.SERVE);
			fleet.millisUntilAll(() -> fleet.node(1).revoke("node-0", ""), (node) -> node.isRevoked("node-0"));
			this.server.kill();
			double millis = fleet.awaitAll((node) -> !node.status().confirmed());
			print("killed: all unconfirmed after %.0f ms, with a maximum age of %d ms", millis, maxAge.toMillis());
			this.server.restart();
			millis = fleet.awaitAll((node) -> node.status().confirmed());
			print("back: all confirmed after %.0f ms, reading every %d ms", millis, interval.toMillis());
		}
	}

	@Test
	void tenThousandForgedHintsPerSecond() throws Exception {
		int seconds = 5;
		try (RevocationFleet fleet = fleet(RARELY, RARELY.multipliedBy(2))) {
			fleet.startTogether(3);
			fleet.millisUntilAll(() -> fleet.node(1).revoke("victim", ""), (node) -> node.isRevoked("victim"));
			long readsBefore = fleet.node(0).status().reads();
			Topic<byte[]> forged = fleet.gossipNode(2)
				.services()
				.reservedTopic("revocations", Codec.bytes(), (member) -> true);
			Member receiver = fleet.gossipNode(0).cluster().localMember();
			long startNanos = System.nanoTime();
			int hints = 10_000 * seconds;
			for (int i = 0; i < hints; i++) {
				forged.sendAsync(receiver, RevocationFleet.hint(1_000_000 + i));
				long aheadNanos = startNanos + i * TimeUnit.SECONDS.toNanos(1) / 10_000 - System.nanoTime();
				if (aheadNanos > 0) {
					LockSupport.parkNanos(aheadNanos);
				}
			}
			double tookSeconds = (System.nanoTime() - startNanos) / 1e9;
			long reads = fleet.node(0).status().reads() - readsBefore;
			print("%.0f forged hints per second: %.1f reads per second", hints / tookSeconds, reads / tookSeconds);
			fleet.node(1).reinstate("victim");
			long decidedNanos = System.nanoTime();
			TestNode.await("the next decision", () -> !fleet.node(0).isRevoked("victim"));
			print("the next decision is enforced after %.0f ms", (System.nanoTime() - decidedNanos) / 1e6);
		}
	}

}
