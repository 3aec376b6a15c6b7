package io.gossip.internal.ownership;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.Topic;
import io.gossip.internal.support.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries requests for extra runs to the owners of jobs, where they wait for their turn.
 * Only the node thread calls the methods.
 */
final class JobRequests {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.ownership");

	private static final String REMEDY = ". Ask while the application is in service, and not during its startup";

	private final RunningWork work;

	private final Topic<String> topic;

	private final Set<Key> waiting = new TreeSet<>();

	JobRequests(Scheduler scheduler, RunningWork work, Topic<String> topic) {
		this.work = work;
		this.topic = topic;
		topic.subscribe((message) -> scheduler.execute(() -> receive(Key.ofJob(message.payload()), message.sender())));
	}

	/** A successor takes requests even while it waits for the previous owner. */
	void send(Key job, CompletableFuture<Member> received) {
		Assignment assignment = this.work.assignment();
		if (assignment == null) {
			throw new IllegalStateException(
					"Cannot run " + job + ", because the node has not joined, or has left" + REMEDY);
		}
		Member owner = assignment.ownerOf(job);
		if (assignment.isAssigned(job)) {
			receive(job, assignment.self());
			received.complete(assignment.self());
		}
		else if (owner == null) {
			throw new GossipException("Cannot run " + job
					+ ", which has no owner. This instance cannot own it, because " + Objects.requireNonNullElse(
							assignment.state().ineligibleReason(), "its initial delay has not passed")
					+ REMEDY);
		}
		else {
			var unused = this.topic.sendAsync(owner, job.name())
				.thenRun(() -> received.complete(owner))
				.exceptionally((failure) -> {
					received.completeExceptionally(new GossipException("The owner of " + job + ", " + owner.name()
							+ ", has not confirmed the request. It may still run the job,"
							+ " so check its log before you ask again", failure.getCause()));
					return null;
				});
		}
	}

	private void receive(Key job, Member sender) {
		Assignment assignment = this.work.assignment();
		if (assignment != null && assignment.scopes().contains(job) && this.waiting.add(job)) {
			LOGGER.info("{} has requested an extra run of {}", sender.name(), job);
			this.work.changed();
		}
	}

	boolean take(Key job) {
		return this.waiting.remove(job);
	}

	/** A request that waited for its job to come back would run at a surprising time. */
	void dropUnassigned() {
		for (Key job : List.copyOf(this.waiting)) {
			if (!this.work.isAssigned(job)) {
				this.waiting.remove(job);
				LOGGER.info("Dropping the request to run {}, which this instance does not own any more", job);
			}
		}
	}

}
