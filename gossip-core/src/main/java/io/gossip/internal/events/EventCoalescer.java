package io.gossip.internal.events;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.gossip.Member;
import io.gossip.MembershipEvent;
import io.gossip.MembershipEvent.Conflicted;
import io.gossip.MembershipEvent.Failed;
import io.gossip.MembershipEvent.Isolated;
import io.gossip.MembershipEvent.Joined;
import io.gossip.MembershipEvent.Left;
import io.gossip.MembershipEvent.Reconnected;
import io.gossip.MembershipEvent.Recovered;
import io.gossip.MembershipEvent.Suspected;
import io.gossip.MembershipEvent.Updated;
import io.gossip.MembershipEvent.ZoneReachable;
import io.gossip.MembershipEvent.ZoneUnreachable;
import io.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Merges the events that wait for slow listeners. For each member, only those events
 * remain that lead from the state that the listeners saw last to the current state. If a
 * member joined and failed in between, the listeners see neither event. Several updates
 * of a member become one.
 */
final class EventCoalescer {

	private EventCoalescer() {
	}

	/**
	 * Merges the events in a queue. The remaining events of a member stay in order. They
	 * take the place in the queue that the first event of the member had.
	 * @param queue the events, which no listener has seen
	 * @return how many events were removed
	 */
	static int coalesce(ArrayDeque<MembershipEvent> queue) {
		int before = queue.size();
		Map<NodeId, Net> nets = new LinkedHashMap<>();
		for (MembershipEvent event : queue) {
			nets.computeIfAbsent(event.member().id(), (id) -> new Net(event)).add(event);
		}
		queue.clear();
		for (Net net : nets.values()) {
			queue.addAll(net.events());
		}
		return before - queue.size();
	}

	/**
	 * Collects the events of one member, and computes their net effect for the listeners.
	 */
	private static final class Net {

		/** Whether the listeners saw the member as live before these events. */
		private final boolean wasIn;

		/**
		 * Whether the listeners saw the member as suspect before these events, null if
		 * the events do not show it.
		 */
		private @Nullable Boolean wasSuspect;

		private @Nullable Member previous;

		/**
		 * The last event that said that the member failed or left, null if there is none.
		 */
		private @Nullable MembershipEvent closing;

		private @Nullable Joined joined;

		private @Nullable Suspected suspected;

		private @Nullable MembershipEvent recovered;

		/**
		 * The newest event of each kind about this node itself. The key is the kind, with
		 * the zone if the event has one.
		 */
		private final Map<String, MembershipEvent> aboutThisNode = new LinkedHashMap<>();

		private MembershipEvent last;

		Net(MembershipEvent first) {
			this.wasIn = !(first instanceof Joined);
			this.last = first;
		}

		void add(MembershipEvent event) {
			String kind = kindAboutThisNode(event);
			if (kind != null) {
				this.aboutThisNode.put(kind, event);
				return;
			}
			this.last = event;
			if (event instanceof Joined opening) {
				this.joined = opening;
				this.suspected = null;
				this.recovered = null;
			}
			else if (event instanceof Failed || event instanceof Left) {
				this.closing = event;
				this.joined = null;
				this.suspected = null;
				this.recovered = null;
			}
			else if (event instanceof Suspected accusation) {
				this.wasSuspect = (this.wasSuspect != null) ? this.wasSuspect : Boolean.FALSE;
				this.suspected = accusation;
				this.recovered = null;
			}
			else if (event instanceof Recovered) {
				this.wasSuspect = (this.wasSuspect != null) ? this.wasSuspect : Boolean.TRUE;
				this.suspected = null;
				this.recovered = event;
			}
			else if (event instanceof Updated update && this.previous == null && this.closing == null) {
				this.previous = update.previous();
			}
		}

		List<MembershipEvent> events() {
			List<MembershipEvent> events = new ArrayList<>();
			boolean isIn = !(this.last instanceof Failed || this.last instanceof Left);
			if (this.wasIn && this.closing != null) {
				events.add(this.closing);
			}
			if (!isIn) {
				return events;
			}
			if (this.joined != null) {
				events.add(new Joined(this.last.member(), this.joined.incarnation()));
			}
			else if (this.previous != null && !this.previous.equals(this.last.member())) {
				events.add(new Updated(this.last.member(), this.last.incarnation(), this.previous));
			}
			boolean toldSuspect = this.joined == null && Boolean.TRUE.equals(this.wasSuspect);
			if (this.suspected != null && !toldSuspect) {
				events.add(this.suspected);
			}
			else if (this.recovered != null && toldSuspect) {
				events.add(this.recovered);
			}
			events.addAll(this.aboutThisNode.values());
			return events;
		}

		/**
		 * Returns the kind of an event about this node itself, null for all other events.
		 * A newer event replaces an older one of the same kind.
		 */
		private static @Nullable String kindAboutThisNode(MembershipEvent event) {
			if (event instanceof Conflicted) {
				return "name";
			}
			if (event instanceof Isolated || event instanceof Reconnected) {
				return "company";
			}
			if (event instanceof ZoneUnreachable unreachable) {
				return "zone " + unreachable.zone();
			}
			return (event instanceof ZoneReachable reachable) ? "zone " + reachable.zone() : null;
		}

	}

}
