package io.gossip.simulator.internal.invariant;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.simulator.internal.world.Invariant;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;

/**
 * Checks the events of a node about each member. They follow the member's life cycle,
 * each is about the instance that the node last reported, a running instance never
 * leaves, and no instance returns after the node has seen it replaced.
 */
final class EventsAreLegal implements Invariant {

	/** By node: what the events of its current process have said about each member. */
	private final Map<Integer, Map<NodeId, Story>> stories = new TreeMap<>();

	@Override
	public void beforeStop(World world, Node node) {
		this.stories.remove(node.index());
	}

	@Override
	public @Nullable String onEvent(World world, Node observer, ClusterEvent any) {
		if (!(any instanceof MemberEvent event) || !observer.isRunning() || !Watched.includes(world, observer)) {
			return null;
		}
		Member member = event.member();
		Story story = this.stories.computeIfAbsent(observer.index(), (node) -> new TreeMap<>())
			.computeIfAbsent(member.id(), (id) -> new Story(event));
		Node subject = world.node(member.id());
		boolean isRunning = subject != null && subject.isStaying()
				&& subject.engine().self().startId() == member.startId();
		String violation = story.add(event);
		if (violation == null && event instanceof MemberEvent.Left && isRunning) {
			violation = "it is still running";
		}
		if (violation == null && story.replaced.contains(member.startId())
				&& !AccusationsAreFinal.mayHaveForgotten(world)) {
			violation = "that instance has been replaced";
		}
		return (violation != null) ? observer.name() + " emits " + event + ", but " + violation : null;
	}

	/** What one node has reported about one member. */
	private static final class Story {

		private final Set<Integer> replaced = new TreeSet<>();

		private MemberState state;

		private int startId;

		/** A node that starts with a complete view reports no member as joined. */
		private Story(MemberEvent first) {
			this.state = (first instanceof MemberEvent.Joined) ? MemberState.LEFT : MemberState.ALIVE;
			this.startId = before(first).startId();
		}

		private static Member before(MemberEvent event) {
			return (event instanceof MemberEvent.Updated update) ? update.previous() : event.member();
		}

		private @Nullable String add(MemberEvent event) {
			MemberState next = after(event);
			if (next == null) {
				return "the member was " + this.state;
			}
			if (this.state.isLive() && before(event).startId() != this.startId) {
				return "it last reported another instance";
			}
			if (event.member().startId() != this.startId) {
				this.replaced.add(this.startId);
			}
			this.state = next;
			this.startId = event.member().startId();
			return null;
		}

		/** Returns the state after an event, or null if the event cannot happen now. */
		private @Nullable MemberState after(MemberEvent event) {
			if (!this.state.isLive()) {
				return (event instanceof MemberEvent.Joined) ? MemberState.ALIVE : null;
			}
			return switch (event) {
				case MemberEvent.Joined _ -> null;
				case MemberEvent.Suspected _ -> (this.state == MemberState.ALIVE) ? MemberState.SUSPECT : null;
				case MemberEvent.Recovered _ -> (this.state == MemberState.SUSPECT) ? MemberState.ALIVE : null;
				case MemberEvent.Updated _ -> this.state;
				case MemberEvent.Failed _ -> MemberState.FAILED;
				case MemberEvent.Left _ -> MemberState.LEFT;
			};
		}

	}

}
