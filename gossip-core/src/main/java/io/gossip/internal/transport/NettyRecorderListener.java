package io.gossip.internal.transport;

import jdk.jfr.FlightRecorder;
import jdk.jfr.FlightRecorderListener;
import org.jspecify.annotations.Nullable;

/**
 * Removes the listener that Netty 4.2 leaves with the flight recorder, where it would
 * keep the class loader of an undeployed WAR. Netty offers no reference to it, so this
 * object is equal to it. Loading this class needs the module {@code jdk.jfr}.
 */
final class NettyRecorderListener implements FlightRecorderListener {

	private NettyRecorderListener() {
	}

	static void remove() {
		FlightRecorder.removeListener(new NettyRecorderListener());
	}

	/** Matches only the Netty of this class loader, and not that of another WAR. */
	@Override
	@SuppressWarnings("ReferenceEquality")
	public boolean equals(@Nullable Object other) {
		return other != null && other.getClass().getName().startsWith("io.netty.")
				&& other.getClass().getClassLoader() == getClass().getClassLoader();
	}

	@Override
	public int hashCode() {
		return 0;
	}

}
