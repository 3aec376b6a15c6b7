package io.gossip.demo;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.gossip.boot.GossipNodeBuilderCustomizer;
import io.gossip.node.GossipNode;
import io.gossip.spi.SharedEventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;

/**
 * Imitates a long garbage collection pause. It lends the node an event loop, so that it
 * can block the thread on which the node answers probes.
 */
class DemoPause implements GossipNodeBuilderCustomizer, AutoCloseable {

	private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1,
			new DefaultThreadFactory("gossip-demo", true), NioIoHandler.newFactory());

	@Override
	public void customize(GossipNode.Builder builder) {
		builder.eventLoop(new SharedEventLoop(this.loop));
	}

	void begin(Duration pause) {
		this.loop.execute(() -> {
			try {
				Thread.sleep(pause.toMillis());
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		});
	}

	/** Spring created this bean before the node, and therefore closes it afterwards. */
	@Override
	public void close() {
		var _ = this.loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
	}

}
