package io.gossip.spi;

import java.util.Objects;

import io.netty.channel.EventLoopGroup;

/**
 * Netty event loops that nodes borrow instead of starting a thread each. Nodes do not
 * shut the group down, and code that runs on a node's loop must use the {@code Async}
 * methods.
 *
 * @param group an NIO group, of which each node uses one loop
 */
public record SharedEventLoop(EventLoopGroup group) {

	public SharedEventLoop {
		Objects.requireNonNull(group, "group");
	}

}
