package io.gossip.boot.discovery;

import java.util.concurrent.CompletableFuture;

import io.gossip.boot.lifecycle.NodeStarter;
import io.gossip.spi.NodeServices;

/** Makes a lookup work while the context is still starting, as in a constructor. */
record FirstLookup(NodeServices services, NodeStarter starter) {

	/** Blocks until the node has tried to join, and returns at once from then on. */
	void prepare() {
		this.starter.startOnDemand();
	}

	/** Like {@link #prepare()}, but without blocking. */
	CompletableFuture<Void> prepareAsync() {
		return this.starter.isStarting() ? CompletableFuture.runAsync(this::prepare, this.services.newTaskQueue())
				: CompletableFuture.completedFuture(null);
	}

}
