package io.gossip.sample;

import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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

	private final List<Call> calls = new CopyOnWriteArrayList<>();

	private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

	/** The port of the last instance that the load balancer chose. */
	private int port;

	private final RestClient client;

	/**
	 * A call that has ended.
	 *
	 * @param port the port of the last instance that was called, 0 if there was none
	 * @param startNanos when it started, by {@link System#nanoTime()}
	 * @param isAnswered whether the answer was a quote
	 */
	record Call(int port, long startNanos, boolean isAnswered) {
	}

	private SteadyCalls(ApplicationContext caller) {
		ClientHttpRequestFactory factory = new JdkClientHttpRequestFactory();
		this.client = caller.getBean("loadBalancedRestClientBuilder", RestClient.Builder.class)
			.requestFactory((uri, method) -> {
				this.port = uri.getPort();
				return factory.createRequest(uri, method);
			})
			.build();
	}

	/** Begins one call after the other, so that none pile up on a slow machine. */
	static SteadyCalls oneAtATime(ApplicationContext caller) {
		SteadyCalls calls = new SteadyCalls(caller);
		calls.clock.scheduleWithFixedDelay(calls::call, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
		return calls;
	}

	private void call() {
		this.port = 0;
		long startNanos = System.nanoTime();
		boolean isAnswered = isAnswered();
		this.calls.add(new Call(this.port, startNanos, isAnswered));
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

	@Override
	public void close() {
		this.clock.shutdownNow();
	}

}
