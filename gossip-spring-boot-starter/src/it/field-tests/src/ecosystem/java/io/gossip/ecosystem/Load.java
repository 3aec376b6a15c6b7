package io.gossip.ecosystem;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import static org.awaitility.Awaitility.await;

/**
 * Sends requests to a caller at a fixed rate, and records which callee has answered each.
 */
final class Load implements AutoCloseable {

	static final String FAILED = "failed";

	private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

	private final List<CompletableFuture<String>> sent = Collections.synchronizedList(new ArrayList<>());

	private final List<String> answers = Collections.synchronizedList(new ArrayList<>());

	private final Queue<Long> latencies = new ConcurrentLinkedQueue<>();

	private final Duration timeout;

	private volatile URI target;

	/** Begins to send 100 requests a second. */
	Load(Fleet.Instance caller) {
		this(caller, 100);
	}

	Load(Fleet.Instance caller, int perSecond) {
		this(caller, perSecond, Fleet.MAX_WAIT);
	}

	/** Begins to send requests, and closes the connection of each after a timeout. */
	Load(Fleet.Instance caller, int perSecond, Duration timeout) {
		this.timeout = timeout;
		sendTo(caller);
		this.clock.scheduleAtFixedRate(this::send, 0, 1000 / perSecond, TimeUnit.MILLISECONDS);
	}

	/** Waits until a caller reaches a callee, and then sends it all further requests. */
	void sendTo(Fleet.Instance caller) {
		await().atMost(Fleet.MAX_WAIT).ignoreExceptions().until(() -> !caller.get("/who").equals(FAILED));
		this.target = caller.uri("/who");
	}

	private void send() {
		long startNanos = System.nanoTime();
		this.sent.add(this.client
			.sendAsync(HttpRequest.newBuilder(this.target).timeout(this.timeout).build(),
					HttpResponse.BodyHandlers.ofString())
			.whenComplete((response, failure) -> this.latencies.add(System.nanoTime() - startNanos))
			.handle((response, failure) -> (failure == null && response.statusCode() == 200) ? response.body() : FAILED)
			.whenComplete((answer, failure) -> this.answers.add(answer)));
	}

	/** Returns a percentile of the latencies of all requests that have ended. */
	long percentileMillis(double percent) {
		List<Long> sorted = this.latencies.stream().sorted().toList();
		return TimeUnit.NANOSECONDS.toMillis(sorted.get((int) (sorted.size() * percent / 100)));
	}

	/** Returns the number of requests that have ended. */
	int count() {
		return this.answers.size();
	}

	/** Returns the answers to all requests except the given number of first ones. */
	List<String> since(int count) {
		List<String> all = List.copyOf(this.answers);
		return all.subList(count, all.size());
	}

	/**
	 * Waits for the requests that are sent next, and counts them by their answer. Those
	 * that end next would include the backlog of a callee that was slow.
	 */
	Map<String, Long> next(int requests) {
		int start = this.sent.size();
		await().atMost(Fleet.MAX_WAIT).until(() -> this.sent.size() >= start + requests);
		List<CompletableFuture<String>> next = List.copyOf(this.sent).subList(start, start + requests);
		await().atMost(Fleet.MAX_WAIT).until(() -> next.stream().allMatch(CompletableFuture::isDone));
		return next.stream()
			.collect(Collectors.groupingBy(CompletableFuture::join, TreeMap::new, Collectors.counting()));
	}

	/** Waits until exactly these callees answer. */
	void awaitCallees(List<Fleet.Instance> callees) {
		Set<String> names = callees.stream().map(Fleet.Instance::name).collect(Collectors.toSet());
		await().atMost(Fleet.MAX_WAIT).until(() -> next(50).keySet(), names::equals);
	}

	@Override
	public void close() {
		this.clock.shutdownNow();
	}

}
