package io.gossip.internal.seeds;

import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

/**
 * Runs the lookups of names side by side, so that one without an answer holds up no
 * other. A name is not asked again while its lookup is running, even by a later search.
 * One thread at a time may call the methods, except for {@link #cancel}.
 *
 * @param <T> the answer to a lookup
 */
final class Queries<T> {

	private final Executor executor;

	private final Runnable onAnswer;

	private final Map<String, Query<T>> byName = new ConcurrentHashMap<>();

	/**
	 * @param onAnswer called on the executor whenever a lookup has ended
	 */
	Queries(Executor executor, Runnable onAnswer) {
		this.executor = executor;
		this.onAnswer = onAnswer;
	}

	/** Begins a search, which asks again for the names whose answers have been used. */
	void nextSearch() {
		this.byName.values().removeIf((query) -> query.isUsed);
		for (Query<T> query : this.byName.values()) {
			query.isOfEarlierSearch = true;
			// Nobody uses the answer for a name that is no longer a seed.
			query.isUsed = query.isDone();
		}
	}

	/** Returns the lookup of a name, and starts it if there is none. */
	Query<T> of(String name, Callable<T> lookup) {
		Query<T> query = this.byName.get(name);
		if (query == null) {
			Query<T> started = new Query<>(lookup);
			this.byName.put(name, started);
			this.executor.execute(() -> {
				started.run();
				this.onAnswer.run();
			});
			return started;
		}
		return query;
	}

	/** Interrupts the running lookups. */
	void cancel() {
		this.byName.values().forEach((query) -> query.cancel(true));
	}

	/**
	 * The lookup of one name.
	 *
	 * @param <T> its answer
	 */
	static final class Query<T> extends FutureTask<T> {

		private boolean isUsed;

		private boolean isOfEarlierSearch;

		private Query(Callable<T> lookup) {
			super(lookup);
		}

		boolean isOfEarlierSearch() {
			return this.isOfEarlierSearch;
		}

		/** Returns the answer of a lookup that {@linkplain #isDone() is done}. */
		T take() throws ExecutionException, InterruptedException {
			this.isUsed = true;
			return get();
		}

	}

}
