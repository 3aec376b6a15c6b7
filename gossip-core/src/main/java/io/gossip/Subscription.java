package io.gossip;

/** A registration, such as that of a listener, which ends when it is closed. */
@FunctionalInterface
public interface Subscription extends AutoCloseable {

	/**
	 * Ends the registration. A call to the listener that is already in progress may still
	 * finish. Closing a subscription again has no effect.
	 */
	@Override
	void close();

}
