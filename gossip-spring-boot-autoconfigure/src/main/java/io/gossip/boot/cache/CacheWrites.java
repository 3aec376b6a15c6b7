package io.gossip.boot.cache;

import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Changes the entries of one listed cache, and decides when the other instances are told.
 * Direct calls and annotated ones both end here.
 */
final class CacheWrites {

	static final Runnable NOTHING = () -> {
	};

	private final CacheChannel channel;

	private final LocalEntries entries;

	private final Loads loads;

	private final Supplier<Cache> target;

	CacheWrites(CacheChannel channel, LocalEntries entries, Supplier<Cache> target) {
		this.channel = channel;
		this.entries = entries;
		this.loads = entries.loads;
		this.target = target;
	}

	/** Returns the manager's own cache. */
	Cache target() {
		return this.target.get();
	}

	void onReturn(Loads.Load load) {
		this.loads.onReturn(load).ifPresent(this.channel.overload::onWastedLoad);
	}

	boolean isTransactionAware() {
		Cache target = target();
		return !target.equals(AfterCompletion.unwrap(target));
	}

	/** Runs a put at once, or after the commit if the manager is transaction-aware. */
	void whenStorable(Runnable put, Runnable withoutCommit) {
		if (!isTransactionAware() || !AfterCompletion.defer(put, withoutCommit)) {
			put.run();
		}
	}

	/**
	 * Stores a changed value. It does not outlast a transaction, during which a reader
	 * may have loaded the old value again. Nor does it stay if somebody else has changed
	 * the key since the version, because nobody knows which value is the last.
	 * @param completion defers an action like {@link AfterCompletion#defer(Runnable)}
	 */
	void replace(Object key, @Nullable Object value, long version, Predicate<Runnable> completion) {
		BooleanSupplier isContested = this.entries.replace(target(), key, value, version);
		if (completion.test(() -> invalidateEverywhere(key))) {
			return;
		}
		if (isContested.getAsBoolean()) {
			invalidateEverywhere(key);
		}
		else {
			this.channel.send(key);
		}
	}

	void invalidateEverywhere(@Nullable Object key) {
		this.entries.invalidate(target(), key);
		this.channel.send(key);
	}

	Cache.@Nullable ValueWrapper putIfAbsent(Loads.@Nullable Load load, Object key, @Nullable Object value) {
		this.channel.use(key);
		return this.entries.putIfAbsent(this.target, load, key, value);
	}

	/** Invalidates a key, or all for null, here and at the completion everywhere. */
	boolean invalidate(@Nullable Object key, boolean isImmediate, Predicate<Runnable> completion) {
		if (key != null) {
			// The next put of this thread is newer than its own eviction.
			this.loads.forget(Loads.currentThread(), key);
		}
		boolean wasPresent = this.entries.invalidateAsRequested(this.target, key, isImmediate);
		// Another thread may load the old value again before the commit.
		if (!LocalEntries.isApplying() && !completion.test(() -> invalidateEverywhere(key))) {
			this.channel.send(key);
		}
		return wasPresent;
	}

}
