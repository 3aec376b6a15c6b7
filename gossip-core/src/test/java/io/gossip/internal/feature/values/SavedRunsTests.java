package io.gossip.internal.feature.values;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.feature.jobs.NodeJobs;
import io.gossip.internal.feature.jobs.Timetable;
import io.gossip.internal.feature.ownership.Fleet;
import io.gossip.internal.protocol.values.ValueMerge;
import io.gossip.internal.protocol.values.Values;
import io.gossip.internal.runtime.SimulatedHosts;
import io.gossip.node.GossipNode;
import io.gossip.spi.ValueStore;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.internal.feature.values.SimulatedDatabase.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The last runs of jobs outlast a stop of all members, but an outdated one doubles no
 * run.
 */
class SavedRunsTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Instant FIRST_TIME = Fleet.EPOCH.plus(HOUR);

	private final SimulatedDatabase database = new SimulatedDatabase();

	private final List<Instant> runs = new ArrayList<>();

	private Consumer<GossipNode> application = (node) -> daily(node, "job");

	private GossipNode node;

	private void daily(GossipNode instance, String name) {
		instance.cluster()
			.jobs()
			.schedule(name, (time) -> time.minus(HOUR).plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.DAYS).plus(HOUR),
					this.runs::add);
	}

	private GossipNode start(GossipNode instance) {
		this.application.accept(instance);
		this.node = this.database.start(instance);
		return instance;
	}

	private GossipNode start() {
		return start(this.database.node("orders", null));
	}

	private void runUntil(Instant time) {
		this.database.run(Duration.between(this.node.services().now(), time));
	}

	private void stopUntil(Instant time) {
		this.database.stop(this.node);
		runUntil(time);
	}

	private long savedRuns() {
		return ValueMerge.of(List.of(), List.copyOf(this.database.rows.values()), Fleet.EPOCH)
			.entries()
			.values()
			.stream()
			.filter((entry) -> Values.isRun(entry) && entry[16] == 1)
			.count();
	}

	@Test
	void aTimeThatFallsIntoAFullStopRunsOnce() {
		start();
		runUntil(FIRST_TIME.minusSeconds(10));
		stopUntil(FIRST_TIME.plusSeconds(7));
		start();
		stopUntil(FIRST_TIME.plus(MINUTE));
		start();
		assertThat(this.runs).containsExactly(FIRST_TIME);
		assertThat(this.node.diagnostics().job("job").orElseThrow().lastRun().outcome())
			.isEqualTo(JobStatus.Outcome.SUCCEEDED);
		assertThat(this.node.cluster().values().all()).isEmpty();
		assertThat(warningsOf(this.node)).isEmpty();
	}

	@Test
	void aDailyRateRunsOnlyAtTheFirstOfFourStarts() {
		this.application = (
				instance) -> instance.cluster().jobs().scheduleAtFixedRate("job", Duration.ofDays(1), this.runs::add);
		IntStream.range(0, 4).forEach((i) -> this.database.stop(start()));
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void everyInstanceShowsARestoredRunAndNoneAnOverdueJob() {
		this.application = (
				instance) -> instance.cluster().jobs().scheduleAtFixedRate("job", Duration.ofDays(1), this.runs::add);
		this.database.stop(start());
		this.database.goDown();
		GossipNode first = start();
		List<GossipNode> all = List.of(first, start(this.database.node("orders", first)),
				start(this.database.node("orders", first)));
		this.database.failure = null;
		this.database.run(Duration.ofSeconds(10));
		assertThat(all).map((each) -> each.diagnostics().job("job").orElseThrow()).allSatisfy((job) -> {
			assertThat(job.lastRun()).isNotNull();
			assertThat(job.overdue()).isZero();
		});
	}

	@ParameterizedTest
	@Sweep(sample = "0", rest = "2")
	void aJobThatKillsItsProcessIsRepeatedOnlyOnce(int hoursUntilTheKill) {
		this.application = (instance) -> ((NodeJobs) instance.cluster().jobs()).declare("job", Duration.ZERO,
				Timetable.ofRate(Duration.ofDays(1)), (time) -> {
					this.runs.add(time);
					assertThat(savedRuns()).isOne();
					return new CompletableFuture<>();
				});
		for (int i = 0; i < 4; i++) {
			start();
			this.database.run(HOUR.multipliedBy(hoursUntilTheKill));
			this.database.goDown();
			this.node.halt();
			this.database.failure = null;
		}
		assertThat(this.runs).hasSize(2);
	}

	@ParameterizedTest
	@ValueSource(ints = { 5, 60 })
	void aRunThatHangsBeyondItsTimeoutIsNotRepeatedAfterARestartOfTheOnlyInstance(int secondsUntilTheStop) {
		this.application = (instance) -> ((NodeJobs) instance.cluster().jobs()).withTimeout(Duration.ofSeconds(20))
			.declare("job", Duration.ZERO, Timetable.ofRate(Duration.ofDays(1)), (time) -> {
				this.runs.add(time);
				return new CompletableFuture<>();
			});
		this.node = this.database.node("orders", null);
		this.application.accept(this.node);
		this.node.start();
		this.database.hosts.until("the job runs", () -> !this.runs.isEmpty());
		this.database.run(Duration.ofSeconds(secondsUntilTheStop));
		this.node.drain(Duration.ofSeconds(30));
		this.database.stop(this.node);
		start();
		assertThat(this.runs).hasSize(1);
		assertThat(this.node.diagnostics().job("job").orElseThrow().lastRun().outcome())
			.isEqualTo(JobStatus.Outcome.FAILED);
	}

	@Test
	void aRecordFromARestoredBackupIsNamedInsteadOfMadeUp() {
		start();
		Map<String, byte[]> backup = Map.copyOf(this.database.rows);
		runUntil(FIRST_TIME.plus(MINUTE));
		stopUntil(FIRST_TIME.plus(HOUR).plus(MINUTE));
		this.database.rows.putAll(backup);
		start();
		assertThat(this.runs).containsExactly(FIRST_TIME);
		assertThat(warningsOf(this.node)).singleElement()
			.asString()
			.contains("job 'job' for " + FIRST_TIME, "request it");
		this.database.stop(this.node);
		assertThat(warningsOf(start())).isEmpty();
	}

	private GossipNode named(String service, GossipNode seed, Path directory, ValueStorage store) {
		return named(service, 0, seed, directory, store);
	}

	private GossipNode named(String service, int replica, GossipNode seed, Path directory, ValueStorage store) {
		return this.database.hosts.host()
			.install(
					SimulatedHosts.named(service + "-" + replica)
						.set(Settings.SERVICE, service)
						.set(Settings.STATE_DIRECTORY, directory)
						.set(Settings.VALUES_STORE, store)
						.build(),
					(seed != null) ? SimulatedHosts.through(seed) : null,
					new ValueStoreLocations(null, directory, null, "", true));
	}

	private static void copy(Path from, Path to) throws IOException {
		try (Stream<Path> files = Files.list(from)) {
			for (Path file : files.toList()) {
				Files.copy(file, to.resolve(file.getFileName()));
			}
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "FILE", "MEMORY" })
	void theNightDoesNotRunAgainFromTheRestoredDirectoryOfANamedInstance(ValueStorage store, @TempDir Path volume,
			@TempDir Path backup) throws IOException {
		this.database.stop(start(named("orders", null, volume, store)));
		copy(volume, backup);
		start(named("orders", null, volume, store));
		runUntil(FIRST_TIME.plus(MINUTE));
		stopUntil(FIRST_TIME.plus(HOUR.multipliedBy(23)));
		start(named("orders", null, backup, store));
		assertThat(this.runs).containsExactly(FIRST_TIME);
		assertThat(warningsOf(this.node)).singleElement().asString().contains("job 'job' for " + FIRST_TIME);
		runUntil(FIRST_TIME.plus(Duration.ofDays(1)).plus(MINUTE));
		assertThat(this.runs).containsExactly(FIRST_TIME, FIRST_TIME.plus(Duration.ofDays(1)));
	}

	@ParameterizedTest
	@EnumSource(names = { "FILE", "MEMORY" })
	void aSecondNamedInstanceDoesNotWarnOfARunThatHasBeenRequestedSince(ValueStorage store, @TempDir Path one,
			@TempDir Path two) {
		GossipNode first = start(named("orders", 0, null, one, store));
		start(named("orders", 1, first, two, store));
		this.database.stop(first);
		stopUntil(FIRST_TIME.plus(HOUR.multipliedBy(5)));
		first = start(named("orders", 0, null, one, store));
		assertThat(warningsOf(first)).hasSize(1);
		first.cluster().jobs().runNow("job", FIRST_TIME);
		GossipNode second = start(named("orders", 1, first, two, store));
		this.database.stop(first);
		this.database.run(MINUTE);
		assertThat(this.runs).containsExactly(FIRST_TIME);
		assertThat(warningsOf(second)).isEmpty();
	}

	@Test
	void theRestoredDirectoryOfAnotherServiceDoesNotRepeatTheNight(@TempDir Path volume, @TempDir Path backup)
			throws IOException {
		GossipNode gateway = this.database.start(named("gateway", null, volume, ValueStorage.MEMORY));
		start(this.database.node("orders", gateway));
		copy(volume, backup);
		runUntil(FIRST_TIME.plus(MINUTE));
		this.database.stop(gateway);
		stopUntil(FIRST_TIME.plus(HOUR.multipliedBy(2)));
		gateway = this.database.start(named("gateway", null, backup, ValueStorage.MEMORY));
		start(this.database.node("orders", gateway, ValueStoreLocations.NONE, ValueStorage.MEMORY));
		assertThat(this.runs).containsExactly(FIRST_TIME);
	}

	@Test
	void aNamedInstanceMakesUpATimeWithinTheHourFromItsOwnFile(@TempDir Path volume) {
		start(named("orders", null, volume, ValueStorage.MEMORY));
		stopUntil(FIRST_TIME.plus(MINUTE.multipliedBy(50)));
		start(named("orders", null, volume, ValueStorage.MEMORY));
		assertThat(this.runs).containsExactly(FIRST_TIME);
		assertThat(warningsOf(this.node)).isEmpty();
	}

	@Test
	void whatAMemberRemembersIsMadeUpHoweverLateAndWithoutAWarning() {
		GossipNode gateway = this.database
			.start(this.database.node("gateway", null, ValueStoreLocations.NONE, ValueStorage.MEMORY));
		start(this.database.node("orders", gateway));
		stopUntil(FIRST_TIME.plus(HOUR.multipliedBy(2)));
		start(this.database.node("orders", gateway));
		assertThat(this.runs).containsExactly(FIRST_TIME);
		assertThat(warningsOf(this.node)).isEmpty();
	}

	@Test
	void aTimeThatPassesWhileTheInstanceWaitsForItsTableIsMadeUpWithoutAWarning() {
		start();
		stopUntil(FIRST_TIME.minus(MINUTE));
		this.database.goDown();
		start();
		runUntil(FIRST_TIME.plus(HOUR.multipliedBy(2)));
		this.database.failure = null;
		this.database.run(MINUTE);
		assertThat(this.runs).containsExactly(FIRST_TIME);
		assertThat(warningsOf(this.node)).isEmpty();
	}

	@Test
	void aPausedJobHasMissedNothing() {
		start().cluster().jobs().pause("job");
		stopUntil(FIRST_TIME.plus(HOUR.multipliedBy(2)));
		assertThat(warningsOf(start())).isEmpty();
		assertThat(this.node.cluster().jobs().resume("job").skippedTime()).isEqualTo(FIRST_TIME);
		this.database.run(MINUTE);
		assertThat(this.runs).isEmpty();
	}

	@Test
	void anOutageDoesNotHoldARunBack() {
		start();
		this.database.goDown();
		runUntil(FIRST_TIME.plusSeconds(1));
		assertThat(this.runs).containsExactly(FIRST_TIME);
	}

	@Test
	void theRecordOfAJobThatHasBecomeFrequentIsRemoved() {
		this.application = (instance) -> instance.cluster()
			.jobs()
			.scheduleAtFixedRate("job", MINUTE.multipliedBy(5), this.runs::add);
		this.database.stop(start());
		assertThat(savedRuns()).isOne();
		this.application = (instance) -> instance.cluster()
			.jobs()
			.scheduleAtFixedRate("job", MINUTE.multipliedBy(4), this.runs::add);
		start();
		assertThat(savedRuns()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "29, 1", "31, 0" })
	void aRecordIsRemovedOnceItIsThirtyDaysOverdue(int days, int left) {
		start();
		stopUntil(FIRST_TIME.plus(Duration.ofDays(days)));
		this.database.start(this.database.node("orders", null));
		assertThat(savedRuns()).isEqualTo(left);
	}

	@ParameterizedTest
	@CsvSource({ "true, 1", "false, 0" })
	void aStateDirectoryKeepsTheRecordsButTheHomeDoesNot(boolean hasDirectory, int madeUp, @TempDir Path home) {
		ValueStoreLocations sites = new ValueStoreLocations(null, hasDirectory ? home.resolve("state") : null, home, "",
				true);
		GossipNode member = start();
		start(this.database.node("orders", member, sites, ValueStorage.FILE));
		member.cluster().values().put("flag", "on");
		this.database.run(MINUTE);
		this.database.stop(member);
		stopUntil(FIRST_TIME.plus(MINUTE));
		start(this.database.node("orders", null, sites, ValueStorage.FILE));
		assertThat(this.runs).hasSize(madeUp);
		this.database.stop(this.node);
		this.database.rows.clear();
		GossipNode moved = this.database.start(this.database.node("orders", null,
				new ValueStoreLocations(this.database, sites.stateDirectory(), home, "", true), ValueStorage.JDBC));
		assertThat(moved.cluster().values().all()).containsOnlyKeys("flag");
		assertThat(savedRuns()).isEqualTo(madeUp);
	}

	@ParameterizedTest
	@EnumSource(names = { "FILE", "JDBC" })
	void theOlderHomeIsNotTakenOverBesideADamagedFileInTheDirectory(ValueStorage storage, @TempDir Path home)
			throws IOException {
		start(this.database.node("orders", null, new ValueStoreLocations(null, null, home, "", true),
				ValueStorage.FILE));
		this.node.cluster().values().put("charging", "on");
		this.database.stop(this.node);
		Path state = home.resolve("state");
		start(this.database.node("orders", null, new ValueStoreLocations(null, state, home.resolve("other"), "", true),
				ValueStorage.FILE));
		this.node.cluster().values().put("charging", "off");
		this.database.stop(this.node);
		try (Stream<Path> files = Files.list(state)) {
			Files.writeString(files.filter((file) -> file.toString().endsWith(".values")).findAny().orElseThrow(),
					"damaged");
		}
		ValueStoreLocations sites = new ValueStoreLocations(this.database, state, home, "", true);
		this.database.failure = new ValueStore.Refusal("permission denied", new IOException());
		this.database.stop(start(this.database.node("orders", null, sites, storage)));
		this.database.failure = null;
		start(this.database.node("orders", null, sites, storage));
		assertThat(this.node.cluster().values().all()).isEmpty();
	}

	@Test
	void aDirectoryWithNothingButLastRunsDoesNotKeepTheTableFromTakingOverTheHome(@TempDir Path home) {
		start(this.database.node("orders", null, new ValueStoreLocations(null, null, home, "", true),
				ValueStorage.FILE));
		this.node.cluster().values().put("charging", "off");
		this.database.stop(this.node);
		ValueStoreLocations sites = new ValueStoreLocations(this.database, home.resolve("state"), home, "", true);
		this.database.failure = new ValueStore.Refusal("permission denied", new IOException());
		this.database.stop(start(this.database.node("orders", null, sites, ValueStorage.JDBC)));
		this.database.failure = null;
		start(this.database.node("orders", null, sites, ValueStorage.JDBC));
		assertThat(this.node.cluster().values().all()).containsOnlyKeys("charging");
	}

	@Tag("slow")
	@Test
	void theRecordsOfFiveHundredJobsInEachOfThreeServicesLeaveRoomAndTimeForFlagsAndPauses() {
		this.application = (instance) -> IntStream.range(0, 500).forEach((i) -> daily(instance, "job-" + i));
		this.database.run(HOUR.minus(MINUTE.multipliedBy(3)));
		GossipNode first = start();
		assertThat(savedRuns()).isEqualTo(500);
		assertThat(warningsOf(first)).isEmpty();
		List<GossipNode> all = List.of(first, start(this.database.node("mail", first)),
				start(this.database.node("billing", first)));
		assertThat(warningsOf(this.node)).singleElement().asString().contains("room for those of 512 jobs");
		IntStream.range(0, 140).forEach((i) -> first.cluster().values().put("flag-" + i, "v".repeat(400)));
		IntStream.range(0, 10).forEach((i) -> first.cluster().jobs().pause("job-" + i));
		runUntil(FIRST_TIME.plusMillis(100));
		first.cluster().values().put("charging", "off");
		this.database.run(Duration.ofSeconds(1));
		assertThat(all).allSatisfy((each) -> assertThat(each.cluster().values().all()).hasSize(141));
		this.database.run(MINUTE);
		assertThat(this.runs).hasSize(1490);
		assertThat(savedRuns()).isEqualTo(512);
	}

}
