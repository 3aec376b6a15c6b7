package io.gossip.internal.runtime;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValueListener;
import io.gossip.ClusterValues;
import io.gossip.GossipCluster.Subscription;
import io.gossip.GossipException;
import io.gossip.NodeId;
import io.gossip.internal.events.ValueDispatcher;
import io.gossip.internal.transport.MessageResult;
import io.gossip.internal.protocol.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * The cluster values as the application sees them: a copy of those of the engine, which
 * any thread may read.
 */
final class NodeValues implements ClusterValues {

	private final SortedMap<String, String> values = new ConcurrentSkipListMap<>();

	/** The values of the previous run, until this node has joined again. */
	private final Map<String, String> before = new ConcurrentHashMap<>();

	private final ValueDispatcher dispatcher;

	private final Supplier<NodeRun> run;

	/**
	 * Creates an empty copy.
	 * @param threads creates the thread that calls the listeners
	 * @param run returns the present run of the node, and throws a
	 * {@link GossipException} if there is none
	 */
	NodeValues(ThreadFactory threads, Supplier<NodeRun> run) {
		this.dispatcher = new ValueDispatcher(threads);
		this.run = run;
	}

	/**
	 * Called when the node starts. Hides the values of the previous run, because the
	 * other members send the current ones. {@link #joined} reports those that were
	 * removed meanwhile.
	 */
	void open() {
		this.before.putAll(this.values);
		this.values.clear();
		this.dispatcher.open();
	}

	/**
	 * Reports the values that were removed while this node was away. Called when it has
	 * joined, and so has all values.
	 * @param self the identity of this node, which stands for the unknown writer
	 */
	void joined(NodeId self) {
		this.before.keySet().removeAll(this.values.keySet());
		List<ClusterValueChanged> removed = this.before.entrySet()
			.stream()
			.map((old) -> new ClusterValueChanged(old.getKey(), old.getValue(), null, self, Duration.ZERO))
			.toList();
		this.before.clear();
		this.dispatcher.dispatch(removed);
	}

	void close() {
		this.dispatcher.close();
	}

	/** Copies changes of the engine, and tells the listeners. */
	void onChanges(List<ClusterValueChanged> changes) {
		for (ClusterValueChanged change : changes) {
			if (change.newValue() != null) {
				this.values.put(change.key(), change.newValue());
			}
			else {
				this.values.remove(change.key());
			}
		}
		this.dispatcher.dispatch(changes);
	}

	@Override
	public Optional<String> get(String key) {
		return Optional.ofNullable(this.values.get(key));
	}

	@Override
	public SortedMap<String, String> all() {
		return new TreeMap<>(this.values);
	}

	@Override
	public CompletionStage<Void> put(String key, String value) {
		int keyBytes = key.getBytes(StandardCharsets.UTF_8).length;
		int valueBytes = value.getBytes(StandardCharsets.UTF_8).length;
		if (keyBytes == 0 || keyBytes > WireLimits.VALUE_KEY_BYTES_MAX) {
			throw new GossipException("The key '" + key + "' has " + keyBytes + " bytes of UTF-8: it must have 1 to "
					+ WireLimits.VALUE_KEY_BYTES_MAX + "; choose another one");
		}
		if (valueBytes > WireLimits.VALUE_BYTES_MAX - keyBytes) {
			throw new GossipException("The value of '" + key + "' has " + valueBytes + " bytes: key and value together"
					+ " must not exceed " + WireLimits.VALUE_BYTES_MAX + "; set a reference to the content instead");
		}
		return change(key, value);
	}

	@Override
	public CompletionStage<Void> remove(String key) {
		return change(key, null);
	}

	private CompletionStage<Void> change(String key, @Nullable String value) {
		MessageResult result = new MessageResult("The change of the value '" + key + "'");
		this.run.get().tell((driver) -> driver.putValue(key, value, result));
		return result.stage();
	}

	/** Returns how many exceptions listeners threw. */
	long listenerErrors() {
		return this.dispatcher.listenerErrors();
	}

	@Override
	public Subscription subscribe(ClusterValueListener listener) {
		return this.dispatcher.subscribe(listener);
	}

}
