package io.gossip.internal.seeds;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the result of the last successful lookup of each name. If a later lookup of
 * the name fails, the remembered result is used. If a whole search for seeds no longer
 * looks up a name, the result for that name is forgotten.
 *
 * @param <T> the type of the results, such as addresses; a lookup may find several
 */
final class LastFound<T> {

	private Map<String, List<T>> before = Map.of();

	private Map<String, List<T>> now = new HashMap<>();

	/** Begins the next search for seeds, which may look up many names. */
	void next() {
		this.before = this.now;
		this.now = new HashMap<>();
	}

	/** Records and returns what a lookup found. */
	List<T> found(String name, List<T> found) {
		this.now.put(name, found);
		return found;
	}

	/**
	 * Returns the last known result for a name whose lookup failed, an empty list if
	 * there is none.
	 */
	List<T> notFound(String name) {
		return this.now.computeIfAbsent(name, (any) -> this.before.getOrDefault(name, List.of()));
	}

}
