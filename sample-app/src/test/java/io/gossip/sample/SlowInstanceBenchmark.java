package io.gossip.sample;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossip.testing.InstanceProcesses;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Measures calls to a service of which one instance is slow or fails: 200 calls a second
 * to four servers, with {@code gossip.discovery.balancing: latency} and with round robin.
 * Needs two idle cores.
 */
@Tag("benchmark")
class SlowInstanceBenchmark {

	private static final int SERVERS = 4;

	private final List<Server> servers = new ArrayList<>();

	SlowInstanceBenchmark() throws IOException {
		for (int i = 0; i < SERVERS; i++) {
			this.servers.add(new Server());
		}
	}

	@AfterEach
	void stop() {
		this.servers.forEach(Server::close);
	}

	@Test
	void oneInstanceIsSlowThenFailsThenRecovers() {
		Server faulty = this.servers.get(0);
		try (ConfigurableApplicationContext inTurn = caller("round-robin");
				ConfigurableApplicationContext byLatency = caller("latency")) {
			measure("warm up, round robin", inTurn, 15);
			measure("warm up, by latency", byLatency, 15);
			measure("all healthy, round robin", inTurn, 10);
			measure("all healthy, by latency", byLatency, 10);
			faulty.delayMillis = 200;
			measure("one slow, round robin", inTurn, 10);
			measure("one slow, by latency", byLatency, 10);
			faulty.delayMillis = 1;
			faulty.status = 503;
			measure("one fails at once, by latency", byLatency, 10);
			faulty.delayMillis = 20;
			faulty.status = 200;
			measure("healed, the first 15 s", byLatency, 15);
			measure("healed, afterwards", byLatency, 5);
		}
	}

	private ConfigurableApplicationContext caller(String balancing) {
		List<String> settings = new ArrayList<>(
				List.of("--spring.application.name=caller", "--gossip.discovery.balancing=" + balancing));
		for (int i = 0; i < SERVERS; i++) {
			settings.add("--spring.cloud.discovery.client.simple.instances.quotes[" + i + "].uri=http://127.0.0.1:"
					+ this.servers.get(i).port());
		}
		return new SpringApplicationBuilder(SampleApplication.class)
			.run(InstanceProcesses.arguments(balancing, balancing, settings.toArray(String[]::new)));
	}

	private void measure(String step, ConfigurableApplicationContext caller, int seconds) {
		try (SteadyCalls steady = SteadyCalls.atFixedRate(caller)) {
			long beginNanos = System.nanoTime();
			long endNanos = beginNanos + TimeUnit.SECONDS.toNanos(seconds);
			Awaitility.await(step)
				.atMost(Duration.ofSeconds(seconds + 60L))
				.until(() -> !steady.since(endNanos).isEmpty());
			List<SteadyCalls.Call> calls = steady.since(beginNanos);
			System.out.printf(Locale.ROOT,
					"%-32s%5d calls, p50 %4.0f ms, p90 %4.0f ms, p99 %4.0f ms, %2.0f %% to the faulty one%n", step,
					calls.size(), percentile(calls, 0.5), percentile(calls, 0.9), percentile(calls, 0.99),
					100 * share(calls));
		}
	}

	private static double percentile(List<SteadyCalls.Call> calls, double share) {
		double[] millis = calls.stream()
			.mapToDouble((call) -> (call.endNanos() - call.startNanos()) / 1e6)
			.sorted()
			.toArray();
		return millis[(int) (share * millis.length)];
	}

	/** Returns the share of the calls that the first server got. */
	private double share(List<SteadyCalls.Call> calls) {
		int port = this.servers.get(0).port();
		return calls.stream().filter((call) -> call.port() == port).count() / (double) calls.size();
	}

	/** A server that answers each request after the same time. */
	private static final class Server implements AutoCloseable {

		private static final byte[] QUOTE = "{\"text\":\"\",\"by\":\"\"}".getBytes(StandardCharsets.UTF_8);

		private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(2);

		private final HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
				0);

		private volatile int delayMillis = 20;

		private volatile int status = 200;

		Server() throws IOException {
			this.http.createContext("/",
					(exchange) -> this.clock.schedule(() -> answer(exchange), this.delayMillis, TimeUnit.MILLISECONDS));
			this.http.start();
		}

		private void answer(HttpExchange exchange) {
			try (exchange) {
				exchange.getResponseHeaders().add("Content-Type", "application/json");
				exchange.sendResponseHeaders(this.status, QUOTE.length);
				exchange.getResponseBody().write(QUOTE);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		int port() {
			return this.http.getAddress().getPort();
		}

		@Override
		public void close() {
			this.http.stop(0);
			this.clock.shutdownNow();
		}

	}

}
