package io.gossip.internal.feature.ownership;

import java.io.DataInput;
import java.io.IOException;
import java.util.Collection;
import java.util.Objects;

import io.gossip.Ownership;
import io.gossip.internal.support.DataStreams;
import io.gossip.internal.text.Names;

/**
 * Something that has one owner. Jobs and the keys of {@link Ownership} have separate
 * namespaces.
 */
record Key(boolean isJob, String name) implements Comparable<Key> {

	/**
	 * Stands for all keys that are not jobs, because nobody declares those one by one.
	 */
	static final Key UNDECLARED = new Key(false, "");

	private static final int MAX_CHARS = 200;

	/** An abbreviated key also has three dots and a hash. */
	private static final int MAX_ABBREVIATED_CHARS = MAX_CHARS + 3 + 16;

	private static final int MAX_LISTED = 10;

	/** Returns a key of the application, abbreviated so that it fits into a report. */
	static Key of(String name) {
		Objects.requireNonNull(name, "key");
		return new Key(false, (name.length() <= MAX_CHARS) ? name
				: name.substring(0, MAX_CHARS) + "..." + Long.toHexString(KeyOwner.hash(name)));
	}

	static Key ofJob(String name) {
		return new Key(true, name);
	}

	static Key read(DataInput in) throws IOException {
		return in.readBoolean() ? ofJob(DataStreams.readText(in, "job", Names::isJob))
				: new Key(false, DataStreams.readText(in, "key", (name) -> name.length() <= MAX_ABBREVIATED_CHARS));
	}

	/** Returns the first few of some keys, for a message. */
	static String list(Collection<Key> keys) {
		return Names.list(keys, MAX_LISTED);
	}

	/** Returns what an instance must have declared in order to own this key. */
	Key scope() {
		return this.isJob ? this : UNDECLARED;
	}

	@Override
	public int compareTo(Key other) {
		return (this.isJob != other.isJob) ? (this.isJob ? -1 : 1) : this.name.compareTo(other.name);
	}

	@Override
	public String toString() {
		return (this.isJob ? "job '" : "key '") + Names.clean(this.name) + "'";
	}

}
