package io.gossip.internal.support;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * Runs the tasks of several sources in turn, so that a source with many tasks delays only
 * its own. If too many wait, the oldest task of the busiest source is discarded. This
 * class is thread-safe.
 *
 * @param <S> the type of the sources
 */
public final class FairExecutor<S> {

	private final Executor executor;

	private final int maxWaiting;

	/** The waiting tasks, in the order in which their sources have their turn. */
	private final Map<S, Deque<Runnable>> waiting = new LinkedHashMap<>();

	private int size;

	public FairExecutor(Executor executor, int maxWaiting) {
		this.executor = executor;
		this.maxWaiting = maxWaiting;
	}

	public void execute(S source, Runnable task) {
		if (add(source, task)) {
			this.executor.execute(() -> take().run());
		}
	}

	/** Returns false if the task has taken the place of another. */
	private synchronized boolean add(S source, Runnable task) {
		this.waiting.computeIfAbsent(source, (absent) -> new ArrayDeque<>()).add(task);
		if (this.size < this.maxWaiting) {
			this.size++;
			return true;
		}
		Collections.max(this.waiting.values(), Comparator.comparingInt(Deque::size)).remove();
		this.waiting.values().removeIf(Deque::isEmpty);
		return false;
	}

	private synchronized Runnable take() {
		S source = this.waiting.keySet().iterator().next();
		Deque<Runnable> tasks = Objects.requireNonNull(this.waiting.remove(source));
		Runnable task = tasks.remove();
		if (!tasks.isEmpty()) {
			this.waiting.put(source, tasks);
		}
		this.size--;
		return task;
	}

}
