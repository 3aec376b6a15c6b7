package io.gossip.revocation;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.GossipException;
import io.gossip.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The revoked nodes of a cluster. The store keeps the list as a single text document, so
 * that every read is consistent. Writers use optimistic locking:
 * {@link RevocationStore#replace} fails if the version has changed.
 */
public final class RevocationList {

	/**
	 * The maximum size of the text in bytes, which is the capacity of a MySQL TEXT
	 * column.
	 */
	public static final int MAX_BYTES = 65_535;

	/** The empty list of a store that has never been written to. */
	public static final RevocationList NONE = new RevocationList(0, Collections.emptySortedMap());

	private static final int FIELDS = 4;

	private final long version;

	private final SortedMap<String, Revocation> revocations;

	/**
	 * Only the library creates this type.
	 * @hidden
	 */
	@Internal
	public RevocationList(long version, SortedMap<String, Revocation> revocations) {
		this.version = version;
		this.revocations = Collections.unmodifiableSortedMap(new TreeMap<>((Map<String, Revocation>) revocations));
	}

	/**
	 * Returns the version, which increases by one with each replacement, or 0 if no list
	 * has been stored yet.
	 */
	@JsonProperty
	public long version() {
		return this.version;
	}

	/** Returns an unmodifiable map of the revocations by node name. */
	@JsonProperty
	public SortedMap<String, Revocation> revocations() {
		return this.revocations;
	}

	/**
	 * Returns the stored form of the list: one line per node, with its name, the time,
	 * the author and the reason separated by tabs. Trailing tabs are omitted, so that a
	 * list that was edited by hand does not grow.
	 */
	public String text() {
		StringBuilder text = new StringBuilder();
		this.revocations.values().forEach((each) -> {
			String since = (each.since() != null) ? each.since().toString() : "";
			String line = String.join("\t", each.node(), since, each.by(), each.reason());
			text.append(line.stripTrailing()).append('\n');
		});
		return text.toString();
	}

	/**
	 * Parses the stored form of a list. To allow editing by hand, every field but the
	 * node name is optional, and blank lines and byte order marks are ignored.
	 * @param version the version of the text
	 * @param text the text
	 * @throws GossipException if the text is too long or has a line that is not valid
	 */
	public static RevocationList parse(long version, String text) {
		if (text.length() > MAX_BYTES) {
			throw new GossipException("The list of revocations has more than " + MAX_BYTES + " characters");
		}
		SortedMap<String, Revocation> revocations = new TreeMap<>();
		text.lines()
			.map((line) -> line.replaceFirst("^\uFEFF", ""))
			.filter((line) -> !line.isBlank())
			.forEach((line) -> {
				Revocation revocation = revocation(line);
				revocations.put(revocation.node(), revocation);
			});
		return new RevocationList(version, revocations);
	}

	private static Revocation revocation(String line) {
		String[] fields = line.split("\t", FIELDS);
		try {
			return new Revocation(fields[0].strip(), instant(field(fields, 1)), field(fields, 2), field(fields, 3));
		}
		catch (DateTimeException | IllegalArgumentException ex) {
			throw new GossipException("The list of revocations has the line '" + line + "', which must be the name of a"
					+ " node, a time with an offset such as 2026-01-31T12:00:00Z, a person and a reason,"
					+ " separated by tabs", ex);
		}
	}

	private static String field(String[] fields, int index) {
		return (index < fields.length) ? fields[index].strip() : "";
	}

	/** PostgreSQL prints a space instead of the T, and an offset without minutes. */
	private static @Nullable Instant instant(String text) {
		return text.isEmpty() ? null : Instant.parse(text.replaceFirst(" ", "T").replaceFirst("[+-]\\d\\d$", "$0:00"));
	}

	/** Returns whether a node is revoked. */
	public boolean isRevoked(String node) {
		return this.revocations.containsKey(node);
	}

	/**
	 * Returns the next version, in which a node is revoked, or this one if it has the
	 * same revocation already.
	 * @throws GossipException.LimitReached if the text would be too long
	 */
	RevocationList with(Revocation revocation) {
		if (revocation.equals(this.revocations.get(revocation.node()))) {
			return this;
		}
		SortedMap<String, Revocation> changed = new TreeMap<>((Map<String, Revocation>) this.revocations);
		changed.put(revocation.node(), revocation);
		RevocationList next = new RevocationList(this.version + 1, changed);
		int bytes = next.text().getBytes(StandardCharsets.UTF_8).length;
		if (bytes > MAX_BYTES) {
			throw new GossipException.LimitReached("revocations",
					"The list of revocations would have " + bytes + " bytes, and the limit is " + MAX_BYTES
							+ ". Reinstate" + " nodes that do not exist any more, or give a shorter reason.");
		}
		return next;
	}

	/**
	 * Returns the next version, in which a node is not revoked, or this one if it is not
	 * revoked now.
	 */
	RevocationList without(String node) {
		if (!isRevoked(node)) {
			return this;
		}
		SortedMap<String, Revocation> changed = new TreeMap<>((Map<String, Revocation>) this.revocations);
		changed.remove(node);
		return new RevocationList(this.version + 1, changed);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof RevocationList that && this.version == that.version
				&& this.revocations.equals(that.revocations);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.version, this.revocations);
	}

	@Override
	public String toString() {
		return "RevocationList[version=" + this.version + ", revocations=" + this.revocations + "]";
	}

}
