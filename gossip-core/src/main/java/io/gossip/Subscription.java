package io.gossip;

/** A handle for a registration, such as a listener. Close it to unregister. */
@FunctionalInterface
public interface Subscription extends AutoCloseable {

	/**
	 * Ends the registration. A call to the listener that is already in progress may still
	 * finish, and a {@linkplain Ownership#watch(String, java.util.function.Consumer)
	 * watch} still reports the loss of a key that it has gained. Closing a subscription
	 * again has no effect.
	 */
	@Override
	void close();

}
