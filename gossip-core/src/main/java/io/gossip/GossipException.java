package io.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Reports a condition that the caller could not have prevented, such as an unreachable
 * member. Bad arguments and calls at the wrong time throw the JDK's usual exceptions.
 */
public class GossipException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception.
	 * @param message what failed, which value broke which rule, and what to do
	 */
	public GossipException(String message) {
		super(message);
	}

	/**
	 * Creates an exception with a cause.
	 * @param message what failed, which value broke which rule, and what to do
	 * @param cause the cause
	 */
	public GossipException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

	/** Thrown if the node cannot bind its gossip port. */
	public static final class PortInUse extends GossipException {

		private static final long serialVersionUID = 1L;

		private final int port;

		/**
		 * Creates an exception for a port that cannot be bound.
		 * @param port the port
		 * @param message what was tried, and what to do
		 * @param cause the cause
		 */
		public PortInUse(int port, String message, @Nullable Throwable cause) {
			super(message, cause);
			this.port = port;
		}

		/** Returns the port, or the first port of the range if a range was tried. */
		public int port() {
			return this.port;
		}

	}

	/**
	 * Thrown if a call, such as {@link ClusterValues#put}, would exceed a rate or size
	 * limit.
	 */
	public static final class LimitReached extends GossipException {

		private static final long serialVersionUID = 1L;

		private final String limit;

		/**
		 * Creates an exception for a limit that is reached.
		 * @param limit the name of the limit, such as
		 * {@code advanced.limits.max-queued-broadcasts}
		 * @param message what was tried, and what to do
		 */
		public LimitReached(String limit, String message) {
			super(message);
			this.limit = limit;
		}

		/**
		 * Returns the name of the limit, such as
		 * {@code advanced.limits.max-queued-broadcasts}.
		 */
		public String limit() {
			return this.limit;
		}

	}

	/** Thrown if another live process in the cluster uses this node's name. */
	public static final class NameConflict extends GossipException {

		private static final long serialVersionUID = 1L;

		/**
		 * Creates an exception for a name conflict.
		 * @param message which other node has the name, and what to do
		 */
		public NameConflict(String message) {
			super(message);
		}

	}

	/**
	 * Thrown if the node cannot join because a seed uses a different key or does not
	 * trust its certificate.
	 */
	public static final class NotTrusted extends GossipException {

		private static final long serialVersionUID = 1L;

		/**
		 * Creates an exception for a node whose seeds do not trust it.
		 * @param message which seed has another key or does not trust the certificate,
		 * and what to do
		 */
		public NotTrusted(String message) {
			super(message);
		}

	}

}
