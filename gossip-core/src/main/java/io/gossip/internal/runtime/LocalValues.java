package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValueListener;
import io.gossip.ClusterValues;
import io.gossip.GossipCluster.Subscription;
import io.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The values of a node that is the only member of its cluster. The JDK's default pool
 * calls the listeners, with one change at a time.
 */
final class LocalValues implements ClusterValues {

	private final NodeId self;

	private final SortedMap<String, String> values = Collections.synchronizedSortedMap(new TreeMap<>());

	private final List<ClusterValueListener> listeners = new CopyOnWriteArrayList<>();

	/**
	 * Completes when the listeners have handled the last change. They get the next change
	 * only then.
	 */
	private CompletableFuture<@Nullable Void> handled = CompletableFuture.completedFuture(null);

	LocalValues(NodeId self) {
		this.self = self;
	}

	@Override
	public Optional<String> get(String key) {
		return Optional.ofNullable(this.values.get(key));
	}

	@Override
	public SortedMap<String, String> all() {
		synchronized (this.values) {
			return new TreeMap<>(this.values);
		}
	}

	@Override
	public synchronized CompletionStage<Void> put(String key, String value) {
		return changed(key, this.values.put(key, value), value);
	}

	@Override
	public synchronized CompletionStage<Void> remove(String key) {
		return changed(key, this.values.remove(key), null);
	}

	private CompletionStage<Void> changed(String key, @Nullable String before, @Nullable String after) {
		if (!Objects.equals(before, after)) {
			ClusterValueChanged change = new ClusterValueChanged(key, before, after, this.self, Duration.ZERO);
			this.handled = this.handled
				.thenRunAsync(() -> this.listeners.forEach((listener) -> tell(listener, change)));
		}
		return CompletableFuture.completedStage(null);
	}

	private static void tell(ClusterValueListener listener, ClusterValueChanged change) {
		try {
			listener.onChange(change);
		}
		catch (RuntimeException ex) {
			Thread thread = Thread.currentThread();
			thread.getUncaughtExceptionHandler().uncaughtException(thread, ex);
		}
	}

	@Override
	public Subscription subscribe(ClusterValueListener listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

}
