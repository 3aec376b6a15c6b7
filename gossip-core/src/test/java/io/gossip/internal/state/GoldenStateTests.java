package io.gossip.internal.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.feature.comparison.ViewExchange;
import io.gossip.internal.feature.jobs.JobRecordTable;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.membership.TestMembers;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.testing.Golden;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The files that a node reads after an upgrade or a rollback, and the comparison of
 * views.
 */
class GoldenStateTests {

	@Test
	void theStateFilesKeepTheirNamesAndBytes(@TempDir Path directory) throws IOException {
		StateFile file = StateFile.open(GossipConfig.builder()
			.set(Settings.CLUSTER, "orders")
			.set(Settings.NODE_NAME, "orders/1")
			.set(Settings.STATE_DIRECTORY, directory)
			.build(), Assertions::fail);
		file.write(new StateFile.Versions(7, 9));
		file.values().write(List.of(new byte[] { 1, 2, 3 }, new byte[] { 4 }));
		file.jobs(JobRecordTable::isRestorable).write(List.of(new byte[] { 5, 6 }));
		new Golden().add("state.name", file.path().getFileName())
			.add("state", Files.readAllBytes(file.path()))
			.add("values.name", file.values().file().path().getFileName())
			.add("values", Files.readAllBytes(file.values().file().path()))
			.add("jobs.name", file.jobs(JobRecordTable::isRestorable).file().path().getFileName())
			.add("jobs", Files.readAllBytes(file.jobs(JobRecordTable::isRestorable).file().path()))
			.assertMatches("state-files");
		assertThat(file.read()).isEqualTo(new StateFile.Versions(7, 9));
	}

	@Test
	void theQuestionAndAnswerAboutAViewKeepTheirBytes() {
		ClusterView view = ClusterView.of(new MemberStatus(TestMembers.member(5, 6, 7), MemberState.SUSPECT, 8));
		VirtualTime time = new VirtualTime();
		List<byte[]> sent = new ArrayList<>();
		BiFunction<NodeId, byte[], CompletableFuture<Void>> sender = (to, body) -> CompletableFuture
			.runAsync(() -> sent.add(body), Runnable::run);
		Member asker = TestMembers.member(9);
		new ViewExchange(time.newScheduler(), Runnable::run,
				() -> ClusterView.of(new MemberStatus(asker, MemberState.ALIVE, 1)), sender, 1000, new Counters())
			.ask(TestMembers.member(5), new CompletableFuture<>());
		time.runDue();
		byte[] question = sent.get(0);
		new ViewExchange(time.newScheduler(), Runnable::run, () -> view, sender, 1000, new Counters())
			.onQuestion(new GossipMessage(asker, MessageBody.topic(question), MessageBody.payload(question),
					GossipMessage.Kind.DIRECT));
		time.runDue();
		new Golden().add("question", question).add("answer", sent.get(1)).assertMatches("view-comparison-v1");
	}

}
