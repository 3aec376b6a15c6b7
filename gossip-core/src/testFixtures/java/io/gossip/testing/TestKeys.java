package io.gossip.testing;

/** Two valid encryption keys with different ids. */
public final class TestKeys {

	public static final String KEY = "AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=";

	public static final String OTHER_KEY = "BAsSGSAnLjU8Q0pRWF9mbXR7gomQl56lrLO6wcjP1t0=";

	private TestKeys() {
	}

}
