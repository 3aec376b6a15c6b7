package io.gossip.boot.lifecycle;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.NodePhase;
import io.gossip.Subscription;
import io.gossip.boot.properties.Deployment;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;

/**
 * Warns if an application has been deployed with the seeds of a laptop, which makes each
 * replica a healthy cluster of one. The first member to join ends the warning for good,
 * because a node that the others name as their seed needs no seeds itself.
 */
final class LoneReplicaWarning {

	private static final Duration DELAY = Duration.ofSeconds(20);

	private static final String TEXT = "This instance is deployed, but cannot find other replicas, because it has no"
			+ " seeds beyond localhost. Every replica runs all jobs and misses the others' cache evictions. Set"
			+ " gossip.seeds to a DNS name or hosts that lead to the replicas, and give them all the same"
			+ " gossip.security.key. Do so even for one replica if two overlap in a rolling update. If the whole"
			+ " cluster runs on this machine and shares its localhost, set spring.main.cloud-platform=none instead.";

	private final GossipNode node;

	/** The only place where the fields below are used. */
	private final NodeServices.TaskQueue queue;

	private @Nullable Subscription timer;

	private boolean hasMetMember;

	LoneReplicaWarning(GossipNode node) {
		this.node = node;
		this.queue = node.services().newTaskQueue();
	}

	static boolean appliesTo(GossipNode node, Environment environment) {
		return node.lacksRemoteSeeds() && Deployment.isLikely(environment);
	}

	/** Begins to watch the node, which may be running already. */
	void watch() {
		this.node.services()
			.subscribe((event) -> this.queue.execute(() -> review(event instanceof MemberEvent.Joined)));
		this.queue.execute(() -> review(this.node.cluster().view().size() > 1));
	}

	private void review(boolean seesMember) {
		if (seesMember) {
			this.hasMetMember = true;
			this.node.services().warn(TEXT, null);
		}
		NodePhase phase = this.node.phase();
		boolean isWaiting = !this.hasMetMember && (phase == NodePhase.JOINING || phase == NodePhase.JOINED);
		if (isWaiting && this.timer == null) {
			this.timer = this.queue.schedule(DELAY, this::warn);
		}
		else if (!isWaiting && this.timer != null) {
			this.timer.close();
			this.timer = null;
		}
	}

	private void warn() {
		// The timer may have been cancelled while this task was already in the queue.
		if (this.timer != null) {
			this.node.services().warn(TEXT, TEXT);
		}
	}

}
