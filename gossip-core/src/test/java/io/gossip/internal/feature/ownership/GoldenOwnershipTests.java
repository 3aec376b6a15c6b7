package io.gossip.internal.feature.ownership;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.gossip.ClusterView;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.internal.feature.jobs.JobPause;
import io.gossip.internal.feature.jobs.JobPauses;
import io.gossip.internal.feature.jobs.JobRecord;
import io.gossip.internal.feature.jobs.JobTerms;
import io.gossip.internal.feature.jobs.SavedRuns;
import io.gossip.internal.protocol.values.Values;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.testing.Golden;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The metadata and the messages from which all nodes must conclude alike who owns what.
 */
class GoldenOwnershipTests {

	private static ClusterView viewOf(String key, String value) {
		Map<String, String> metadata = new TreeMap<>(
				Map.of(ServiceMetadata.SERVICE, "orders", ServiceMetadata.OWNERSHIP, "keys"));
		metadata.put(key, value);
		return ClusterView.of(new MemberStatus(Member.of("a", "10.0.0.7:7946", metadata), MemberState.ALIVE, 1));
	}

	@Test
	void candidatesAndTheStartTimeKeepTheirMeaning() {
		Golden golden = new Golden();
		for (String entry : List.of("gossip.ownership:declined", "gossip.ownership:standby", "gossip.ownership:keys",
				"gossip.ready:false", "gossip.status:UP", "gossip.status:OUT_OF_SERVICE", "gossip.revoked:true",
				"gossip.unregistered:true", "version:2")) {
			String[] parts = entry.split(":");
			golden.add("may-own." + parts[0] + "." + parts[1],
					KeyOwner.of(viewOf(parts[0], parts[1]), "orders", "job").isPresent());
		}
		SimulatedNode node = Simulation.builder().nodes(1).build().node(0);
		GossipCluster cluster = node.cluster();
		node.start();
		golden.add("started", cluster.localMember().metadata().get(ServiceMetadata.STARTED).replaceAll("\\d", "0"))
			.assertMatches("candidates");
	}

	@Test
	void aReportKeepsItsBytes() throws IOException {
		Instant time = Instant.parse("2026-05-01T03:00:00.000000007Z");
		OwnershipReport report = new OwnershipReport("orders", 9, 5, 3, true,
				new OwnershipState(true, false, true, new TreeSet<>(Set.of(Key.UNDECLARED, Key.ofJob("report"))),
						Set.of(Key.ofJob("report")), Set.of(Key.of("shard-1")), Set.of(new NodeId(77)), Map.of()),
				List.of(new JobRecord("report", JobRecord.Stage.FAILED, time, 3, 2, 1, "a", time.plusSeconds(6),
						Duration.ofMillis(1500), time.plusSeconds(60))));
		byte[] bytes = report.encode();
		new Golden().add("report", bytes).add("long-key", Key.of("k".repeat(300)).name()).assertMatches("ownership-v1");
		assertThat(OwnershipReport.decode(Arrays.copyOf(bytes, bytes.length + 4))).isEqualTo(report);
	}

	@Test
	void theTermsOfJobsAndTheDetailsOfRecordsFollowWhatAnEarlierVersionReads() throws IOException {
		Instant time = Instant.parse("2026-05-01T03:00:00.000000007Z");
		JobRecord record = new JobRecord("report", JobRecord.Stage.FAILED, time, 0, 0, 1, "a", time, Duration.ZERO,
				null);
		OwnershipReport plain = new OwnershipReport("orders", 9, 5, 3, true, OwnershipState.NONE, List.of(record));
		OwnershipReport report = new OwnershipReport("orders", 9, 5, 3, true,
				OwnershipState.NONE.withTerms(Map.of("report", new JobTerms("fixed rate 1h", time))),
				List.of(record.with(new JobRecord.Details(time.minusSeconds(60), "timeout of 1s", true))));
		assertThat(report.encode()).startsWith(plain.encode());
		assertThat(OwnershipReport.decode(report.encode())).isEqualTo(report);

		Golden golden = new Golden().add("report", report.encode());
		golden.add("pause-key", Values.PAUSE_PREFIX + JobPauses.idOf("orders", "report"))
			.add("paused", JobPause.paused(time))
			.add("resumed", JobPause.resumed(time))
			.add("run-key", Values.runKey(JobPauses.idOf("orders", "report")))
			.add("run", SavedRuns.encode(new JobRecord("report", JobRecord.Stage.SUCCEEDED, time, 1, 1, 0, "a", time,
					Duration.ofSeconds(2), time.plusSeconds(3600))));
		golden.assertMatches("job-control");
	}

}
