package io.gossip.revocation;

import java.time.Instant;

import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the {@link RevocationList}, which names a node that must not serve
 * requests.
 *
 * @param node the name of the node
 * @param since when it was revoked, or null if the {@link RevocationStore} has no record
 * of that
 * @param by the person or node that revoked it, or empty if unknown
 * @param reason why it was revoked, or empty if unknown
 */
public record Revocation(String node, @Nullable Instant since, String by, String reason) {

	/**
	 * Removes control characters, because the store keeps each revocation on one line.
	 * @throws IllegalArgumentException if the name of the node is blank or invalid
	 */
	public Revocation {
		if (node.isEmpty() || !Names.isValid(node)) {
			throw new IllegalArgumentException(
					"The name of a node must not be blank, and have " + Names.RULE + ": '" + node + "'");
		}
		by = Names.clean(by);
		reason = Names.clean(reason);
	}

}
