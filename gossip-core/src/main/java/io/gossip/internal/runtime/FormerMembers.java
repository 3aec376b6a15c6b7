package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.internal.events.NodeListener;

/**
 * The members that this node knew before it was stopped. Its listeners outlive the
 * restart, so they must hear of those that have gone in the meantime. Only the node
 * thread calls the methods.
 */
final class FormerMembers implements NodeListener {

	private final Map<NodeId, MemberStatus> members = new TreeMap<>();

	private final PublishedState state;

	private final Consumer<MemberEvent> listeners;

	FormerMembers(PublishedState state, Consumer<MemberEvent> listeners) {
		this.state = state;
		this.listeners = listeners;
	}

	/**
	 * Adds what the previous running node knew, or had itself taken over and never
	 * reported.
	 */
	void takeOver(FormerMembers previous) {
		this.members.putAll(previous.members);
		for (MemberStatus status : previous.state.view().all()) {
			if (status.state().isLive() && !status.member().equals(previous.state.self())) {
				this.members.put(status.member().id(), status);
			}
		}
	}

	/**
	 * Reports those that are not in the view with which this node has joined. Like after
	 * a partition, a member counts as failed unless it is known to have left.
	 */
	@Override
	public void afterPhase(NodePhase phase) {
		if (phase != NodePhase.JOINED) {
			return;
		}
		this.members.forEach((id, former) -> {
			MemberState state = this.state.view().find(id).map(MemberStatus::state).orElse(MemberState.FAILED);
			if (state == MemberState.LEFT) {
				this.listeners.accept(new MemberEvent.Left(former.member(), former.incarnation()));
			}
			else if (state == MemberState.FAILED) {
				this.listeners.accept(
						new MemberEvent.Failed(former.member(), former.incarnation(), false, null, 0, Duration.ZERO));
			}
		});
		this.members.clear();
	}

}
