package io.gossip.boot.autoconfigure;

import java.util.concurrent.Executor;

import io.gossip.NodePhase;
import io.gossip.node.GossipNode;

import org.springframework.context.SmartLifecycle;

/**
 * The last step of the shutdown that {@link GossipLifecycle} describes. It is a bean of
 * its own because a bean has only one phase. It must not depend on that bean, since
 * Spring would then stop it first.
 */
final class NodeShutdown implements SmartLifecycle {

	private final GossipNode node;

	NodeShutdown(GossipNode node) {
		this.node = node;
	}

	/** Runs a step of the shutdown on a thread of the node, if that is running. */
	static void inBackground(GossipNode node, Runnable step, Runnable callback) {
		Executor executor = isRunning(node) ? node.services().newTaskQueue() : Runnable::run;
		executor.execute(() -> {
			try {
				step.run();
			}
			finally {
				callback.run();
			}
		});
	}

	private static boolean isRunning(GossipNode node) {
		return node.phase() != NodePhase.STOPPED && node.phase() != NodePhase.BROKEN;
	}

	@Override
	public int getPhase() {
		return GossipLifecycle.LEAVE_PHASE;
	}

	@Override
	public void start() {
		// The node starts after the web server.
	}

	@Override
	public boolean isRunning() {
		return isRunning(this.node);
	}

	@Override
	public void stop(Runnable callback) {
		inBackground(this.node, this::stop, callback);
	}

	@Override
	public void stop() {
		this.node.leave();
		this.node.halt();
	}

}
