package io.gossip.internal.ownership;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * What ownership needs from a run of the node. Only the node thread calls the methods.
 */
public interface OwnershipNode {

	ClusterView view();

	Member self();

	/** Returns whether this node sees members, but has failed to get a snapshot. */
	default boolean lacksSnapshot() {
		return false;
	}

	/**
	 * Publishes the metadata again, because {@link OwnershipRun#describe} has changed.
	 */
	void publishMetadata();

	/** Sends this node's record straight to a member that may not have heard of it. */
	void introduceTo(Member receiver);

	/** Sends a message over TCP, and ignores any failure. */
	void send(Member receiver, byte[] payload);

	void sendHeartbeats(List<Member> members);

	/** Returns when the last heartbeat that a member answered was sent, or null. */
	@Nullable Long reachedNanos(Member member);

	/**
	 * Writes the records of jobs to the state directory, if there is one.
	 * @return completes when they have been written, or the attempt has failed
	 */
	CompletableFuture<Void> saveJobs(Supplier<List<byte[]>> entries);

}
