package io.gossip.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.gossip.ClusterValue;
import io.gossip.config.Settings;
import io.gossip.diagnostics.JobStatus;
import io.gossip.revocation.InMemoryStore;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.Revocations;
import io.gossip.testing.Eventually;
import io.gossip.testing.Golden;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.gossip.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts nodes in the state directories that commit 4db973ba has written. There,
 * {@code orders-2} set four values and stopped. Then {@code orders-1} changed one of
 * them, removed another, ran a job and revoked a node.
 */
class EarlierStateDirectoryIT {

	private static final Map<String, List<String>> FILES = Map.of("orders-1",
			List.of("gossip-orders-1-950a61b76ad1e60d.state", "gossip-orders-1-950a61b76ad1e60d.values",
					"gossip-orders-1-950a61b76ad1e60d.jobs", "gossip-950a61b76ad1e60d.revocations"),
			"orders-2", List.of("gossip-orders-2-5ded6deb2c014816.state", "gossip-orders-2-5ded6deb2c014816.values"));

	private static final Map<String, ClusterValue> LAST_VALUES = Map.of("greeting",
			new ClusterValue("Grüße, 世界 🌍", "orders-2", Instant.parse("2025-05-15T04:49:42.389314Z")), "größe.suffix",
			new ClusterValue("", "orders-2", Instant.parse("2025-05-15T04:49:42.389821Z")), "sms.enabled",
			new ClusterValue("false", "orders-1", Instant.parse("2025-05-15T04:49:42.474325Z")));

	private final TestNodes nodes = new TestNodes();

	@TempDir
	private Path folder;

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	@Test
	void valuesKeepTheirTextWriterAndTime() throws IOException {
		GossipNode node = joined("orders-1");
		assertThat(node.cluster().values().entries()).isEqualTo(LAST_VALUES);
		assertThat(TestNodes.relevantWarningsOf(node)).isEmpty();
	}

	@Test
	void aRemovalAndAChangeStillWinAgainstTheOlderValuesOfAnotherNode() throws IOException {
		GossipNode outdated = joined("orders-2");
		assertThat(outdated.cluster().values().all()).containsEntry("banner", "Sale")
			.containsEntry("sms.enabled", "true");

		GossipNode current = joined("orders-1", outdated);

		eventually("both have the last values", () -> outdated.cluster().values().entries().equals(LAST_VALUES)
				&& current.cluster().values().entries().equals(LAST_VALUES));
	}

	@Test
	void aJobThatHasRunWaitsForItsNextTime() throws IOException {
		// A record expires 30 days after its job was due, so the rate is a century.
		Duration rate = Duration.ofDays(36_500);
		Instant scheduled = Instant.parse("2025-05-15T04:49:42.501568693Z");
		Queue<Instant> runs = new ConcurrentLinkedQueue<>();
		GossipNode node = joined("orders-1");

		node.cluster().jobs().scheduleAtFixedRate("migration", rate, runs::add);

		eventually("the job has an owner and a next time",
				() -> node.diagnostics()
					.jobs()
					.stream()
					.anyMatch((job) -> job.owner() != null && job.nextTime() != null));
		JobStatus job = node.diagnostics().jobs().get(0);
		assertThat(job.lastRun())
			.isEqualTo(new JobStatus.Run(scheduled, Instant.parse("2025-05-15T04:49:42.609467871Z"),
					Duration.ofMillis(1), "orders-1", JobStatus.Outcome.SUCCEEDED, null));
		assertThat(job.nextTime()).isEqualTo(scheduled.plus(rate));
		node.close();
		assertThat(runs).isEmpty();
	}

	@Test
	void aNodeContinuesAboveItsSavedVersions() throws IOException {
		GossipNode node = joined("orders-1");
		assertThat(TestNodes.statusOf(node, "orders-1").incarnation()).isGreaterThan(1);
		assertThat(node.cluster().localMember().contentVersion()).isGreaterThan(4);
	}

	@Test
	void aRevocationIsKnownWhileTheStoreIsDown() throws IOException {
		InMemoryStore store = new InMemoryStore(/* isReporting= */ false);
		store.setDown(true);
		try (Revocations revocations = new Revocations(joined("orders-1"), store)) {
			revocations.start();

			assertThat(revocations.isRevoked("orders-9")).isTrue();
			assertThat(revocations.status().list().version()).isEqualTo(3);
			assertThat(revocations.status().list().revocations().values()).containsExactly(
					new Revocation("orders-9", Instant.parse("2025-05-15T04:49:42Z"), "zoë", "Schlüssel gestohlen"));
		}
	}

	private GossipNode joined(String name, GossipNode... seeds) throws IOException {
		Path directory = Files.createDirectory(this.folder.resolve(name));
		for (String file : FILES.get(name)) {
			Files.write(directory.resolve(file), Golden.bytes("written-by-4db973ba", file));
		}
		GossipNode node = this.nodes.node(TestNodes.patient("shop", name)
			.set(Settings.STATE_DIRECTORY, directory)
			.set(Settings.VALUES_STORE, null), (builder) -> builder.service("orders"), seeds);
		node.start();
		assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
		return node;
	}

}
