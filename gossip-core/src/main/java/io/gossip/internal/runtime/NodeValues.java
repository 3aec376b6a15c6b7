package io.gossip.internal.runtime;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.Subscription;
import io.gossip.internal.events.ValueQueue;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.support.NodeCalls;
import org.jspecify.annotations.Nullable;

/** The cluster values for the application: a copy of the engine's for all threads. */
final class NodeValues implements ClusterValues {

	private final NodeRuntime node;

	private final SortedMap<String, String> values = new ConcurrentSkipListMap<>();

	/** The values of the previous run, until the node has joined again. */
	private final SortedMap<String, String> before = new TreeMap<>();

	private final ValueQueue listeners;

	NodeValues(NodeRuntime node) {
		this.node = node;
		this.listeners = new ValueQueue(node.callbacks);
	}

	/** Replaces the values of the previous run by those of the new engine. */
	void started(Map<String, String> initial) {
		this.before.putAll(this.values);
		this.values.clear();
		this.values.putAll(initial);
	}

	/** Reports the values that were removed while the node was stopped. */
	void joined() {
		this.before.keySet().removeAll(this.values.keySet());
		this.before.forEach((key, value) -> this.listeners
			.publish(new ClusterValueChanged(key, value, null, this.node.id, Duration.ZERO)));
		this.before.clear();
	}

	void onChange(ClusterValueChanged change) {
		this.values.compute(change.key(), (key, old) -> change.newValue());
		this.listeners.publish(change);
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
	public void put(String key, String value) {
		this.node.calls.call(write(key, Objects.requireNonNull(value, "value")));
	}

	@Override
	public CompletionStage<Void> putAsync(String key, String value) {
		return this.node.calls.callAsync(write(key, Objects.requireNonNull(value, "value")));
	}

	@Override
	public void remove(String key) {
		this.node.calls.call(write(key, null));
	}

	@Override
	public CompletionStage<Void> removeAsync(String key) {
		return this.node.calls.callAsync(write(key, null));
	}

	private NodeCalls.Call<Void> write(String key, @Nullable String value) {
		int keyBytes = key.getBytes(StandardCharsets.UTF_8).length;
		int valueBytes = (value != null) ? value.getBytes(StandardCharsets.UTF_8).length : 0;
		if (keyBytes == 0 || keyBytes > WireLimits.VALUE_KEY_BYTES_MAX) {
			throw new IllegalArgumentException("The key '" + key + "' has " + keyBytes
					+ " bytes of UTF-8, but must have 1 to " + WireLimits.VALUE_KEY_BYTES_MAX);
		}
		if (valueBytes > WireLimits.VALUE_BYTES_MAX - keyBytes) {
			throw new IllegalArgumentException("The value of '" + key + "' has " + valueBytes
					+ " bytes, but key and value" + " together must not exceed " + WireLimits.VALUE_BYTES_MAX
					+ ". Store a reference instead");
		}
		String action = "change the value '" + key + "'";
		return NodeCalls.Call.of(() -> this.node.running(action)
			.spread(action, (engine, nowNanos) -> engine.putValue(nowNanos, key, value)));
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterValueChanged> listener) {
		return this.listeners.subscribe(listener);
	}

}
