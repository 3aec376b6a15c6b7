package io.gossip.internal.topics;

import java.util.concurrent.CompletableFuture;

import io.gossip.GossipException;
import io.gossip.Member;

/** What topics need of the engine. Only the node thread calls the methods. */
public interface Messenger {

	/**
	 * Queues a broadcast.
	 * @throws IllegalStateException if the node is not a member
	 * @throws GossipException if a limit is reached
	 */
	void broadcast(String topic, byte[] payload);

	/**
	 * Sends a direct message. It throws like {@link #broadcast}.
	 * @param written completes when the message has been written to the connection
	 */
	void send(Member receiver, String topic, byte[] payload, CompletableFuture<Void> written);

}
