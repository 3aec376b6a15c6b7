package io.gossip.boot.cache;

import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The rules for a put through the direct API, where no annotation says whether it ends a
 * load or changes a value. The put is matched with the direct miss that it may answer,
 * and is then a fill, which stays on this instance, or a change, which evicts the key on
 * the others. {@link Fills} keeps the misses of all managers that have the cache's name.
 */
final class DirectPuts {

	/**
	 * Takes the place of a thread as the owner of a load in {@link Loads}, after an
	 * asynchronous read without an annotation has missed. Any thread may put the value.
	 */
	private static final Object ANY_THREAD = new Object();

	private final CacheWrites writes;

	private final LocalEntries entries;

	private final Loads loads;

	private final Fills fills;

	DirectPuts(CacheWrites writes, LocalEntries entries, Fills fills) {
		this.writes = writes;
		this.entries = entries;
		this.loads = entries.loads;
		this.fills = fills;
	}

	/** Begins the load that the next put of this thread ends. */
	void onMiss(Object key) {
		long missedNanos = this.fills.onMiss(key);
		this.loads.begin(Loads.currentThread(), key).missedNanos = missedNanos;
	}

	/** Begins or joins the load that the asynchronous readers of a key share. */
	void onAsynchronousMiss(Object key) {
		long missedNanos = this.fills.onMiss(key);
		// Loads that cannot be told apart are as old as the first of them.
		if (this.loads.find(ANY_THREAD, key) == null) {
			this.loads.beginAsStored(ANY_THREAD, key).missedNanos = missedNanos;
		}
	}

	void put(Object key, @Nullable Object value) {
		Loads.Load load = findLoad(key);
		boolean isWriting = AfterCompletion.isWriting();
		boolean hasMissed = load != null && load.isOfThisThread() && this.fills.isRecent(load.missedNanos);
		// A load whose put waits for the commit is still listed.
		boolean isFirstPut = load != null && !load.hasReturned();
		if (load != null) {
			this.writes.onReturn(load);
		}
		Loads.Load own = ownPartOf(load);
		boolean answersMiss = (hasMissed || !isWriting) && this.fills.answerMiss(key);
		if (own != null && hasMissed && isFirstPut && !answersMiss) {
			// Another put has answered the miss, perhaps with a newer value.
			own.makeObsolete();
		}
		endIfAnswered(load, key);
		if (!answersMiss && !this.fills.isFillWithoutMiss()) {
			change(own, key, value);
			return;
		}
		fill(own, key, value);
		if (isWriting) {
			AfterCompletion.defer(CacheWrites.NOTHING, () -> this.entries.invalidate(this.writes.target(), key));
		}
	}

	Cache.@Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		Loads.Load load = findLoad(key);
		Loads.Load own = ownPartOf(load);
		this.fills.answerMiss(key);
		endIfAnswered(load, key);
		return this.writes.putIfAbsent(own, key, value);
	}

	private void fill(Loads.@Nullable Load missed, Object key, @Nullable Object value) {
		this.loads.recordPut(key, missed);
		// A put that waits for the commit can outlast the load that has made it.
		Loads.Load load = (missed == null && this.writes.isTransactionAware() && Fills.isInsideLoad())
				? this.loads.begin(new Object(), key) : missed;
		this.writes.whenStorable(() -> {
			this.entries.synchronizedLoads.makeObsoleteOnOtherThreads(key);
			if (load != null) {
				// This put may be a change even if it follows a miss, so it must
				// not leave an older value behind if it is dropped.
				load.markStored();
				this.entries.store(this.writes.target(), load, key, value);
			}
			else {
				this.entries.put(this.writes.target(), key, value);
			}
		}, CacheWrites.NOTHING);
	}

	/** The value stays here unless it is rolled back, or the key is changed meanwhile. */
	private void change(Loads.@Nullable Load missed, Object key, @Nullable Object value) {
		long version = this.loads.version();
		if (missed != null && missed.isObsolete()) {
			// This may be the result of an overtaken or very slow load.
			this.loads.end(missed);
			this.writes.invalidate(key, /* isImmediate= */ false, AfterCompletion::defer);
			return;
		}
		this.entries.end(this.writes.target(), missed, key);
		if (!AfterCompletion.isActive()) {
			this.writes.replace(key, value, version, (action) -> false);
			return;
		}
		BooleanSupplier isContested = this.writes.isTransactionAware()
				? () -> this.loads.isInvalidatedSince(version, key)
				: this.entries.replace(this.writes.target(), key, value, version);
		AfterCompletion.defer(() -> {
			long atCommit = this.loads.version();
			if (isContested.getAsBoolean()) {
				this.writes.invalidateEverywhere(key);
			}
			else {
				// A reader may have loaded the old value, if the new one has expired.
				this.writes.replace(key, value, atCommit, (action) -> false);
			}
		}, () -> this.writes.invalidateEverywhere(key));
	}

	private Loads.@Nullable Load findLoad(Object key) {
		Loads.Load load = this.loads.find(Loads.currentThread(), key);
		return (load != null) ? load : this.loads.find(ANY_THREAD, key);
	}

	private Loads.@Nullable Load ownPartOf(Loads.@Nullable Load load) {
		return (load != null && load.isOf(ANY_THREAD)) ? this.loads.split(load) : load;
	}

	/** The load that asynchronous readers share lasts until the last of them has put. */
	private void endIfAnswered(Loads.@Nullable Load load, Object key) {
		if (load != null && load.isOf(ANY_THREAD)) {
			this.loads.endUnless(load, () -> this.fills.hasUnansweredMiss(key));
		}
	}

}
