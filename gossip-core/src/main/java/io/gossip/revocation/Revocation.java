package io.gossip.revocation;

import java.time.Instant;

import io.gossip.internal.text.Names;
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
		if (node.isEmpty() || !Names.isValid(node)) {
			throw new IllegalArgumentException(
					"The name of a node must not be blank, and have " + Names.RULE + ": '" + node + "'");
		}
		by = Names.clean(by);
		reason = Names.clean(reason);
	}

}
