package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.NodePhase;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.support.Scheduler;

/**
 * Notices that this cluster has merged with an unrelated one: members appear that have
 * been running for minutes, as this node has, and no member that it knew before returns
 * with them, as one would after a partition. Only the node thread calls the methods.
 */
final class ClusterMergeDetector {

	private static final Duration ESTABLISHED = Duration.ofMinutes(2);

	/** The time in which the members of another cluster or partition arrive. */
	private static final long ARRIVAL_NANOS = TimeUnit.SECONDS.toNanos(15);

	private final Scheduler scheduler;

	private final Consumer<List<Member>> onMerged;

	private final List<Member> strangers = new ArrayList<>();

	/** Until this time, unknown members are explained by a join or a partition. */
	private long explainedNanos;

	ClusterMergeDetector(Scheduler scheduler, Consumer<List<Member>> onMerged) {
		this.scheduler = scheduler;
		this.onMerged = onMerged;
		onSelfJoined();
	}

	void onSelfJoined() {
		this.explainedNanos = this.scheduler.nanoTime() + ESTABLISHED.toNanos();
	}

	/**
	 * Handles a member that has joined.
	 * @param before the view before that
	 */
	void onJoined(Member member, ClusterView before, GossipEngine engine) {
		long nowNanos = this.scheduler.nanoTime();
		if (this.strangers.isEmpty() && this.explainedNanos - nowNanos >= ARRIVAL_NANOS) {
			// Nothing would follow, and the lookup sorts the view.
			return;
		}
		Optional<MemberStatus> known = before.find(member.id());
		if (known.isPresent() && known.get().member().startId() == member.startId()) {
			this.strangers.clear();
			this.explainedNanos = nowNanos + Math.max(this.explainedNanos - nowNanos, ARRIVAL_NANOS);
		}
		else if (known.isEmpty() && engine.phase() == NodePhase.JOINED && nowNanos - this.explainedNanos > 0
				&& engine.stateAge(nowNanos, member).compareTo(ESTABLISHED) > 0) {
			if (this.strangers.isEmpty()) {
				this.scheduler.schedule(ARRIVAL_NANOS, this::report);
			}
			this.strangers.add(member);
		}
	}

	private void report() {
		if (!this.strangers.isEmpty()) {
			this.onMerged.accept(List.copyOf(this.strangers));
			this.strangers.clear();
		}
	}

}
