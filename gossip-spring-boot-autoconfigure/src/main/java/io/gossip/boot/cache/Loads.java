package io.gossip.boot.cache;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the running loads of one cache, so that none of them leaves an outdated value
 * behind. A <em>load</em> lasts from a cache miss to the put of the value that the
 * application has fetched. Its <em>loader</em> identifies who will put that value. Any
 * thread may call the methods, which never block for long.
 *
 * <p>
 * A load begins valid. It becomes <em>obsolete</em>, and never valid again, when its key
 * is invalidated, when another put may have stored a newer value, or when it is
 * abandoned, because too many loads are running or its loader starts again. A load has
 * <em>returned</em> once it has its result, although its put may still wait for a commit.
 * What {@link LocalEntries} does at the end of a load depends on its state:
 * <ul>
 * <li><b>Valid:</b> its result is stored.
 * <li><b>Obsolete, and has stored nothing:</b> its result is dropped. The key is not
 * removed, because that would evict a newer value and cause more loads, so that an
 * overload could not end.
 * <li><b>Obsolete, and may have stored:</b> the key is removed. This is assumed whenever
 * the puts of a load cannot be observed, for example after a change of threads.
 * </ul>
 *
 * <p>
 * A load <em>leaks</em> if its thread puts the key before the load has its result, as a
 * nested call does. A load begun with {@link #beginAsStored} never counts as leaking. If
 * a load has leaked and then ends obsolete, other loads of the key may have read that
 * outdated value, so they become obsolete too. They are <em>spoiled</em>. A load that is
 * obsolete only for that reason spoils no others, because otherwise the loads of a key
 * might never be valid again.
 *
 * <p>
 * The application may change a key while it loads the value, for example by sorting a
 * list. A load is therefore kept under the hash code that its key had at the beginning,
 * and an invalidation affects all loads with that hash code.
 */
final class Loads {

	/**
	 * The number of loads above which the oldest is abandoned. A limit is needed because
	 * a load that fails, or whose result is not cached, never ends.
	 */
	static final int MAX_LOADS = 20_000;

	/**
	 * The number of groups, or stripes, into which keys are divided by hash code. It is a
	 * prime, so that all bits of a hash code count.
	 */
	private static final int STRIPES = 4093;

	private static final ThreadLocal<Object> THREAD = ThreadLocal.withInitial(Object::new);

	private final Map<Id, Load> loads = new LinkedHashMap<>();

	private final Map<Integer, Set<Load>> loadsByHash = new HashMap<>();

	/** For each stripe, the {@link #version()} at the last invalidation of a key. */
	private final long[] stripes = new long[STRIPES];

	private final LongSupplier clock;

	private volatile long version;

	private volatile long clearedVersion;

	Loads(LongSupplier clock) {
		this.clock = clock;
	}

	/** Returns an object that stands for this thread, but does not keep it in memory. */
	static Object currentThread() {
		return THREAD.get();
	}

	/** Returns a number that grows with each invalidation. */
	long version() {
		return this.version;
	}

	/**
	 * Records that a load begins, and abandons an earlier one of the same loader and key.
	 * @param loader identifies who will put the value, such as a thread or a call
	 */
	synchronized Load begin(Object loader, Object key) {
		Load load = new Load(new Id(loader, key, key.hashCode()));
		forget(loader, key);
		this.loads.put(load.id, load);
		this.loadsByHash.computeIfAbsent(load.id.hash, (absent) -> new HashSet<>(2)).add(load);
		if (this.loads.size() > MAX_LOADS) {
			// Changed keys may have become equal, so this can remove a younger load.
			abandon(Objects.requireNonNull(this.loads.remove(this.loads.keySet().iterator().next())));
		}
		return load;
	}

	/**
	 * Like {@link #begin}, for a load whose puts cannot be observed, because it changes
	 * threads or the cache stores its value. It counts as having stored from the start.
	 */
	synchronized Load beginAsStored(Object loader, Object key) {
		Load load = begin(loader, key);
		load.mayHaveStored = true;
		load.isFollowed = false;
		return load;
	}

	/** Gives one of the readers that share a load a copy, which it can end by itself. */
	synchronized Load split(Load shared) {
		Load load = beginAsStored(new Object(), shared.id.key);
		load.isObsolete = shared.isObsolete;
		return load;
	}

	/**
	 * Records that this thread puts a key. The value may come from any running load of
	 * that key which the thread has begun, so each of them may have stored.
	 * @param own the load whose result is put, which is left alone, or null
	 */
	@SuppressWarnings("ReferenceEquality")
	synchronized void recordPut(Object key, @Nullable Load own) {
		Object thread = currentThread();
		for (Load load : ofHash(key.hashCode())) {
			if (load != own && load.thread.equals(thread)) {
				load.mayHaveStored = true;
				load.hasLeaked |= load.isFollowed && !load.hasReturned;
			}
		}
	}

	private Set<Load> ofHash(int hash) {
		return this.loadsByHash.getOrDefault(hash, Set.of());
	}

	/** Spoils the valid loads that may have read what an obsolete load has leaked. */
	synchronized void spoilOthers(Load leaked) {
		ofHash(leaked.id.hash).stream().filter((load) -> !load.isObsolete).forEach((load) -> {
			markObsolete(load);
			load.isSpoiled = true;
		});
	}

	/**
	 * Records that a load has its result.
	 * @return for the {@link OverloadMonitor}, when the load was first invalidated or
	 * spoiled. It is empty if neither has happened, or if no other recent load of its key
	 * is still running.
	 */
	OptionalLong onReturn(Load load) {
		load.hasReturned = true;
		if (!load.isObsolete || !load.isTimed) {
			return OptionalLong.empty();
		}
		synchronized (this) {
			// A load that has failed stays listed, so a much older one is no duplicate.
			long lastedNanos = this.clock.getAsLong() - load.obsoleteNanos;
			boolean hasDuplicate = ofHash(load.id.hash).stream()
				.anyMatch((other) -> !other.hasReturned && other.id.key.equals(load.id.key)
						&& (!other.isTimed || load.obsoleteNanos - other.obsoleteNanos <= lastedNanos));
			return hasDuplicate ? OptionalLong.of(load.obsoleteNanos) : OptionalLong.empty();
		}
	}

	synchronized @Nullable Load find(Object loader, Object key) {
		return this.loads.get(new Id(loader, key, key.hashCode()));
	}

	/** Abandons the load of a loader and key, if there is one. */
	synchronized void forget(Object loader, Object key) {
		Load load = find(loader, key);
		if (load != null) {
			abandon(load);
		}
	}

	/**
	 * Stops tracking a load. It will miss invalidations and puts from now on, so it
	 * counts as obsolete and as having stored.
	 */
	private void abandon(Load load) {
		load.isObsolete = true;
		load.mayHaveStored = true;
		end(load);
	}

	/**
	 * Ends a load.
	 * @return false if the caller must remove the key from the cache
	 */
	synchronized boolean end(Load load) {
		this.loads.remove(load.id, load);
		this.loadsByHash.computeIfPresent(load.id.hash, (hash, ofHash) -> {
			ofHash.remove(load);
			return ofHash.isEmpty() ? null : ofHash;
		});
		// A load that has changed threads, as a coroutine does, has hidden its puts.
		return !load.isObsolete || (!load.mayHaveStored && load.isOfThisThread());
	}

	/**
	 * Ends a load that several share, unless one of them still needs it.
	 * @param isNeeded runs under the lock, so that nobody joins the load between the
	 * answer and the end
	 */
	synchronized void endUnless(Load shared, BooleanSupplier isNeeded) {
		if (!isNeeded.getAsBoolean()) {
			end(shared);
		}
	}

	/**
	 * Records that this thread puts a changed value, which makes the running loads of the
	 * key obsolete.
	 * @param version the {@link #version()} when the change began
	 * @return a check of whether anybody else may have invalidated the key since then
	 */
	synchronized BooleanSupplier recordChange(Object key, long version) {
		boolean isContested = isInvalidatedSince(version, key);
		long own = invalidate(key);
		recordPut(key, null);
		return () -> isContested || isInvalidatedSince(own, key);
	}

	/**
	 * Makes the running loads of a key obsolete, and of any other with its hash code.
	 * @param key the key, or null for all
	 * @return the new version
	 */
	synchronized long invalidate(@Nullable Object key) {
		long next = this.version + 1;
		if (key == null) {
			this.loads.values().forEach(this::markObsolete);
			this.clearedVersion = next;
		}
		else {
			ofHash(key.hashCode()).forEach(this::markObsolete);
			this.stripes[stripeOf(key)] = next;
		}
		this.version = next;
		return next;
	}

	private void markObsolete(Load load) {
		if (!load.isTimed) {
			load.obsoleteNanos = this.clock.getAsLong();
			load.isTimed = true;
		}
		load.isSpoiled = false;
		load.isObsolete = true;
	}

	/**
	 * Returns whether a key may have been invalidated since a version. Keys share
	 * stripes, so true is occasionally a false alarm.
	 */
	synchronized boolean isInvalidatedSince(long version, Object key) {
		return isClearedSince(version) || this.stripes[stripeOf(key)] > version;
	}

	boolean isClearedSince(long version) {
		return this.clearedVersion > version;
	}

	long clearedVersion() {
		return this.clearedVersion;
	}

	private static int stripeOf(Object key) {
		return Math.floorMod(key.hashCode(), STRIPES);
	}

	private record Id(Object loader, Object key, int hash) {

		@Override
		public int hashCode() {
			return 31 * this.loader.hashCode() + this.hash;
		}

	}

	static final class Load {

		/** The time of the miss, if a read without an annotation began this load. */
		volatile long missedNanos;

		private final Id id;

		private final Object thread = currentThread();

		private volatile boolean isObsolete;

		private volatile boolean mayHaveStored;

		/** False if its puts cannot be observed, so that it never counts as leaking. */
		private boolean isFollowed = true;

		/** Whether its thread has put the key before the load has returned. */
		private volatile boolean hasLeaked;

		/** Whether it is obsolete only because another one has leaked. */
		private volatile boolean isSpoiled;

		/** Whether the load has its result. The put may still wait for a commit. */
		private volatile boolean hasReturned;

		/** Whether {@link #obsoleteNanos} is set. */
		private volatile boolean isTimed;

		/** When the load was first invalidated or spoiled. */
		private long obsoleteNanos;

		private Load(Id id) {
			this.id = id;
		}

		boolean isObsolete() {
			return this.isObsolete;
		}

		boolean hasReturned() {
			return this.hasReturned;
		}

		void makeObsolete() {
			this.isObsolete = true;
		}

		void markStored() {
			this.mayHaveStored = true;
		}

		boolean isOf(Object loader) {
			return this.id.loader.equals(loader);
		}

		boolean isOfThisThread() {
			return this.thread.equals(currentThread());
		}

		/** Returns whether other loads may have got outdated data from this one. */
		boolean hasLeakedOldData() {
			return this.isObsolete && this.hasLeaked && !this.isSpoiled;
		}

	}

}
