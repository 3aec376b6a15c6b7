package io.gossip.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.sample.QuoteClient;

import org.springframework.web.client.RestClientException;

/**
 * Creates a steady load: some nodes call the quote service again and again. The result of
 * each call is recorded.
 */
final class DemoLoad implements AutoCloseable {

	private static final long INTERVAL_MILLIS = 20;

	private static final int MAX_CALLS = 100_000;

	private final List<Call> calls = new ArrayList<>();

	private final List<Thread> threads = new ArrayList<>();

	private volatile boolean closed;

	/**
	 * A call that has ended.
	 *
	 * @param caller the node that called
	 * @param startNanos when it started, by {@link System#nanoTime()}
	 * @param by the name of the node that answered, or empty if the call failed
	 */
	record Call(DemoNode caller, long startNanos, String by) {

		boolean isFailed() {
			return this.by.isEmpty();
		}

	}

	/**
	 * Starts the calls.
	 * @param callers the nodes that call, each on a thread of its own
	 */
	DemoLoad(List<DemoNode> callers) {
		for (DemoNode caller : callers) {
			QuoteClient client = caller.quoteClient();
			Thread thread = new Thread(() -> run(caller, client), "load-of-" + caller.name());
			thread.setDaemon(true);
			this.threads.add(thread);
			thread.start();
		}
	}

	private void run(DemoNode caller, QuoteClient client) {
		try {
			while (!this.closed) {
				long startNanos = System.nanoTime();
				add(new Call(caller, startNanos, call(client)));
				Thread.sleep(INTERVAL_MILLIS);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static String call(QuoteClient client) {
		try {
			return client.quote().by();
		}
		catch (RestClientException | IllegalStateException ex) {
			// The connection was refused or reset, or the service has no instance.
			return "";
		}
	}

	private synchronized void add(Call call) {
		if (this.calls.size() < MAX_CALLS) {
			this.calls.add(call);
		}
	}

	/**
	 * Returns the finished calls that started at this {@link System#nanoTime()} or later.
	 */
	synchronized List<Call> since(long nanos) {
		return this.calls.stream().filter((call) -> call.startNanos() - nanos >= 0).toList();
	}

	/**
	 * Returns the names of the nodes that answered calls which started at this
	 * {@link System#nanoTime()} or later.
	 */
	Set<String> answeredSince(long nanos) {
		Set<String> names = new TreeSet<>();
		since(nanos).stream().filter((call) -> !call.isFailed()).forEach((call) -> names.add(call.by()));
		return names;
	}

	/** Stops the callers and waits for running calls. */
	@Override
	public void close() {
		this.closed = true;
		for (Thread thread : this.threads) {
			try {
				thread.join();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

}
