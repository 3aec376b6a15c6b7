package io.gossip.internal.transport;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOutboundInvoker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes channels without waiting until they are closed. If closing fails, this is only
 * logged.
 */
final class ClosedQuietly {

	private static final Logger LOGGER = LoggerFactory.getLogger(ClosedQuietly.class);

	private static final ChannelFutureListener ON_CLOSED = ClosedQuietly::closed;

	private ClosedQuietly() {
	}

	static void close(ChannelOutboundInvoker channel) {
		channel.close().addListener(ON_CLOSED);
	}

	private static void closed(ChannelFuture future) {
		if (!future.isSuccess()) {
			LOGGER.debug("A channel did not close", future.cause());
		}
	}

}
