package io.gossip.revocation;

/**
 * What an instance does if it could not read the revocations for too long, and does not
 * know whether it is revoked itself.
 */
public enum WhenUnconfirmed {

	/**
	 * It serves on. If the store fails, all instances stay available, but a revocation
	 * may be enforced late.
	 */
	SERVE,

	/**
	 * It refuses requests as if it were revoked. No revoked instance serves for long, but
	 * if the store fails, all instances stop.
	 */
	REFUSE

}
