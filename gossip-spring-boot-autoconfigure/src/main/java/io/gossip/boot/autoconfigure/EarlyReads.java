package io.gossip.boot.autoconfigure;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.gossip.node.GossipNode;

/**
 * Remembers the defaults that beans have got while they were created, because the table
 * of values was unread. Any thread may use this class.
 */
final class EarlyReads {

	private final GossipNode node;

	private final Instant created;

	/** Tells for each thing that was read whether it has changed since. */
	private final Map<Object, BooleanSupplier> defaults = new ConcurrentHashMap<>();

	private volatile boolean isClosed;

	EarlyReads(GossipNode node) {
		this.node = node;
		this.created = node.services().now();
	}

	<T> T read(Object subject, Supplier<T> read) {
		boolean isBlind = !this.isClosed && this.node.services().start().unreadTable() != null && !hasValues();
		T result = read.get();
		if (isBlind) {
			this.defaults.putIfAbsent(subject, () -> !result.equals(read.get()));
		}
		return result;
	}

	/** Returns whether there is a value that this instance has not just put itself. */
	boolean hasValues() {
		return this.node.cluster()
			.values()
			.entries()
			.values()
			.stream()
			.anyMatch((value) -> value.time().isBefore(this.created)
					|| !value.writer().equals(this.node.cluster().localMember().name()));
	}

	/** Returns whether a key was read without the table, by itself or among others. */
	boolean hasGotDefault(String key) {
		return this.defaults.keySet()
			.stream()
			.anyMatch((subject) -> key.equals(subject) || !(subject instanceof String));
	}

	/** Returns whether a value has arrived for one of the defaults. */
	boolean isOutdated() {
		return this.defaults.values().stream().anyMatch(BooleanSupplier::getAsBoolean) && hasValues();
	}

	/** Ends the start. */
	void close() {
		this.isClosed = true;
		this.defaults.clear();
	}

}
