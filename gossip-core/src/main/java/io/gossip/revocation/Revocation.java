package io.gossip.revocation;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * An entry of the {@link RevocationList}: a node that must not serve.
 *
 * @param node the name of the node
 * @param since when it was revoked, null if the {@link RevocationStore} does not know
 * @param by who revoked it: a person or the name of a node; empty if unknown
 * @param reason why it was revoked, empty if unknown
 */
public record Revocation(String node, @Nullable Instant since, String by, String reason) {

	/**
	 * Removes control characters, because the store keeps each revocation as a line.
	 */
	public Revocation {
		if (node.isBlank() || !node.equals(oneLine(node))) {
			throw new IllegalArgumentException("The name of a node must not be blank, begin or end with a space, or"
					+ " contain control characters: '" + node + "'");
		}
		by = oneLine(by);
		reason = oneLine(reason);
	}

	private static String oneLine(String text) {
		return text.replaceAll("\\p{Cntrl}+", " ").strip();
	}

}
