package io.gossip.boot.revocation;

import io.gossip.revocation.RevocationStatus;
import io.gossip.revocation.Revocations;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * A health indicator that is OUT_OF_SERVICE while this node must not serve, usually
 * because it is revoked. If the node could not read the list of revocations for a while
 * but may still serve, the health is UP, and the detail {@code confirmed} is false.
 */
class RevocationHealthIndicator extends AbstractHealthIndicator {

	/** The maximum number of node names in one detail. The endpoint shows all names. */
	private static final int MAX_NAMES = 20;

	private final Revocations revocations;

	RevocationHealthIndicator(Revocations revocations) {
		super("Health check of the revocations failed");
		this.revocations = revocations;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		RevocationStatus status = this.revocations.status();
		if (status.refusing()) {
			builder.outOfService();
		}
		else {
			builder.up();
		}
		builder.withDetail("confirmed", status.confirmed())
			.withDetail("revoked", status.list().revocations().keySet().stream().limit(MAX_NAMES).toList());
		if (status.age() != null) {
			builder.withDetail("ageMillis", status.age().toMillis());
		}
		if (!status.lost().isEmpty()) {
			builder.withDetail("lost", status.lost().stream().limit(MAX_NAMES).toList());
		}
		if (status.failure() != null) {
			builder.withDetail("problem", status.failure());
		}
	}

}
