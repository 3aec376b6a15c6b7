package io.gossip.boot.endpoint;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberStatus;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.boot.discovery.Availability;
import io.gossip.spi.Formats;
import org.jspecify.annotations.Nullable;

/**
 * A recent event with its cause.
 *
 * @param time when this node learned of the event
 * @param kind the kind of event, such as {@code Failed}
 * @param member the name of the member that the event is about
 * @param id the identity of that member
 * @param zone the zone of that member, or empty if it has none
 * @param incarnation the incarnation of that member after the change
 * @param accuser the member that first suspected the member of the event: its name, or
 * its identity if this node does not know the name; null if the event has no accuser
 * @param confirmations how many other members confirmed the suspicion, or null if the
 * event is no failure
 * @param suspectedMillis how long this node suspected the member, or null if the event is
 * no failure
 * @param processEnded whether the failed member's process is known to have ended or has
 * only gone silent, or null if the event is no failure
 * @param change what changed. For an update, this is {@code restart}, {@code rejoin},
 * {@code ready}, a reason for getting no calls such as {@code draining}, {@code address},
 * {@code ownership}, {@code metadata} or {@code certificate}. For a join it is
 * {@code found} if the member was there before this node, or {@code rejoin} if its
 * process has joined again on request. For a zone event it is the zone, and for a name
 * conflict the address of the other process. It is null for other events
 * @param details the address and the metadata entries that an update has changed, with
 * their old and new values; null for other events
 * @param viewHash the view hash of this node when it handled the event
 */
record EventDescriptor(Instant time, String kind, String member, String id, String zone, long incarnation,
		@Nullable String accuser, @Nullable Integer confirmations, @Nullable Long suspectedMillis,
		@Nullable Boolean processEnded, @Nullable String change, @Nullable List<String> details, String viewHash) {

	private static final int MAX_DETAILS = 10;

	static EventDescriptor of(ClusterEvent event, Instant time, ClusterView view, Member self) {
		String accuser = null;
		Integer confirmations = null;
		Long suspectedMillis = null;
		Boolean processEnded = null;
		String change = null;
		List<String> details = null;
		switch (event) {
			case MemberEvent.Suspected suspected -> accuser = name(suspected.accuser(), view);
			case MemberEvent.Failed failed -> {
				accuser = (failed.accuser() != null) ? name(failed.accuser(), view) : null;
				confirmations = failed.confirmations();
				suspectedMillis = failed.suspectedFor().toMillis();
				processEnded = failed.processEnded();
			}
			case MemberEvent.Updated updated -> {
				change = changeOf(updated, time);
				details = differences(updated.previous(), updated.member());
			}
			case MemberEvent.Joined joined -> change = arrivalOf(joined.member(), self, time);
			case NodeEvent.NameConflict conflict -> change = "duplicate at " + conflict.duplicate();
			case NodeEvent.ZoneUnreachable unreachable -> change = unreachable.zone().name();
			case NodeEvent.ZoneReachable reachable -> change = reachable.zone().name();
			default -> {
			}
		}
		Member subject = self;
		long incarnation = view.find(self.id()).map(MemberStatus::incarnation).orElse(0L);
		if (event instanceof MemberEvent other) {
			subject = other.member();
			incarnation = other.incarnation();
		}
		return new EventDescriptor(time, event.getClass().getSimpleName(), subject.name(), subject.id().toString(),
				subject.zone().name(), incarnation, accuser, confirmations, suspectedMillis, processEnded, change,
				details, Formats.viewHash(view.hash()));
	}

	private static @Nullable String arrivalOf(Member member, Member self, Instant time) {
		// The times are in ISO format, and rounded down to a second.
		String started = member.metadata().get(ServiceMetadata.STARTED);
		int order = (started != null) ? started.compareTo(self.metadata().getOrDefault(ServiceMetadata.STARTED, ""))
				: 1;
		if (order >= 0 && hasRejoined(member, time)) {
			return "rejoin";
		}
		return (order <= 0) ? "found" : null;
	}

	/** The label stays, so an old one says nothing about a return from a partition. */
	private static boolean hasRejoined(Member member, Instant time) {
		return member.metadata()
			.getOrDefault(ServiceMetadata.REJOINED, "")
			.compareTo(time.minusSeconds(60).toString()) > 0;
	}

	private static String changeOf(MemberEvent.Updated event, Instant time) {
		Member before = event.previous();
		Member after = event.member();
		if (event.isRestart()) {
			return hasRejoined(after, time) ? "rejoin" : "restart";
		}
		Availability availability = Availability.declaredBy(after);
		Availability previous = Availability.declaredBy(before);
		if (availability != previous) {
			// A worker becomes ready too, although it gets no calls.
			Set<Availability> ready = Set.of(Availability.AVAILABLE, Availability.NO_PORT);
			boolean isReady = ready.contains(availability)
					|| (availability == Availability.UNREGISTERED && !ready.contains(previous));
			return isReady ? "ready" : Formats.settingValue(availability);
		}
		if (!before.address().equals(after.address())) {
			return "address";
		}
		List<String> keys = changedKeys(before, after).toList();
		if (keys.equals(List.of(ServiceMetadata.OWNERSHIP))) {
			return "ownership";
		}
		return (keys.isEmpty() && before.contentVersion() == after.contentVersion()) ? "certificate" : "metadata";
	}

	private static List<String> differences(Member before, Member after) {
		Stream<String> address = before.address().equals(after.address()) ? Stream.empty()
				: Stream.of("address: " + before.address() + " -> " + after.address());
		Map<String, String> old = Formats.labels(before.metadata());
		Map<String, String> current = Formats.labels(after.metadata());
		Stream<String> entries = changedKeys(before, after)
			.map((key) -> key + ": " + old.getOrDefault(key, "(none)") + " -> " + current.getOrDefault(key, "(none)"));
		return Stream.concat(address, entries).limit(MAX_DETAILS).map(ValueDescriptor::shorten).toList();
	}

	private static Stream<String> changedKeys(Member before, Member after) {
		return Stream.concat(before.metadata().keySet().stream(), after.metadata().keySet().stream())
			.distinct()
			.filter((key) -> !Objects.equals(before.metadata().get(key), after.metadata().get(key)))
			.sorted();
	}

	/** Returns the name of a member, or its identity if it is unknown. */
	static String name(NodeId id, ClusterView view) {
		return view.find(id).map((status) -> status.member().name()).orElseGet(id::toString);
	}

}
