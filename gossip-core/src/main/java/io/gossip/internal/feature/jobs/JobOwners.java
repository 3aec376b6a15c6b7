package io.gossip.internal.feature.jobs;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * What pauses, requests and the status of jobs need from ownership, throughout the life
 * of a node. Any thread may call the methods, unless noted.
 */
public interface JobOwners {

	/** Returns who owns a job now, or null if this node is not a member. */
	@Nullable Placement placementOf(String job);

	/** Returns the jobs that the other instances of the service declare. */
	Stream<String> declaredByOthers();

	/** Returns the record with an {@link JobRecord#id()}, such as the name of a job. */
	@Nullable JobRecord recordOf(String id);

	/** Returns whether a job is running in this process. */
	boolean isRunning(String job);

	/** Returns the jobs whose runs have been permitted, but have not begun yet. */
	Set<String> starting();

	/** Completes when a condition holds, or at the timeout. Only for the node thread. */
	CompletableFuture<Void> when(BooleanSupplier condition, Duration timeout);

	/** Lets the node check again what it has to do. */
	void changed();

	/** What this node knows about the owner of one job, at one moment. */
	interface Placement {

		Member self();

		/** Returns the instance that is to own the job, perhaps after a handover. */
		@Nullable Member assignee();

		default boolean isAssignedHere() {
			return self().equals(assignee());
		}

		/** Returns the owner, or null if there is none or this node cannot know it. */
		@Nullable Member owner();

		/** Returns why this instance can own nothing, or null if it can. */
		@Nullable String ineligibleReason();

		/** Returns whether this instance is about to become a candidate. */
		boolean awaitsPeers();

		/** Returns whether only an initial delay keeps the job from having an owner. */
		boolean awaitsInitialDelay();

		/** Returns whether it is certain that no instance can begin a run. */
		boolean isIdle();

		/** Returns whether the instance that began a run is still at it. */
		boolean isRunning(JobRecord record);

		/**
		 * Returns the terms of the other instances that declare the job and are present.
		 */
		Map<Member, JobTerms> terms();

		/** Like {@link #terms()}, but with the instances that have just failed. */
		Stream<JobTerms> allTerms();

	}

}
