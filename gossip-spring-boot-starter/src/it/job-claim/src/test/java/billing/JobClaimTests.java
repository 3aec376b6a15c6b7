package billing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import io.gossip.ClusterJobs;
import io.gossip.diagnostics.JobStatus.Outcome;
import io.gossip.node.GossipNode;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.Postgres;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/**
 * Tests the recipes "Set a timeout" and "A job that must not run twice", and their limits.
 * The replicas that suffer a fault are processes with plain JDBC, whereas the one in this
 * JVM uses JPA.
 */
@ExtendWith(OutputCaptureExtension.class)
class JobClaimTests {

	private static final List<String> JOBS = List.of("billing", "reminders", "unclaimed", "careless");

	private static final Instant TIME = Instant.parse("2026-03-01T02:00:00Z");

	private static final String LEAP_DAYS = "0 0 0 29 2 *";

	private static final Instant LEAP_DAY = Instant.parse("2024-02-29T00:00:00+01:00");

	private static Path folder;

	private static ChildProcess postgres;

	private static DriverManagerDataSource database;

	private final JdbcClient jdbc = JdbcClient.create(database);

	private final List<AutoCloseable> replicas = new ArrayList<>();

	private ChildProcess owner;

	private ConfigurableApplicationContext successor;

	@BeforeAll
	static void startPostgres() throws IOException {
		Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
		folder = Postgres.initialize();
		int port;
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			port = socket.getLocalPort();
		}
		postgres = Postgres.server(folder, "127.0.0.1", port).start();
		postgres.awaitOutput("ready to accept connections");
		database = new DriverManagerDataSource("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test");
	}

	@AfterAll
	static void stopPostgres() throws IOException {
		postgres.stop();
		FileSystemUtils.deleteRecursively(folder);
	}

	@BeforeEach
	void createTables() {
		new ResourceDatabasePopulator(new ClassPathResource("tables.sql")).execute(database);
	}

	@AfterEach
	void stopReplicas() throws Exception {
		for (AutoCloseable replica : this.replicas) {
			replica.close();
		}
	}

	@Test
	void theExclusionFromTheGuideLeavesThisApplicationWithoutActuator() {
		assertThat(List.of("org.springframework.boot.health.contributor.HealthIndicator",
				"org.springframework.boot.actuate.endpoint.annotation.Endpoint",
				"io.micrometer.core.instrument.MeterRegistry"))
			.noneMatch((name) -> ClassUtils.isPresent(name, null));
	}

	@Test
	void amongReplicasThatNeverJoinedEachTimeTakesEffectOnce(CapturedOutput log) {
		List<ChildProcess> others = List.of(launch(), launch());
		run("--cron=* * * * * *");
		await("three times that the control has run on all replicas").until(() -> runsByTime("unclaimed"),
				(runs) -> runs.stream().filter((count) -> count == 3).count() >= 3);
		for (String job : List.of("billing", "reminders")) {
			await().until(() -> (log + others.get(0).output() + others.get(1).output()).contains("Skipping " + job));
			assertThat(await().until(() -> runsByTime(job), (runs) -> runs.size() >= 3)).containsOnly(1);
		}
	}

	@Test
	void aKilledRunIsRolledBackAndRepeatedButOneWithACommittedClaimIsLost() {
		holdRunsOnTheOwner();
		this.owner.kill();
		assertThatOnlyTheControlRepeatsAnEffect();
	}

	@Test
	void aRunThatAShutdownInterruptsIsRolledBackAndRepeated() {
		holdRunsOnTheOwner();
		this.owner.stop();
		assertThatOnlyTheControlRepeatsAnEffect();
	}

	@Test
	void aFrozenOwnerHoldsUpItsSuccessorWhichThenSkipsTheRun(CapturedOutput log) {
		holdRunsOnTheOwner();
		freezeTheOwner();
		this.owner.resume();
		this.owner.writeLine("release");
		await().untilAsserted(() -> {
			assertThat(log).contains("Skipping billing", "Skipping reminders");
			assertThat(steps("unclaimed")).containsExactly("begin", "begin", "end", "end");
			assertThat(steps("reminders")).containsExactly("begin", "end");
		});
		assertThat(steps("billing")).containsExactly("begin", "end");
	}

	@Test
	void theSuccessorDoesTheWorkOnceTheDatabaseHasEndedAFrozenOwnersSession() {
		holdRunsOnTheOwner();
		freezeTheOwner();
		this.jdbc.sql("SELECT pg_terminate_backend(unnest(pg_blocking_pids(pid))) FROM pg_stat_activity").query().listOfRows();
		assertThatOnlyTheControlRepeatsAnEffect();
		this.owner.resume();
		this.owner.writeLine("release");
		this.owner.awaitOutput(Pattern.compile("billing.* has failed"));
		assertThat(steps("billing")).containsExactly("begin", "end");
	}

	@Test
	void theDatabaseFreesTheClaimOfASilentOwnerAndOtherTransactionsGetNoSuchTimeout() {
		ConfigurableApplicationContext context = run("--cron=-", "--spring.datasource.hikari.maximum-pool-size=2");
		JobRuns runs = context.getBean(JobRuns.class);
		JdbcClient pool = context.getBean(JdbcClient.class);
		Supplier<String> timeout = () -> pool.sql("SHOW idle_in_transaction_session_timeout").query(String.class).single();
		runs.claimAndCommit("reminders", TIME);
		assertThat(timeout.get()).isEqualTo("0");
		List<Object> seen = new ArrayList<>();
		assertThatRuntimeException()
			.isThrownBy(() -> context.getBean(TransactionTemplate.class).executeWithoutResult((silent) -> {
				seen.add(runs.claim("billing", TIME));
				seen.add(timeout.get());
				pool.sql("SET LOCAL idle_in_transaction_session_timeout = '200ms'").update();
				// This waits for the row on another connection, as a successor does.
				seen.add(runs.claimAndCommit("billing", TIME));
			}));
		assertThat(seen).containsExactly(true, "5min", true);
	}

	@Test
	void whereTheDriverIgnoresTheInterruptOnlyTheTransactionsTimeoutRollsBack(CapturedOutput log) throws SQLException {
		try (Connection locks = lockTheSweeps()) {
			awaitOutcome(run("--cron=-", "--spring.profiles.active=sweeps"), "unbounded", Outcome.FAILED);
			await().untilAsserted(() -> assertThat(log).contains("sweep has not committed."));
			locks.createStatement().execute("SELECT pg_advisory_unlock(hashtext('unbounded'))");
			await().untilAsserted(() -> assertThat(log).contains("unbounded has committed."));
			assertThat(effects()).containsExactly("unbounded begin");
		}
	}

	@Test
	void onAVirtualThreadTheInterruptEndsTheDriversRead(CapturedOutput log) throws SQLException {
		try (Connection locks = lockTheSweeps()) {
			run("--cron=-", "--spring.profiles.active=sweeps", "--spring.threads.virtual.enabled=true");
			await().untilAsserted(() -> assertThat(log).contains("unbounded has not committed.", "Closed by interrupt"));
		}
	}

	@Test
	void aRunThatLosesItsConnectionIsRetriedDespiteAPauseAndTakesEffectOnceForItsTime(CapturedOutput log) {
		// A saved pause would reach the other tests.
		ConfigurableApplicationContext context = run("--cron=-", "--retried.cron=" + LEAP_DAYS, "--held=true",
				"--gossip.values.store=memory");
		ClusterJobs jobs = context.getBean(ClusterJobs.class);
		String attempt = "begin of invoices for " + LEAP_DAY.toEpochMilli();
		await().ignoreExceptions().untilAsserted(() -> jobs.runNow("invoices", LEAP_DAY));
		await().untilAsserted(() -> assertThat(log).contains(attempt));
		jobs.pause("invoices");
		this.jdbc.sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE state = 'idle in transaction'")
			.query()
			.listOfRows();
		context.getBean(Work.class).release();
		await().untilAsserted(() -> assertThat(effects()).containsExactly("invoices begin", "invoices end"));
		assertThat(StringUtils.countOccurrencesOf(log.getOut(), attempt)).isEqualTo(2);
	}

	@Test
	void onlyWithoutExcludesARunIsRetriedAfterItsTimeoutAndCommits(CapturedOutput log) {
		ConfigurableApplicationContext context = run("--cron=-", "--retried.cron=" + LEAP_DAYS, "--retried.timeout=3s",
				"--held=true");
		for (String job : List.of("invoices", "stubborn")) {
			await().ignoreExceptions().untilAsserted(() -> context.getBean(ClusterJobs.class).runNow(job));
		}
		await("the control's retry").until(() -> StringUtils.countOccurrencesOf(log.getOut(), "begin of stubborn") == 2);
		await("the end of the guide's job").until(() -> Thread.getAllStackTraces()
			.values()
			.stream()
			.noneMatch((stack) -> Arrays.toString(stack).contains("InvoiceJob")));
		context.getBean(Work.class).release();
		await().untilAsserted(() -> assertThat(effects()).containsExactly("stubborn begin", "stubborn end"));
		assertThat(log.getOut()).containsOnlyOnce("begin of invoices");
	}

	@Test
	void withoutRollbackForAnInterruptCommitsHalfARun() {
		Jobs jobs = run("--cron=-", "--held=true").getBean(Jobs.class);
		interrupt(() -> jobs.bill(TIME));
		interrupt(() -> jobs.withoutRollbackFor(TIME));
		assertThat(effects()).containsExactly("careless begin");
	}

	@Test
	void aMissingRowOrTransactionIsAnError() {
		JobRuns runs = run("--cron=-").getBean(JobRuns.class);
		assertThatIllegalStateException().isThrownBy(() -> runs.claimAndCommit("unknown", TIME))
			.withMessageContainingAll("job_runs", "unknown");
		assertThatExceptionOfType(IllegalTransactionStateException.class).isThrownBy(() -> runs.claim("billing", TIME));
	}

	@Test
	void aCommittedClaimNeedsNoAutoCommitAndSurvivesTheRollbackOfItsCaller() {
		ConfigurableApplicationContext context = run("--cron=-", "--spring.datasource.hikari.auto-commit=false");
		JobRuns runs = context.getBean(JobRuns.class);
		context.getBean(TransactionTemplate.class).executeWithoutResult((transaction) -> {
			assertThat(runs.claim("billing", TIME)).isTrue();
			assertThat(runs.claimAndCommit("reminders", TIME)).isTrue();
			transaction.setRollbackOnly();
		});
		assertThat(runs.claimAndCommit("billing", TIME)).isTrue();
		assertThat(runs.claimAndCommit("reminders", TIME)).isFalse();
	}

	@Test
	void aClaimFromAClockThatWasAheadBlocksTheJobAndTheLogNamesIt(CapturedOutput log) {
		JobRuns runs = run("--cron=-").getBean(JobRuns.class);
		runs.claimAndCommit("billing", Instant.parse("2099-01-01T02:00:00Z"));
		assertThat(runs.claimAndCommit("billing", TIME)).isFalse();
		assertThat(log).containsPattern("Skipping billing for " + TIME + ".* 2099-01-01");
	}

	@Test
	void replicasThatNeverJoinedBothClaimAJobWithAFixedRate() {
		List<Boolean> claims = new CopyOnWriteArrayList<>();
		for (int count = 1; count <= 2; count++) {
			ConfigurableApplicationContext context = run("--cron=-");
			context.getBean(ClusterJobs.class)
				.scheduleAtFixedRate("billing", Duration.ofDays(1),
						(time) -> claims.add(context.getBean(JobRuns.class).claimAndCommit("billing", time)));
			await().until(claims::size, Integer.valueOf(count)::equals);
		}
		assertThat(claims).containsOnly(true);
	}

	@Test
	void aRequestedRunRepeatsTheWorkAndDisplacesADueOne() {
		ConfigurableApplicationContext context = run("--cron=-");
		ClusterJobs jobs = context.getBean(ClusterJobs.class);
		NavigableSet<Instant> times = new ConcurrentSkipListSet<>();
		List<String> runs = new CopyOnWriteArrayList<>();
		jobs.schedule("billing", (after) -> {
			if (times.isEmpty()) {
				times.add(after.plusMillis(1));
			}
			return times.higher(after);
		}, (time) -> {
			boolean isClaimed = context.getBean(JobRuns.class).claimAndCommit("billing", time);
			if (runs.isEmpty()) {
				// A second time comes due, and a request arrives, during the first run.
				times.add(time.plusMillis(1));
				await().until(() -> Instant.now().isAfter(time.plusMillis(2)));
				jobs.runNow("billing");
			}
			runs.add((times.contains(time) ? "due " : "requested ") + (isClaimed ? "works" : "skips"));
		});
		await().until(() -> runs.size() == 3);
		assertThat(runs).containsExactly("due works", "requested works", "due skips");
	}

	private ChildProcess launch(String... arguments) {
		ChildProcess process = ChildProcess
			.java(BillingApplication.class.getName(), "--cron=* * * * * *", "--spring.datasource.url=" + database.getUrl(),
					"--spring.autoconfigure.exclude=org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
					"--spring.data.jpa.repositories.enabled=false")
			.arguments(arguments)
			.start();
		this.replicas.add(process);
		return process;
	}

	private ConfigurableApplicationContext run(String... arguments) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(BillingApplication.class)
			.properties("spring.datasource.url=" + database.getUrl(), "gossip.failure-detection.tolerated-pause=1m")
			.run(arguments);
		this.replicas.add(context);
		return context;
	}

	/**
	 * Leaves the owner in the middle of a run of each job. The successor has no time of its
	 * own for years, so it repeats exactly these runs.
	 */
	private void holdRunsOnTheOwner() {
		this.owner = launch("--held=true");
		String seed = this.owner.awaitOutput(Pattern.compile("Seed: (.*);")).group(1);
		JOBS.forEach(this::heldTime);
		this.successor = run("--cron=" + LEAP_DAYS, "--gossip.seeds=" + seed);
		JOBS.forEach((job) -> awaitOutcome(this.successor, job, Outcome.RUNNING));
	}

	private void freezeTheOwner() {
		this.owner.freeze();
		awaitOutcome(this.successor, "unclaimed", Outcome.SUCCEEDED);
		awaitOutcome(this.successor, "reminders", Outcome.SUCCEEDED);
		await("both transactional jobs wait for their rows").until(
				() -> this.jdbc.sql("SELECT count(*) FROM pg_locks WHERE NOT granted").query(Integer.class).single() == 2);
		assertThat(steps("billing")).isEmpty();
	}

	private void assertThatOnlyTheControlRepeatsAnEffect() {
		JOBS.forEach((job) -> awaitOutcome(this.successor, job, Outcome.SUCCEEDED));
		assertThat(steps("billing")).containsExactly("begin", "end");
		assertThat(steps("reminders")).containsExactly("begin");
		assertThat(steps("unclaimed")).containsExactly("begin", "begin", "end");
	}

	private static void interrupt(ThrowingCallable job) {
		FutureTask<Throwable> failure = new FutureTask<>(() -> catchThrowable(job));
		Thread thread = new Thread(failure);
		thread.start();
		await().until(() -> Arrays.toString(thread.getStackTrace()).contains("CountDownLatch.await"));
		thread.interrupt();
		assertThat(failure).succeedsWithin(Duration.ofMinutes(2)).isInstanceOf(InterruptedException.class);
	}

	/** Makes both jobs of {@link Sweeps} wait until the connection is closed. */
	private static Connection lockTheSweeps() throws SQLException {
		Connection connection = database.getConnection();
		connection.createStatement()
			.execute("SELECT pg_advisory_lock(hashtext('sweep')), pg_advisory_lock(hashtext('unbounded'))");
		return connection;
	}

	private static void awaitOutcome(ConfigurableApplicationContext replica, String name, Outcome outcome) {
		await(name + " " + outcome).until(() -> replica.getBean(GossipNode.class)
			.diagnostics()
			.jobs()
			.stream()
			.anyMatch((job) -> job.name().equals(name) && job.lastRun() != null && job.lastRun().outcome() == outcome));
	}

	private long heldTime(String job) {
		return Long.parseLong(this.owner.awaitOutput(Pattern.compile("begin of " + job + " for (\\d+)\\.")).group(1));
	}

	/** Returns the committed steps of the run that the owner has held. */
	private List<String> steps(String job) {
		return this.jdbc.sql("SELECT step FROM effects WHERE job = ? AND time = ? ORDER BY step")
			.params(job, heldTime(job))
			.query(String.class)
			.list();
	}

	private List<String> effects() {
		return this.jdbc.sql("SELECT job || ' ' || step FROM effects ORDER BY job, step").query(String.class).list();
	}

	private List<Integer> runsByTime(String job) {
		return this.jdbc.sql("SELECT count(*) FROM effects WHERE job = ? AND step = 'begin' GROUP BY time")
			.param(job)
			.query(Integer.class)
			.list();
	}

}
