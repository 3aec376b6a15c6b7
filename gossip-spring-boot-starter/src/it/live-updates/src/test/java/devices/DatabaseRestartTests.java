package devices;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import support.Database;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Runs the recipe "Shards with state" in two processes, and restarts their PostgreSQL. */
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatabaseRestartTests {

	/** One device in each shard. */
	private static final List<String> DEVICES = IntStream.range(0, 256)
		.mapToObj((shard) -> deviceIn("shard-" + shard, "meter-"))
		.toList();

	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final List<ChildProcess> processes = new ArrayList<>();

	private final Map<String, Long> acknowledged = new HashMap<>();

	private Database postgres;

	private JdbcClient jdbc;

	@BeforeEach
	void startPostgres() throws IOException {
		this.postgres = Database.start();
		DriverManagerDataSource database = new DriverManagerDataSource(this.postgres.url());
		new ResourceDatabasePopulator(new ClassPathResource("shards.sql")).execute(database);
		this.jdbc = JdbcClient.create(database);
		this.jdbc.sql("CREATE TABLE readings (device TEXT)").update();
		this.jdbc.sql("ALTER TABLE shards ADD CHECK (state NOT LIKE '%invalid-%')").update();
	}

	@AfterEach
	void stop() throws IOException {
		this.http.shutdownNow();
		this.processes.forEach(ChildProcess::close);
		this.postgres.stop();
	}

	@Test
	void handoversDuringAnOutageLoseNoAcknowledgedCountAndRepeatNoWork() {
		Instance old = launch();
		DEVICES.forEach((device) -> countOnceItIsOpen(old, device));

		// A start moves some shards, while the others go on counting.
		this.postgres.takeDown();
		Instance successor = launch("--gossip.seeds=" + old.address);
		old.process.awaitOutput(" take over ");
		List<String> staying = DEVICES.stream().filter((device) -> count(old, "/internal/count", device)).toList();
		assertThat(staying).hasSizeBetween(64, 192).allMatch((device) -> count(successor, "/count", device));

		String writing = deviceIn(Shards.keyOf(staying.getLast()), "writing-");
		assertThat(post(successor, "/count", writing)).returns(503, HttpResponse::statusCode)
			.returns("The database is down", HttpResponse::body);

		List<String> refused = staying.subList(0, 5);
		assertThat(refused).allMatch((device) -> count(old, "/count", deviceIn(Shards.keyOf(device), "invalid-")));

		// A stop moves the rest.
		old.process.signal("TERM");
		old.process.awaitOutput("The shutdown waits up to");
		this.postgres.bringUp();
		old.process.awaitExit();

		DEVICES.stream()
			.filter((device) -> !refused.contains(device))
			.forEach((device) -> countOnceItIsOpen(successor, device));
		assertThat(old.process.output()).containsOnlyOnce("Writing for " + writing + ";")
			.contains("violates check constraint")
			.doesNotContain("has given up waiting");
		assertThat(successor.process.output()).doesNotContain("Writing for");
		assertThat(count(successor, "/count", writing)).isTrue();
		assertThat(this.jdbc.sql("SELECT device FROM readings").query(String.class).list()).containsExactly(writing);
	}

	private static String deviceIn(String shard, String prefix) {
		return Stream.iterate(0, (i) -> i + 1)
			.map((i) -> prefix + Integer.toString(i, 36))
			.filter((device) -> Shards.keyOf(device).equals(shard))
			.findFirst()
			.orElseThrow();
	}

	private void countOnceItIsOpen(Instance instance, String device) {
		if (!count(instance, "/count", device)) {
			await().atMost(Duration.ofMinutes(2)).until(() -> count(instance, "/count", device));
		}
	}

	/** Returns whether the request was served, in which case it must add exactly one. */
	private boolean count(Instance instance, String path, String device) {
		HttpResponse<String> answer = post(instance, path, device);
		assertThat(answer.statusCode()).isIn(200, 421, 503);
		if (answer.statusCode() == 200) {
			assertThat(answer.body()).as(device).isEqualTo(this.acknowledged.merge(device, 1L, Long::sum).toString());
		}
		return answer.statusCode() == 200;
	}

	private HttpResponse<String> post(Instance instance, String path, String device) {
		URI uri = URI.create("http://127.0.0.1:" + instance.port + path + "?device=" + device);
		HttpRequest request = HttpRequest.newBuilder(uri).POST(BodyPublishers.noBody()).build();
		return this.http.sendAsync(request, BodyHandlers.ofString()).join();
	}

	private Instance launch(String... arguments) {
		ChildProcess process = ChildProcess
			.java(DevicesApplication.class.getName(), "--spring.profiles.active=shards",
					"--spring.datasource.url=" + this.postgres.url(), "--gossip.ownership.settling-time=100ms",
					"--gossip.advanced.healing.interval=1s")
			.arguments(arguments)
			.start();
		this.processes.add(process);
		MatchResult started = process.awaitOutput(Pattern.compile("Serving (\\d+) as (\\S+);"));
		return new Instance(process, Integer.parseInt(started.group(1)), started.group(2));
	}

	private record Instance(ChildProcess process, int port, String address) {
	}

}
