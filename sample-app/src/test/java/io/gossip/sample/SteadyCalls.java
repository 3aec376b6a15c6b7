package io.gossip.sample;

import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.springframework.context.ApplicationContext;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** Calls the quote service continuously with the load balancer of an application. */
final class SteadyCalls implements AutoCloseable {

	private static final long INTERVAL_MILLIS = 5;

	/** The maximum number of calls at the same time. */
	private static final int THREADS = 64;

	private final List<Call> calls = new CopyOnWriteArrayList<>();

	private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

	private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

	/** By thread: the port of the last instance that the load balancer chose. */
	private final ThreadLocal<Integer> port = ThreadLocal.withInitial(() -> 0);

	private final RestClient client;

	/**
	 * A call that has ended.
	 *
	 * @param port the port of the last instance that was called, 0 if there was none
	 * @param startNanos when it started, by {@link System#nanoTime()}
	 * @param endNanos when it ended
	 * @param isAnswered whether the answer was a quote
	 */
	record Call(int port, long startNanos, long endNanos, boolean isAnswered) {
	}

	private SteadyCalls(ApplicationContext caller) {
		ClientHttpRequestFactory factory = new JdkClientHttpRequestFactory();
		this.client = caller.getBean(RestClient.Builder.class).clone().requestFactory((uri, method) -> {
			this.port.set(uri.getPort());
			return factory.createRequest(uri, method);
		}).build();
	}

	/** Begins 200 calls a second, however long the answers take. */
	static SteadyCalls atFixedRate(ApplicationContext caller) {
		SteadyCalls calls = new SteadyCalls(caller);
		calls.clock.scheduleAtFixedRate(() -> calls.threads.execute(calls::call), 0, INTERVAL_MILLIS,
				TimeUnit.MILLISECONDS);
		return calls;
	}

	/** Begins one call after the other, so that none pile up on a slow machine. */
	static SteadyCalls oneAtATime(ApplicationContext caller) {
		SteadyCalls calls = new SteadyCalls(caller);
		calls.clock.scheduleWithFixedDelay(calls::call, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
		return calls;
	}

	private void call() {
		this.port.set(0);
		long startNanos = System.nanoTime();
		boolean isAnswered = isAnswered();
		this.calls.add(new Call(this.port.get(), startNanos, System.nanoTime(), isAnswered));
	}

	private boolean isAnswered() {
		try {
			return this.client.get().uri(URI.create("http://quotes/quote")).retrieve().body(Quote.class) != null;
		}
		catch (RuntimeException ex) {
			// The connection was refused or reset, or the load balancer found no
			// instance.
			return false;
		}
	}

	/** Returns the finished calls that started at this time or later. */
	List<Call> since(long nanos) {
		return this.calls.stream().filter((call) -> call.startNanos - nanos >= 0).toList();
	}

	/** Returns whether an instance has answered a call. */
	boolean isAnsweredBy(int instancePort) {
		return this.calls.stream().anyMatch((call) -> call.isAnswered && call.port == instancePort);
	}

	/** Ends the calls, and waits for those that are open. */
	@Override
	public void close() {
		this.clock.shutdownNow();
		this.threads.shutdown();
		try {
			if (!this.threads.awaitTermination(1, TimeUnit.MINUTES)) {
				throw new IllegalStateException("a call does not end");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
