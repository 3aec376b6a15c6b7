package io.gossip.boot.autoconfigure;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.gossip.ClusterValue;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the defaults that beans have got while they were created, because the table
 * of values was unread. Any thread may use this class.
 */
final class EarlyReads {

	private final GossipNode node;

	private final Instant created;

	/** By the thing that was read. */
	private final Map<Object, Read> defaults = new ConcurrentHashMap<>();

	private volatile boolean isClosed;

	private volatile @Nullable Runnable guard;

	EarlyReads(GossipNode node) {
		this.node = node;
		this.created = node.services().now();
	}

	<T> T read(Object subject, Predicate<String> keys, Supplier<T> read) {
		Runnable pending = this.guard;
		if (pending != null) {
			pending.run();
			this.guard = null;
		}
		if (this.isClosed || this.node.services().start().unreadTable() == null) {
			return read.get();
		}
		List<ClusterValue> before = foreignValues(keys);
		T result = read.get();
		this.defaults.putIfAbsent(subject,
				new Read(keys, () -> !result.equals(read.get()) && !before.containsAll(foreignValues(keys))));
		return result;
	}

	/** Returns whether there is a value that this instance has not just put itself. */
	boolean hasValues() {
		return !foreignValues((_) -> true).isEmpty();
	}

	private List<ClusterValue> foreignValues(Predicate<String> keys) {
		return this.node.cluster()
			.values()
			.entries()
			.entrySet()
			.stream()
			.filter((entry) -> keys.test(entry.getKey()))
			.map(Map.Entry::getValue)
			.filter((value) -> value.time().isBefore(this.created)
					|| !value.writer().equals(this.node.cluster().localMember().name()))
			.toList();
	}

	/** Returns whether a key was read without the table, by itself or among others. */
	boolean hasGotDefault(String key) {
		return this.defaults.values().stream().anyMatch((read) -> read.keys.test(key));
	}

	/** Returns whether a value has arrived for one of the defaults. */
	boolean isOutdated() {
		return this.defaults.values().stream().anyMatch((read) -> read.isOutdated.getAsBoolean());
	}

	/**
	 * Ends the start.
	 * @param laterGuard runs before each later read, until it has once not thrown
	 */
	void close(@Nullable Runnable laterGuard) {
		this.guard = laterGuard;
		this.isClosed = true;
		this.defaults.clear();
	}

	private record Read(Predicate<String> keys, BooleanSupplier isOutdated) {
	}

}
