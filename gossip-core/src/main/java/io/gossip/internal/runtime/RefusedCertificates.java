package io.gossip.internal.runtime;

import java.util.Set;

/**
 * The certificates that a node refuses although it trusts their authority.
 *
 * @param revoked the names that are known to be revoked
 * @param isAll whether the node admits nobody, because it cannot tell who is revoked
 */
public record RefusedCertificates(Set<String> revoked, boolean isAll) {

	static final RefusedCertificates ALL = new RefusedCertificates(Set.of(), /* isAll= */ true);

	static RefusedCertificates of(Set<String> revoked) {
		return new RefusedCertificates(Set.copyOf(revoked), /* isAll= */ false);
	}

}
