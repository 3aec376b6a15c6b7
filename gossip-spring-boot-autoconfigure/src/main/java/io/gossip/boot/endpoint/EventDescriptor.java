package io.gossip.boot.endpoint;

import java.time.Instant;

import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberStatus;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.spi.Formats;
import org.jspecify.annotations.Nullable;

/**
 * A recent event with its cause.
 *
 * @param time when this node learned of the event
 * @param kind the kind of event, such as {@code Failed}
 * @param member the name of the member that the event is about
 * @param id the identity of that member
 * @param incarnation the incarnation of that member after the change
 * @param accuser the member that first suspected the member of the event: its name, or
 * its identity if this node does not know the name; null if the event has no accuser
 * @param confirmations how many other members confirmed the suspicion, or null if the
 * event is no failure
 * @param suspectedMillis how long this node suspected the member, or null if the event is
 * no failure
 * @param change what changed: {@code restart} or {@code content} of an update, the zone
 * of a zone event, or the address of another process with the name of this node; null for
 * other events
 * @param viewHash the view hash of this node when it handled the event
 */
record EventDescriptor(Instant time, String kind, String member, String id, long incarnation, @Nullable String accuser,
		@Nullable Integer confirmations, @Nullable Long suspectedMillis, @Nullable String change, String viewHash) {

	static EventDescriptor of(ClusterEvent event, Instant time, ClusterView view, Member self) {
		String accuser = null;
		Integer confirmations = null;
		Long suspectedMillis = null;
		String change = null;
		if (event instanceof MemberEvent.Suspected suspected) {
			accuser = name(suspected.accuser(), view);
		}
		else if (event instanceof MemberEvent.Failed failed) {
			accuser = (failed.accuser() != null) ? name(failed.accuser(), view) : null;
			confirmations = failed.confirmations();
			suspectedMillis = failed.suspectedFor().toMillis();
		}
		else if (event instanceof MemberEvent.Updated updated) {
			change = updated.isRestart() ? "restart" : "content";
		}
		else if (event instanceof NodeEvent.NameConflict conflict) {
			change = "duplicate at " + conflict.duplicate();
		}
		else if (event instanceof NodeEvent.ZoneUnreachable unreachable) {
			change = unreachable.zone().name();
		}
		else if (event instanceof NodeEvent.ZoneReachable reachable) {
			change = reachable.zone().name();
		}
		Member subject = self;
		long incarnation = view.find(self.id()).map(MemberStatus::incarnation).orElse(0L);
		if (event instanceof MemberEvent other) {
			subject = other.member();
			incarnation = other.incarnation();
		}
		return new EventDescriptor(time, event.getClass().getSimpleName(), subject.name(), subject.id().toString(),
				incarnation, accuser, confirmations, suspectedMillis, change, Formats.viewHash(view.hash()));
	}

	/** Returns the name of a member, or its identity if it is unknown. */
	static String name(NodeId id, ClusterView view) {
		return view.find(id).map((status) -> status.member().name()).orElseGet(id::toString);
	}

}
