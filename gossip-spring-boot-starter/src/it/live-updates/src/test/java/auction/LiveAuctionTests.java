package auction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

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

/** Runs the recipe "Server-sent events across instances" in three processes. */
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LiveAuctionTests {

	/** A few hundred such bids fill the buffers of a connection. */
	private static final String LONG_NAME = "x".repeat(20_000);

	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	/** The instances to which a load balancer would send requests. */
	private final List<Instance> serving = new CopyOnWriteArrayList<>();

	private final List<AutoCloseable> opened = new ArrayList<>();

	private final List<List<Long>> browsers = new ArrayList<>();

	private Database postgres;

	private DriverManagerDataSource database;

	@BeforeEach
	void startPostgres() throws IOException {
		this.postgres = Database.start();
		this.database = new DriverManagerDataSource(this.postgres.url());
		new ResourceDatabasePopulator(new ClassPathResource("tables.sql")).execute(this.database);
	}

	@AfterEach
	void stop() throws Exception {
		this.threads.shutdownNow();
		this.http.shutdownNow();
		for (AutoCloseable each : this.opened) {
			each.close();
		}
		this.postgres.stop();
	}

	@Test
	void everyReadingBrowserGetsAllBidsInOrderThroughAKillAndARollingDeployment() throws Exception {
		// A request that waited for the browser which never reads would never return here.
		Instance killed = launch("--server.tomcat.connection-timeout=1h");
		List<Instance> old = List.of(launch(), launch());
		IntStream.range(0, 3).forEach(this::openBrowser);
		Socket stalled = openAndNeverRead(killed);
		bid(this.serving, 450, LONG_NAME).get();
		awaitCompleteBrowsers();
		assertThat(new String(stalled.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).as("it was dropped")
			.contains("id:1\n")
			.doesNotContain("id:1350\n");

		// This is what a crash between a commit and its message leaves behind.
		bidWithoutMessage();
		this.serving.remove(killed);
		killed.process.kill();
		awaitCompleteBrowsers();

		launch();
		for (Instance instance : old) {
			Instance successor = launch();
			openAndNeverRead(instance);
			Future<?> bidding = bid(this.serving.stream().filter((each) -> each != instance).toList(), 200, "short");
			this.serving.remove(instance);
			instance.process.stop();
			bidding.get();
			assertThat(instance.process.output()).contains("Graceful shutdown complete").doesNotContain("ERROR");
			assertThat(successor.process.output()).doesNotContain("ERROR");
		}
		awaitCompleteBrowsers();
	}

	@Test
	void aBidThatWasNotAnnouncedArrivesAllTheSame() throws Exception {
		launch("--catch-up=1s");
		openBrowser(0);
		bid(this.serving, 1, "first").get();
		awaitCompleteBrowsers();
		bidWithoutMessage();
		awaitCompleteBrowsers();
	}

	@Test
	void anInstanceStartsDuringAnOutageAndItsBrowserMissesNoBid() throws Exception {
		bidWithoutMessage();
		this.postgres.takeDown();
		Instance instance = launch();
		assertThat(this.http.send(instance.request().build(), BodyHandlers.ofString()).statusCode())
			.as("a status after which a browser reconnects")
			.isEqualTo(200);
		this.postgres.bringUp();
		openBrowser(0);
		awaitCompleteBrowsers();

		// The instance has not read the counter yet, and would fail if it read the first bid again.
		JdbcClient jdbc = JdbcClient.create(this.database);
		jdbc.sql("ALTER TABLE bids ALTER cents DROP NOT NULL; UPDATE bids SET cents = NULL").update();
		bidWithoutMessage();
		bid(this.serving, 3, "later").get();
		awaitCompleteBrowsers();
	}

	private void bidWithoutMessage() {
		JdbcClient.create(this.database)
			.sql("WITH next AS (UPDATE bid_counter SET last_number = last_number + 1 RETURNING last_number)"
					+ " INSERT INTO bids SELECT last_number, 'last', 1 FROM next")
			.update();
	}

	private Instance launch(String... arguments) {
		ChildProcess process = ChildProcess
			.java(AuctionApplication.class.getName(), "--spring.datasource.url=" + this.database.getUrl())
			.arguments(this.serving.stream().limit(1).map((seed) -> "--gossip.seeds=" + seed.address).toList())
			.arguments(arguments)
			.start();
		this.opened.add(process);
		MatchResult started = process.awaitOutput(Pattern.compile("Serving (\\d+) as (\\S+);"));
		this.serving.add(new Instance(process, Integer.parseInt(started.group(1)), started.group(2)));
		return this.serving.getLast();
	}

	/** Places a number of bids on each of some instances, all at the same time. */
	private Future<?> bid(List<Instance> instances, int count, String bidder) {
		List<Future<Object>> bidders = instances.stream().map((instance) -> this.threads.submit(() -> {
			for (int i = 0; i < count; i++) {
				HttpRequest request = instance.request().POST(BodyPublishers.ofString(bidder)).build();
				assertThat(this.http.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
			}
			return null;
		})).toList();
		return this.threads.submit(() -> {
			for (Future<Object> each : bidders) {
				each.get();
			}
			return null;
		});
	}

	/** Behaves like an {@code EventSource}, which takes an event when it is complete. */
	private void openBrowser(int index) {
		List<Long> seen = new CopyOnWriteArrayList<>();
		this.browsers.add(seen);
		this.threads.submit(() -> {
			while (true) {
				List<Instance> instances = List.copyOf(this.serving);
				HttpRequest.Builder request = instances.get(index % instances.size()).request();
				if (!seen.isEmpty()) {
					request.header("Last-Event-ID", seen.getLast().toString());
				}
				List<Long> pending = new ArrayList<>();
				try {
					this.http.send(request.build(), BodyHandlers.ofLines()).body().forEach((line) -> {
						if (line.startsWith("data:")) {
							pending.add(Long.valueOf(line.substring(line.indexOf("number") + 8, line.indexOf(','))));
						}
						else if (line.isEmpty()) {
							seen.addAll(pending);
							pending.clear();
						}
					});
				}
				catch (IOException | UncheckedIOException ex) {
					// Its instance is gone.
				}
			}
		});
	}

	private Socket openAndNeverRead(Instance instance) throws IOException {
		Socket socket = new Socket();
		this.opened.add(socket);
		socket.setReceiveBufferSize(64 * 1024);
		socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), instance.port));
		socket.getOutputStream().write("GET /bids HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
		assertThat(socket.getInputStream().readNBytes(12)).asString().endsWith("200");
		return socket;
	}

	private void awaitCompleteBrowsers() {
		long last = JdbcClient.create(this.database).sql("SELECT count(*) FROM bids").query(Long.class).single();
		await().atMost(Duration.ofMinutes(2))
			.until(() -> this.browsers.stream().allMatch((seen) -> seen.contains(last)));
		assertThat(this.browsers).containsOnly(LongStream.rangeClosed(1, last).boxed().toList());
	}

	private record Instance(ChildProcess process, int port, String address) {

		HttpRequest.Builder request() {
			return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + "/bids"));
		}

	}

}
