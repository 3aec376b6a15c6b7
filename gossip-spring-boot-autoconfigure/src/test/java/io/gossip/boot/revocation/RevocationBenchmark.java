package io.gossip.boot.revocation;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.Topic;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.config.WhenUnconfirmed;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Limits for revocations with a PostgreSQL server and twenty real nodes. Each node has a
 * connection pool of its own, like an application.
 */
@Tag("benchmark")
@EnabledIf(value = "io.gossip.boot.revocation.PostgresServer#isInstalled",
		disabledReason = "PostgreSQL is not installed, or this is not Linux")
class RevocationBenchmark {

	private static final int NODES = 20;

	private static final Duration RARELY = Duration.ofHours(1);

	private final List<JdbcRevocationStore> stores = new ArrayList<>();

	@TempDir
	private Path folder;

	private PostgresServer server;

	@BeforeEach
	void startServer() throws Exception {
		this.server = PostgresServer.start();
	}

	@AfterEach
	void stopServer() throws Exception {
		for (JdbcRevocationStore store : this.stores) {
			store.close();
		}
		this.server.close();
	}

	private RevocationStore store() {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(this.server.url());
		JdbcRevocationStore store = new JdbcRevocationStore(pool, "fleet", true);
		this.stores.add(store);
		return store;
	}

	private RevocationFleet fleet(Duration interval, Duration maxAge) {
		return new RevocationFleet(this::store, interval, maxAge, this.folder);
	}

	private static void print(String format, Object... arguments) {
		System.out.printf(Locale.ROOT, format + "%n", arguments);
	}

	@Test
	void withHintsTheLastOfTwentyNodesEnforcesADecisionWithinAQuarterOfASecond() throws Exception {
		try (RevocationFleet fleet = new RevocationFleet(this::store, RARELY, RARELY.multipliedBy(2), null)) {
			fleet.startTogether(NODES);
			List<Double> millis = new ArrayList<>();
			for (int i = 0; i < 100; i++) {
				Revocations writer = fleet.node(i % NODES);
				pause();
				millis.add(fleet.millisUntilAll(() -> writer.revoke("victim", "a gate"),
						(node) -> node.isRevoked("victim")));
				pause();
				millis.add(fleet.millisUntilAll(() -> writer.reinstate("victim"), (node) -> !node.isRevoked("victim")));
			}
			Collections.sort(millis);
			print("with hints: median %.0f ms, 99 %% %.0f ms, longest %.0f ms of %d decisions",
					millis.get(millis.size() / 2), millis.get(millis.size() * 99 / 100 - 1),
					millis.get(millis.size() - 1), millis.size());
			assertThat(millis.get(millis.size() * 99 / 100 - 1)).isLessThanOrEqualTo(250);
		}
	}

	/**
	 * Waits longer than the minimum time between two reads, because decisions are rare.
	 */
	private static void pause() {
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(150));
	}

	@Test
	void withoutAnyGossipAllNodesEnforceARevocationWithinTheIntervalAndASecond() throws Exception {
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
			assertThat(longestMillis).isLessThanOrEqualTo(interval.toMillis() + 1000);
		}
	}

	@Test
	void ifTheDatabaseIsKilledTheListIsUnconfirmedInTimeAndConfirmedAgainAfterIt() throws Exception {
		Duration interval = Duration.ofSeconds(2);
		Duration maxAge = Duration.ofSeconds(5);
		try (RevocationFleet fleet = fleet(interval, maxAge)) {
			fleet.startAlone(NODES / 2, WhenUnconfirmed.SERVE);
			fleet.startAlone(NODES / 2, WhenUnconfirmed.REFUSE);
			fleet.millisUntilAll(() -> fleet.node(1).revoke("node-0", ""), (node) -> node.isRevoked("node-0"));
			this.server.kill();
			double millis = fleet.awaitAll((node) -> !node.status().confirmed());
			print("killed: all unconfirmed after %.0f ms, with a maximum age of %d ms", millis, maxAge.toMillis());
			assertThat(millis).isLessThanOrEqualTo(maxAge.toMillis() + 1000);
			for (int i = 1; i < NODES; i++) {
				assertThat(fleet.node(i).isRefusing()).as("node %d", i).isEqualTo(i >= NODES / 2);
			}
			assertThat(fleet.restart(0).isRefusing()).as("restarted while the store is dead").isTrue();
			this.server.restart();
			millis = fleet.awaitAll((node) -> node.status().confirmed());
			print("back: all confirmed after %.0f ms, reading every %d ms", millis, interval.toMillis());
			assertThat(millis).isLessThanOrEqualTo(interval.toMillis() + 1000);
			assertThat(fleet.node(NODES - 1).isRefusing()).isFalse();
			forgetLastDecision();
			fleet.awaitAll((node) -> node.status().lost().equals(List.of("node-0")));
		}
	}

	/** Sets the table back, as if an old backup was restored. */
	private void forgetLastDecision() throws Exception {
		try (Connection connection = this.server.dataSource().getConnection();
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("UPDATE gossip_revocations SET version = 0, decisions = ''");
		}
	}

	@Test
	void tenThousandForgedHintsPerSecondCauseTenReadsPerSecondAndNothingElse() throws Exception {
		int seconds = 5;
		try (RevocationFleet fleet = fleet(RARELY, RARELY.multipliedBy(2))) {
			fleet.startTogether(3);
			fleet.millisUntilAll(() -> fleet.node(1).revoke("victim", ""), (node) -> node.isRevoked("victim"));
			RevocationList before = fleet.node(0).status().list();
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
			assertThat(reads).isBetween(1L, (long) (10 * tookSeconds) + 2);
			assertThat(fleet.node(0).status().list()).isEqualTo(before);
			fleet.node(1).reinstate("victim");
			long decidedNanos = System.nanoTime();
			TestNode.await("the next decision", () -> !fleet.node(0).isRevoked("victim"));
			print("the next decision is enforced after %.0f ms", (System.nanoTime() - decidedNanos) / 1e6);
		}
	}

}
