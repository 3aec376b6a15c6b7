package io.gossip.boot.revocation;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationStatus;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The revocations as this node knows them.
 *
 * @param version the version of the list. Nodes with the same version know the same
 * revocations
 * @param confirmed whether this node has read the list within
 * {@code gossip.revocation.max-age}
 * @param ageMillis the age of the list, or null if this node has never read it
 * @param refusing whether this node answers requests with status 503
 * @param revoked the revoked nodes
 * @param lost the names of nodes whose revocation the store has lost, for example because
 * an old backup was restored. They are no longer revoked
 * @param problem why the last read failed, or null if it succeeded
 */
record RevocationsDescriptor(long version, boolean confirmed, @Nullable Long ageMillis, boolean refusing,
		List<RevokedNode> revoked, List<String> lost, @Nullable String problem) implements OperationResponseBody {

	/**
	 * A revoked node.
	 *
	 * @param node its name
	 * @param member whether there is a member with this name
	 * @param since since when it is revoked, or null if unknown
	 * @param by who revoked it
	 * @param reason why
	 */
	record RevokedNode(String node, boolean member, @Nullable Instant since, String by, String reason) {

		static RevokedNode of(Revocation revocation, Predicate<String> isMember) {
			return new RevokedNode(revocation.node(), isMember.test(revocation.node()), revocation.since(),
					revocation.by(), revocation.reason());
		}

	}

	static RevocationsDescriptor of(RevocationStatus status, Predicate<String> isMember) {
		return new RevocationsDescriptor(status.list().version(), status.confirmed(),
				(status.age() != null) ? status.age().toMillis() : null, status.refusing(),
				status.list()
					.revocations()
					.values()
					.stream()
					.map((revocation) -> RevokedNode.of(revocation, isMember))
					.toList(),
				status.lost(), status.failure());
	}

}
