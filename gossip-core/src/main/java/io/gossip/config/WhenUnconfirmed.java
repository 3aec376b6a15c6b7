package io.gossip.config;

/**
 * What an instance does if it has not been able to read the revocation store for
 * {@link Settings#REVOCATION_MAX_AGE}, and so cannot confirm that it is not revoked.
 */
public enum WhenUnconfirmed {

	/**
	 * Continue to serve with the last known list. All instances stay available during an
	 * outage of the store, but a revocation may be enforced late.
	 */
	SERVE,

	/**
	 * Refuse requests as if the instance were revoked. This limits how long a revoked
	 * instance can keep serving, but an outage of the store takes all instances out of
	 * service.
	 */
	REFUSE

}
