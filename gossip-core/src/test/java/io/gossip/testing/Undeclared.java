package io.gossip.testing;

/** Throws checked exceptions without declaring them, as code in Kotlin or Groovy can. */
public final class Undeclared {

	private Undeclared() {
	}

	@SuppressWarnings("unchecked")
	public static <T extends Throwable> void raise(Throwable failure) throws T {
		throw (T) failure;
	}

}
