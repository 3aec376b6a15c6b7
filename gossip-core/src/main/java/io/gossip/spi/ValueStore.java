package io.gossip.spi;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A place in which the cluster values outlast all members, and which several of them may
 * share. It keeps one opaque entry of at most 531 bytes for each key. The methods may
 * block, and {@code toString()} names the place in messages, as in "the table x".
 */
public interface ValueStore {

	/**
	 * Reads all entries, without creating anything.
	 * @throws IOException with the cause and, if it is known, the remedy
	 */
	Saved read() throws IOException;

	/**
	 * Replaces the entries with the result of a merge. A concurrent update must not be
	 * lost, so the store either keeps others out or reads and merges again. It writes
	 * nothing if the merge changes nothing.
	 * @param merge receives the stored entries
	 * @throws IOException with the cause and, if it is known, the remedy
	 */
	void update(Function<List<byte[]>, Merged> merge) throws IOException;

	/**
	 * The store can be reached, but refuses the request until somebody changes its
	 * set-up, as for a missing table or permission.
	 */
	final class Refusal extends IOException {

		private static final long serialVersionUID = 1L;

		public Refusal(String message, Throwable cause) {
			super(message, cause);
		}

	}

	/**
	 * The content of a store.
	 *
	 * @param entries the entries, in any order
	 * @param time when the last of them was saved
	 */
	record Saved(List<byte[]> entries, Instant time) {

		public static final Saved NONE = new Saved(List.of(), Instant.EPOCH);

		/** Returns the entries of two stores together. */
		public Saved and(Saved other) {
			return new Saved(Stream.concat(this.entries.stream(), other.entries.stream()).toList(),
					this.time.isAfter(other.time) ? this.time : other.time);
		}

	}

	/**
	 * What a store is to keep.
	 *
	 * @param entries the entry of each key
	 * @param forgotten the keys whose stored entries are no longer needed
	 */
	record Merged(Map<String, byte[]> entries, Set<String> forgotten) {
	}

}
