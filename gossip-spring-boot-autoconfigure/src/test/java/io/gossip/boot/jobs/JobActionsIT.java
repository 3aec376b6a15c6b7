package io.gossip.boot.jobs;

import java.net.InetAddress;
import java.net.Socket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import com.jayway.jsonpath.JsonPath;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.testing.ChildProcess;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static io.gossip.boot.jobs.Sweeper.get;
import static io.gossip.boot.jobs.Sweeper.post;
import static org.assertj.core.api.Assertions.assertThat;

/** An operator controls jobs through the endpoint. */
@ExtendWith(OutputCaptureExtension.class)
class JobActionsIT {

	private static final Pattern READY = Pattern.compile("Ready at port (\\d+) and (\\S+)\\R");

	private static final String PAUSE = "{'action': 'pause', 'job': 'sweep'}";

	private static final String RESUME = "{'action': 'resume', 'job': 'sweep'}";

	private final List<AutoCloseable> instances = new ArrayList<>();

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable instance : this.instances) {
			instance.close();
		}
	}

	private static void awaitOwners(Object port) {
		TestNode.await("the owners", () -> JsonPath.<List<?>>read(get(port, "gossip"), "jobs[?(@.owner)]").size() == 4);
	}

	private ConfigurableApplicationContext start() {
		ConfigurableApplicationContext context = TestNode.web(Sweeper.class, Sweeper.WRITABLE);
		this.instances.add(context);
		awaitOwners(portOf(context));
		return context;
	}

	private static String portOf(ConfigurableApplicationContext context) {
		return context.getEnvironment().getProperty("local.server.port");
	}

	@Test
	void aGivenTimeReachesTheJobAndOnlyTheLogHasTheMessageOfItsException(CapturedOutput output) throws Exception {
		String port = portOf(start());
		assertThat(post(port, "{'action': 'run', 'job': 'digest', 'time': '2024-02-29 04:00+01:00'}"))
			.startsWith("200 {\"mustWait\":false");
		TestNode.await("the failure", () -> get(port, "gossip").contains("\"failure\":\"java.io.IOException\""));
		assertThat(get(port, "gossip") + get(port, "health"))
			.contains("\"scheduledTime\":\"2024-02-29T03:00:00Z\"", "cron '0 0 3 29 2 *' in UTC, timeout 200ms")
			.doesNotContain("hunter2");
		TestNode.await("the log", () -> output.getAll().contains("hunter2 is not valid for 2024-02-29T03:00:00Z"));
		for (String time : List.of("2024-02-29T14:51:17Z", "2024-02-29T03:00:00", "1709175600", "",
				"2999-01-01T00:00:00Z")) {
			assertThat(post(port, "{'action': 'run', 'job': 'digest', 'time': '" + time + "'}")).startsWith("400")
				.contains(time);
		}
		assertThat(post(port, PAUSE.replace("}", ", 'time': '2024-02-29T03:00:00Z'}"))).startsWith("400");
	}

	@Test
	void aTimeoutInterruptsARunAndLogsWhereItWas(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext context = start();
		List<Instant> times = List.of(Instant.parse("2020-02-29T03:00:00Z"), Instant.parse("2024-02-29T03:00:00Z"));
		for (Instant time : times) {
			TestNode.cluster(context).jobs().runNow("sleep", time);
		}
		TestNode.await("both runs have ended",
				() -> TestNode.node(context)
					.diagnostics()
					.job("sleep")
					.filter((job) -> job.runningFor() == null && job.lastRun() != null
							&& job.lastRun().scheduledTime().equals(times.get(1)))
					.isPresent());
		assertThat(context.getBean(MeterRegistry.class)
			.get("gossip.jobs.failures")
			.tag("name", "sleep")
			.functionCounter()
			.count()).isEqualTo(2);
		assertThat(output).contains("has exceeded its timeout of 200ms", "io.gossip.boot.jobs.Sweeper.sleep(");
	}

	@Test
	void aPauseIsAuditedRefusesRequestsAndSaysThatMemoryDoesNotLast(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext context = start();
		String port = portOf(context);
		assertThat(post(port, PAUSE)).isEqualTo("200 {\"confirmed\":true,\"paused\":true}");
		assertThat(post(port, "{'action': 'run', 'job': 'sweep'}")).startsWith("409").contains("is paused since");
		assertThat(post(port, RESUME)).startsWith("200 {\"confirmed\":true,\"paused\":false");
		assertThat(post(port, PAUSE.replace("sweep", "swep"))).startsWith("400").contains("no job named 'swep'");
		assertThat(context.getBean(Sweeper.class).audited).extracting(AuditEvent::getType)
			.containsExactly("GOSSIP_JOB_PAUSE", "GOSSIP_JOB_RESUME");
		assertThat(output).contains("The user 'anonymous' has asked to pause the job 'sweep'",
				"The job 'sweep' is resumed");
	}

	private ChildProcess process(String... arguments) {
		ChildProcess process = ChildProcess
			.java(Sweeper.class.getName(), "--server.port=0", "--server.address=127.0.0.1", "--gossip.transport.port=0",
					"--gossip.ownership.settling-time=1s")
			.arguments(Sweeper.WRITABLE)
			.arguments(arguments)
			.start();
		this.instances.add(process::kill);
		return process;
	}

	private static String portOf(ChildProcess process) {
		String port = process.awaitOutput(READY).group(1);
		awaitOwners(port);
		return port;
	}

	@Tag("system")
	@Test
	void aPauseSurvivesTheKillOfAllProcesses() throws Exception {
		ChildProcess first = process();
		ChildProcess second = process("--gossip.seeds=" + first.awaitOutput(READY).group(2));
		assertThat(post(portOf(second), PAUSE)).startsWith("200");
		closeAll();

		ChildProcess next = process();
		String port = portOf(next);
		assertThat(post(port, "{'action': 'run', 'job': 'digest'}")).startsWith("200");
		next.awaitOutput("hunter2");
		assertThat(next.output()).contains("The job 'sweep' is paused since").doesNotContain("Sweeping");
		assertThat(post(port, RESUME)).startsWith("200").contains("skippedTime");
		next.awaitOutput("Sweeping");
	}

	@Tag("system")
	@Test
	void aRunInASocketOutlastsItsTimeoutAndTheNextOneWaits() throws Exception {
		ChildProcess process = process();
		String port = portOf(process);
		String run = "{'action': 'run', 'job': 'read'}";
		post(port, run);
		int blocked = Integer.parseInt(process.awaitOutput(Pattern.compile("Reading at port (\\d+)\\.")).group(1));
		process.awaitOutput("goes on after its timeout of 200ms");
		assertThat(get(port, "health")).contains("goes on after its timeout");
		assertThat(post(port, run)).startsWith("200 {\"mustWait\":true");
		assertThat(process.output()).containsOnlyOnce("Reading at port").contains("ServerSocket.accept");
		new Socket(InetAddress.getLoopbackAddress(), blocked).close();
		process.awaitOutput(Pattern.compile("(?s)Reading at port.*Reading at port"));
	}

}
