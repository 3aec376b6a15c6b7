package io.gossip.internal.feature.topics;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.gossip.ClusterView;
import io.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * How topics reach other members. Only the node thread calls the methods, which never
 * throw because of the network or a limit.
 */
public interface Messenger {

	/**
	 * Throws an {@link IllegalStateException} unless this node is a member.
	 * @param action what the caller wants, for the message
	 */
	void checkJoined(String action);

	Member self();

	ClusterView view();

	/** Gossips a small message to all members, unless a limit prevents that. */
	void broadcast(String topic, byte[] payload);

	/** Returns whether a message over TCP would arrive as soon as a datagram. */
	boolean isConnected(Member member);

	/** Sends a message, over TCP or UDP, to each of some members that can take it. */
	void sendToEach(List<Member> receivers, boolean asDatagram, String topic, byte[] payload);

	/**
	 * Sends a message over TCP.
	 * @param topic the topic, or null for a {@link Control} message
	 * @return completes when the message has been written, or fails
	 */
	CompletableFuture<Void> send(Member receiver, @Nullable String topic, byte[] payload);

	/** Counts the messages of a batch beyond the first, for which its frame counts. */
	void countBatched(int sent, int received);

	/**
	 * Counts published messages that this node is known to have lost.
	 * @param isUnreachable whether the publisher has not answered, which has warnings of
	 * its own. Otherwise this node has fallen behind, and warns of that.
	 */
	void reportLost(String topic, Member publisher, long count, boolean isUnreachable);

	/** Counts a message as lost, and warns. Any thread may call this method. */
	void reportUndecodable(String topic, Member sender, Throwable cause);

}
