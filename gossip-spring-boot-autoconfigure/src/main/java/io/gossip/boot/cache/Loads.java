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
 * Remembers the loads of one cache that are under way, so that an invalidation can make
 * their results obsolete. Any thread may call the methods, which never block for long.
 *
 * <p>
 * An obsolete load removes its key only if it may have stored a value itself. Otherwise
 * it would remove a newer value and cause more loads, so that an overload could not end.
 *
 * <p>
 * The application may change a key while it loads the value, for example by sorting a
 * list. A load is therefore kept under the hash code that its key had at the beginning.
 */
final class Loads {

	/**
	 * A load that fails or is not cached never ends, so the oldest is forgotten at this
	 * limit.
	 */
	static final int MAX_LOADS = 20_000;

	/** A prime, so that all bits of a hash code count. */
	private static final int STRIPES = 4093;

	private static final ThreadLocal<Object> THREAD = ThreadLocal.withInitial(Object::new);

	private final Map<Id, Load> loads = new LinkedHashMap<>();

	private final Map<Integer, Set<Load>> loadsByHash = new HashMap<>();

	/** The version at the last invalidation of any key with a certain hash. */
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
	 * Records that a load begins.
	 * @param loader identifies who will put the value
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
	 * Like {@link #begin}, for a load whose puts {@link #recordPut} cannot follow,
	 * because it changes threads or the cache stores its value.
	 */
	synchronized Load beginAsStored(Object loader, Object key) {
		Load load = begin(loader, key);
		load.mayHaveStored = true;
		load.isFollowed = false;
		return load;
	}

	/**
	 * Returns a load that ends by itself, for one of several that share the given one.
	 */
	synchronized Load split(Load shared) {
		Load load = beginAsStored(new Object(), shared.id.key);
		load.isObsolete = shared.isObsolete;
		return load;
	}

	/**
	 * Records that this thread puts a key, perhaps with data from one of its loads.
	 * @param own the load whose result it is, which is left alone, or null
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

	/**
	 * Makes the loads obsolete that may have read or inherited what an obsolete one has
	 * put before its end. They do not pass that on, or the loads of a key might never be
	 * valid.
	 */
	synchronized void spoilOthers(Load leaked) {
		ofHash(leaked.id.hash).stream().filter((load) -> !load.isObsolete).forEach((load) -> {
			markObsolete(load);
			load.isSpoiled = true;
		});
	}

	/**
	 * Records that the query of a load has returned.
	 * @return when it became obsolete, if it is and has run beside another of its key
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

	/** Ends the load of a loader, if there is one. */
	synchronized void forget(Object loader, Object key) {
		Load load = find(loader, key);
		if (load != null) {
			abandon(load);
		}
	}

	/** Stops following a load, which will therefore miss invalidations and puts. */
	private void abandon(Load load) {
		load.isObsolete = true;
		load.mayHaveStored = true;
		end(load);
	}

	/**
	 * Ends a load.
	 * @return whether what the cache now has for its key may stay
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
	 * @param version the version when the change began
	 * @return tells whether somebody else has changed the key as well, up to its call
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

	/** Returns true if a key has been invalidated since a version, and rarely if not. */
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

		/** When the direct miss occurred that has begun this load. */
		volatile long missedNanos;

		private final Id id;

		private final Object thread = currentThread();

		private volatile boolean isObsolete;

		private volatile boolean mayHaveStored;

		/** Whether all puts of its thread are made by the load itself. */
		private boolean isFollowed = true;

		/** Whether its thread has put the key before the load has returned. */
		private volatile boolean hasLeaked;

		/** Whether it is obsolete only because another one has leaked. */
		private volatile boolean isSpoiled;

		private volatile boolean hasReturned;

		/** Whether {@link #obsoleteNanos} is set. */
		private volatile boolean isTimed;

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
