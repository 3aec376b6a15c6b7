package io.gossip.boot.autoconfigure;

import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.gossip.ClusterValue;
import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.Subscription;

/**
 * The {@link ClusterValues} bean, whose blocking methods start the node if necessary, and
 * wait for the values during the start.
 */
final class OnDemandValues implements ClusterValues {

	private final ClusterValues values;

	private final NodeStarter starter;

	private final ColdStartCheck check;

	OnDemandValues(ClusterValues values, NodeStarter starter, ColdStartCheck check) {
		this.check = check;
		this.values = values;
		this.starter = starter;
	}

	@Override
	public Optional<String> get(String key) {
		return this.starter.readValues(key, key::equals, () -> this.values.get(key));
	}

	@Override
	public SortedMap<String, String> all() {
		return this.starter.readValues(this, (_) -> true, this.values::all);
	}

	@Override
	public SortedMap<String, ClusterValue> entries() {
		return this.starter.readValues(this, (_) -> true, this.values::entries);
	}

	@Override
	public void put(String key, String value) {
		this.starter.startForValues();
		this.check.beforeWrite(key);
		this.values.put(key, value);
	}

	@Override
	public CompletionStage<Void> putAsync(String key, String value) {
		return this.check.writeAsync(key, () -> this.values.putAsync(key, value));
	}

	@Override
	public void remove(String key) {
		this.starter.startForValues();
		this.check.beforeWrite(key);
		this.values.remove(key);
	}

	@Override
	public CompletionStage<Void> removeAsync(String key) {
		return this.check.writeAsync(key, () -> this.values.removeAsync(key));
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterValueChanged> listener) {
		return this.values.subscribe(listener);
	}

}
