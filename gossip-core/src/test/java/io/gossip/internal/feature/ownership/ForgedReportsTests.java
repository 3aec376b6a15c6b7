package io.gossip.internal.feature.ownership;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.config.Settings;
import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.feature.jobs.JobRecord;
import io.gossip.internal.feature.jobs.JobRecordTable;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import io.gossip.simulator.Forger;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** A forged report neither brings in invalid fields nor outlasts the next real ones. */
class ForgedReportsTests {

	private static final Duration PERIOD = Duration.ofMinutes(1);

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(3)
		.configure((node, config) -> config.set(Settings.SERVICE, (node.index() < 2) ? "orders" : "gateway"))
		.build();

	private final Node one = this.world.node(0);

	private final Node two = this.world.node(1);

	private final Node backup = this.world.node(2);

	private final List<Node> runs = new ArrayList<>();

	private static JobRecord record(String job, String runner) {
		return JobRecord.declared(job, Fleet.EPOCH, runner, JobRecord.MAX_TIME);
	}

	private static OwnershipReport copy(String service, List<JobRecord> records) {
		return new OwnershipReport(service, 0, 0, 0, false, null, records);
	}

	private static OwnershipReport busyWith(Key key) {
		return new OwnershipReport("", 1, 0, 0, false, OwnershipState.NONE.with(Set.of(key), Set.of()), List.of());
	}

	static Stream<OwnershipReport> invalidReports() {
		return Stream.of(copy("a\nb", List.of()), copy("s".repeat(256), List.of()),
				copy("orders", List.of(record("", "a"))), copy("orders", List.of(record("job", ""))),
				copy("orders", List.of(record("job", "r".repeat(129)))), busyWith(Key.ofJob("a\nb")),
				busyWith(Key.ofJob("j".repeat(201))), busyWith(new Key(false, "k".repeat(220))),
				new OwnershipReport("orders", -1, 0, 0, false, null, List.of()));
	}

	@ParameterizedTest
	@MethodSource("invalidReports")
	void aReportThatNoMemberCouldHaveWrittenIsMalformed(OwnershipReport report) {
		assertThatIOException().isThrownBy(() -> OwnershipReport.decode(report.encode()));
	}

	@Test
	void aReservedTopicThatOnlyEndsLikeAKnownOneIsMalformed() {
		this.world.nodes().forEach(Node::cluster);
		this.world.startAll();
		this.world.run(PERIOD);
		new Forger(this.world, this.backup, this.one).frame(MessageBody.encodeReserved("other-topics", new byte[1]));
		this.world.run(Duration.ofSeconds(1));
		assertThat(this.two.gossipNode().diagnostics().status().drops()).containsEntry("malformed", 1L);
	}

	@Test
	void theLongestFieldsThatAMemberWritesAreAccepted() throws IOException {
		for (OwnershipReport report : List.of(copy("s".repeat(255), List.of(record("j".repeat(200), "r".repeat(128)))),
				busyWith(Key.of("\n".repeat(1000))))) {
			assertThat(OwnershipReport.decode(report.encode())).isEqualTo(report);
		}
	}

	@Test
	void nanosecondsCannotCarryATimeBeyondItsLimit() {
		byte[] bytes = copy("orders", List.of(record("job", "a"))).encode();
		ByteBuffer.wrap(bytes).putInt(bytes.length - Integer.BYTES, 1_000_000_000);
		assertThatIOException().isThrownBy(() -> OwnershipReport.decode(bytes));
	}

	@Test
	void aScheduleCanBeCorrectedAfterTheHighestRevision() {
		JobRecord forged = new JobRecord("job", JobRecord.Stage.SUCCEEDED, Fleet.EPOCH, 1, 1, Integer.MAX_VALUE, "a",
				Fleet.EPOCH, Duration.ZERO, null);
		assertThat(JobRecord.ORDER.compare(forged.withNext(Fleet.EPOCH.plus(PERIOD)), forged)).isPositive();
	}

	@Test
	void aRunThatClaimsToEndInTheFarFutureDoesNotSuspendAFixedDelay() {
		Scheduler scheduler = new VirtualTime().newScheduler();
		JobRecordTable memory = new JobRecordTable("orders", (job) -> true, scheduler,
				new Warnings(scheduler::nanoTime, () -> "a"), (entries) -> new CompletableFuture<>());
		memory.merge("orders", new JobRecord("job", JobRecord.Stage.SUCCEEDED, scheduler.now(), 1, 1, 0, "b",
				scheduler.now(), Duration.ofDays(20), null));
		assertThat(memory.all("orders")).isEmpty();
	}

	private void start() {
		this.world.nodes().forEach(Node::cluster);
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
		this.world.world().invariants().clear();
	}

	private void schedule(String job) {
		for (Node node : List.of(this.one, this.two)) {
			node.cluster().jobs().scheduleAtFixedRate(job, PERIOD, (time) -> this.runs.add(node));
		}
		this.world.run(Duration.ofSeconds(20));
	}

	private void forge(Node attacker, Node sender, Node receiver, OwnershipReport report) {
		new Forger(this.world, attacker, sender).frame(FuzzedReports.message(sender.cluster().localMember(),
				receiver.cluster().localMember(), report.encode()));
	}

	private JobStatus statusAt(Node node) {
		return node.gossipNode().diagnostics().jobs().get(0);
	}

	private Node owner() {
		return this.one.cluster().localMember().equals(statusAt(this.one).owner()) ? this.one : this.two;
	}

	@ParameterizedTest
	@ValueSource(longs = { 1_000_000, Long.MAX_VALUE })
	void aHugeVersionHidesNoLaterReport(long version) {
		start();
		schedule("job");
		Node owner = owner();
		Node other = this.world.node(1 - owner.index());
		OwnershipReport resignation = new OwnershipReport("orders", version, 0, 0, false, OwnershipState.NONE,
				List.of());
		forge(this.backup, owner, other, resignation);
		forge(this.backup, other, owner, resignation);
		owner.pause(Duration.ofMillis(100));
		this.world.run(Duration.ofMillis(50));
		assertThat(statusAt(other).owner()).as("the forgery has arrived").isNotEqualTo(owner.cluster().localMember());
		this.world.run(PERIOD.multipliedBy(2));
		assertThat(statusAt(other).owner()).isEqualTo(owner.cluster().localMember());
		this.runs.clear();
		this.world.run(PERIOD.multipliedBy(2));
		assertThat(this.runs).containsExactly(owner, owner);
	}

	@Test
	void aForgedStatementIsGoneAfterAMinuteAlthoughNothingElseHappens() {
		start();
		List.of(this.one, this.two).forEach((node) -> node.cluster().ownership().owns("key"));
		this.world.run(Duration.ofSeconds(20));
		Node owner = this.one.cluster().ownership().owns("key") ? this.one : this.two;
		Node other = this.world.node(1 - owner.index());
		// The lowest version that is accepted is one that the owner will use itself.
		for (long version = 1; !other.cluster().ownership().owns("key"); version++) {
			assertThat(version).as("a forgery arrives").isLessThan(2000);
			forge(this.backup, owner, other,
					new OwnershipReport("orders", version, 0, 0, false, OwnershipState.NONE, List.of()));
			this.world.run(Duration.ofMillis(20));
		}
		this.world.run(Duration.ofSeconds(62));
		assertThat(List.of(owner, other)).filteredOn((node) -> node.cluster().ownership().owns("key"))
			.containsExactly(owner);
	}

	@Test
	void aHugeVersionInTheNameOfABackupDelaysNoLaterRun() {
		start();
		schedule("job");
		Node owner = owner();
		forge(this.world.node(1 - owner.index()), this.backup, owner,
				new OwnershipReport("orders", Long.MAX_VALUE, 0, 0, false, null, List.of()));
		this.world.run(PERIOD);
		long received = this.backup.counters().get(Counter.MESSAGES_RECEIVED);
		this.world.run(Duration.ofSeconds(30));
		assertThat(this.backup.counters().get(Counter.MESSAGES_RECEIVED)).as("no report is repeated")
			.isEqualTo(received);
	}

	@Tag("slow")
	@Test
	void inventedJobsThatNeverExpireLeaveRoomForARealOne() {
		start();
		for (int batch = 0; batch < 250; batch++) {
			int first = 20 * batch;
			OwnershipReport report = copy("orders",
					IntStream.range(first, first + 20).mapToObj((i) -> record("j" + i, "a")).toList());
			forge(this.backup, this.one, this.two, report);
			forge(this.backup, this.two, this.one, report);
			this.world.run(Duration.ofMillis(100));
		}
		schedule("job");
		assertThat(this.runs).isNotEmpty();
		assertThat(this.runs.get(0).gossipNode().diagnostics().status().warnings())
			.anyMatch((warning) -> warning.contains("5000 different scheduled jobs"));
	}

}
