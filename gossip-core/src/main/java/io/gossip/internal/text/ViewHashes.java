package io.gossip.internal.text;

/** The form in which endpoints, health checks, logs and metrics show a view hash. */
public final class ViewHashes {

	private ViewHashes() {
	}

	/**
	 * Shortens a view hash to seven digits, so that it fits into a gauge. Two different
	 * views then collide with a probability of one in nine million, so code must compare
	 * the full hashes.
	 */
	public static String format(long hash) {
		return Long.toString(1_000_000 + Long.remainderUnsigned(hash, 9_000_000));
	}

}
