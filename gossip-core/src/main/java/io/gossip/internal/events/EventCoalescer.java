package io.gossip.internal.events;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberEvent.Joined;
import io.gossip.MemberEvent.Recovered;
import io.gossip.MemberEvent.Removed;
import io.gossip.MemberEvent.Suspected;
import io.gossip.MemberEvent.Updated;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.jspecify.annotations.Nullable;

/**
 * Merges the events that wait for slow listeners. For each member, only those events
 * remain that lead from the state that the listeners saw last to the current one. If a
 * member joined and failed in between, the listeners see neither event. Of the events
 * about this node, the last one on each subject remains.
 */
final class EventCoalescer {

	private EventCoalescer() {
	}

	/**
	 * Merges the events in a queue. The remaining events of a member stay in order, at
	 * the place of its first event.
	 * @return how many events were removed
	 */
	static int coalesce(ArrayDeque<ClusterEvent> queue) {
		int before = queue.size();
		Map<Object, List<ClusterEvent>> bySubject = new LinkedHashMap<>();
		for (ClusterEvent event : queue) {
			if (event instanceof NodeEvent.PhaseChanged change && change.phase() == NodePhase.JOINING) {
				// This node has restarted with an empty view, so the earlier events about
				// members no longer lead anywhere.
				bySubject.keySet().removeIf(NodeId.class::isInstance);
			}
			bySubject.computeIfAbsent(subjectOf(event), (subject) -> new ArrayList<>()).add(event);
		}
		queue.clear();
		bySubject.forEach((subject, events) -> {
			if (subject instanceof NodeId) {
				Net net = new Net((MemberEvent) events.getFirst());
				events.forEach((event) -> net.add((MemberEvent) event));
				queue.addAll(net.events());
			}
			else {
				queue.add(events.getLast());
			}
		});
		return before - queue.size();
	}

	private static Object subjectOf(ClusterEvent event) {
		return switch (event) {
			case MemberEvent change -> change.member().id();
			case NodeEvent.ZoneUnreachable unreachable -> unreachable.zone();
			case NodeEvent.ZoneReachable reachable -> reachable.zone();
			// There are only a few per start, and listeners rely on each of them.
			case NodeEvent.PhaseChanged _ -> new Object();
			case NodeEvent.Isolated _, NodeEvent.Reconnected _ -> NodeEvent.Isolated.class;
			case NodeEvent.NameConflict _ -> NodeEvent.NameConflict.class;
		};
	}

	/**
	 * Collects the events of one member, and computes their net effect for the listeners.
	 */
	private static final class Net {

		/** Whether the listeners saw the member as live before these events. */
		private final boolean wasLive;

		/**
		 * Whether the listeners saw the member as suspect before these events, or null if
		 * the events do not show it.
		 */
		private @Nullable Boolean wasSuspect;

		private @Nullable Member previous;

		/**
		 * The last event that said that the member failed or left, or null if there is
		 * none.
		 */
		private @Nullable MemberEvent closing;

		private @Nullable Joined joined;

		/** The last suspicion or recovery of the current membership. */
		private @Nullable MemberEvent suspicion;

		private MemberEvent last;

		Net(MemberEvent first) {
			this.wasLive = !(first instanceof Joined);
			this.last = first;
		}

		void add(MemberEvent event) {
			this.last = event;
			switch (event) {
				case Joined opening -> {
					this.joined = opening;
					this.suspicion = null;
				}
				case Removed _ -> {
					this.closing = event;
					this.joined = null;
					this.suspicion = null;
				}
				case Suspected _, Recovered _ -> {
					this.wasSuspect = Objects.requireNonNullElse(this.wasSuspect, event instanceof Recovered);
					this.suspicion = event;
				}
				case Updated update -> {
					if (this.previous == null && this.closing == null) {
						this.previous = update.previous();
					}
				}
			}
		}

		List<MemberEvent> events() {
			List<MemberEvent> events = new ArrayList<>();
			boolean isLive = !(this.last instanceof Removed);
			if (this.wasLive && this.closing != null) {
				events.add(this.closing);
			}
			if (!isLive) {
				return events;
			}
			if (this.joined != null) {
				events.add(new Joined(this.last.member(), this.joined.incarnation()));
			}
			else if (this.previous != null && !MemberRecord.isIdentical(this.previous, this.last.member())) {
				events.add(new Updated(this.last.member(), this.last.incarnation(), this.previous));
			}
			boolean toldSuspect = this.joined == null && Boolean.TRUE.equals(this.wasSuspect);
			if (this.suspicion != null && (this.suspicion instanceof Suspected) != toldSuspect) {
				events.add(this.suspicion);
			}
			return events;
		}

	}

}
