package io.gossip.internal.crypto;

/** Keys for tests. */
final class Keys {

	static final String CLUSTER = "orders";

	static final ClusterKey FIRST = of(3);

	static final ClusterKey SECOND = of(4);

	private Keys() {
	}

	/** Returns a key whose bytes depend on a number. */
	static ClusterKey of(int number) {
		return ClusterKey.of(secret(number), CLUSTER);
	}

	static byte[] secret(int number) {
		byte[] secret = new byte[ClusterKey.SECRET_BYTES];
		for (int i = 0; i < secret.length; i++) {
			secret[i] = (byte) (i * 7 + number);
		}
		return secret;
	}

}
