package io.gossip.internal.feature.topics;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MessagesMissed;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.Subscription;
import io.gossip.Zone;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a member that is gone may have taken messages with it. Only the node
 * thread calls the methods.
 *
 * <p>
 * One that has left has not, if this node had all of them when its last summary arrived,
 * or has all that its {@link LeaveNotice} names. One that has failed may have. Unless its
 * process is known to have ended, it may even go on publishing behind a partition, and
 * end there without anybody to tell of it. It is therefore reported again whenever its
 * absence has doubled, and when a partition heals. The same holds for the members of an
 * unreachable zone, which fail only minutes later. A <em>successor</em>, which is a later
 * process with the member's name or address, ends the repetition with one last report.
 */
final class LossDetector {

	/** The news of a leave may overtake the last messages by this much. */
	private static final long LEAVE_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** Reports of a partition that fall due within this time become one. */
	private static final long COALESCING_NANOS = TimeUnit.SECONDS.toNanos(3);

	/** A seed that has restarted is alone for this long, until the others find it. */
	private static final long JOIN_GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

	private static final long FIRST_REPEAT_NANOS = TimeUnit.SECONDS.toNanos(30);

	private static final long LAST_REPEAT_NANOS = TimeUnit.DAYS.toNanos(1);

	/** An unknown member that is older than this has been out of sight. */
	private static final Duration HIDDEN_AGE = Duration.ofSeconds(30);

	private static final int MAX_REMEMBERED = 10_000;

	private final Scheduler scheduler;

	private final Collection<TopicReceiver> topicReceivers;

	private final Supplier<ClusterView> view;

	private final long joinedNanos;

	private final Instant joined;

	/** The topics for which a report of a partition is due. */
	private final Set<String> due = new HashSet<>();

	/**
	 * The instances whose last summary has arrived, the oldest first.
	 */
	private final SequencedSet<Source> finished = new LinkedHashSet<>();

	private final Map<Source, LeaveNotice> notices = new HashMap<>();

	/** The failed members, the oldest first. */
	private final SequencedMap<NodeId, MemberEvent.Failed> failed = new LinkedHashMap<>();

	/** The failed members that may still be running, by their address. */
	private final Map<Address, Set<Member>> silent = new HashMap<>();

	/** Finds the successors that had joined before their predecessors failed. */
	private final CoalescingTask successorSearch;

	/** Keeps each member of a returning zone from searching all the others again. */
	private final Set<List<Object>> emptySearches = new HashSet<>();

	/** The next report about each unreachable zone. */
	private final Map<Zone, Subscription> zoneReports = new HashMap<>();

	private boolean hasStartedAlone;

	LossDetector(Scheduler scheduler, Collection<TopicReceiver> topicReceivers, Supplier<ClusterView> view) {
		this.hasStartedAlone = view.get().size() == 1;
		this.scheduler = scheduler;
		this.topicReceivers = topicReceivers;
		this.view = view;
		this.joinedNanos = scheduler.nanoTime();
		this.joined = scheduler.now();
		this.successorSearch = CoalescingTask.delayed(scheduler, COALESCING_NANOS,
				() -> view.get().forEachMember((id) -> true, this::endPredecessorsOf));
		view.get().unreachableZones().forEach((zone) -> reportZone(zone, 0));
	}

	/** Records that this node has all messages that a member will ever publish. */
	void onFinished(Member member) {
		this.finished.add(Source.of(member));
		if (this.finished.size() > MAX_REMEMBERED) {
			this.finished.removeFirst();
		}
	}

	/** Records that a member still publishes, whatever an earlier summary has claimed. */
	void onUnfinished(Member member) {
		this.finished.remove(Source.of(member));
	}

	void onNotice(Member member, byte[] bytes) {
		Source source = Source.of(member);
		LeaveNotice notice = LeaveNotice.decode(this.scheduler.nanoTime(), bytes);
		if (notice != null && this.notices.size() < MAX_REMEMBERED && this.notices.put(source, notice) == null) {
			this.scheduler.schedule(LeaveNotice.LIFETIME_NANOS, () -> this.notices.remove(source));
		}
	}

	void onEvent(ClusterEvent event) {
		switch (event) {
			case MemberEvent.Left left -> {
				if (this.scheduler.nanoTime() - this.joinedNanos < LeaveHandshake.QUIET_NANOS) {
					onFinished(left.member());
				}
				this.scheduler.schedule(LEAVE_GRACE_NANOS, () -> onEnded(left.member()));
			}
			case MemberEvent.Updated updated -> {
				if (updated.isRestart()) {
					onEnded(updated.previous());
				}
				endPredecessorsOf(updated.member());
			}
			case MemberEvent.Failed failure -> onFailed(failure);
			case MemberEvent.Joined arrival -> {
				onJoined(arrival.member());
				endPredecessorsOf(arrival.member());
			}
			case NodeEvent.ZoneUnreachable unreachable -> reportZone(unreachable.zone(), 0);
			case NodeEvent.ZoneReachable reachable -> {
				Optional.ofNullable(this.zoneReports.remove(reachable.zone())).ifPresent(Subscription::close);
				onHealed(membersOf(reachable.zone()), false);
			}
			default -> {
			}
		}
	}

	/**
	 * Of the library's topics, only caches need this report. Revocations are polled
	 * anyway, and a sentinel in that zone could not be asked.
	 */
	private void reportZone(Zone zone, long absentNanos) {
		List<Member> members = membersOf(zone);
		reportSoon(
				(topicReceiver) -> (topicReceiver.isOfCache() || !topicReceiver.name().startsWith(NodeTopics.RESERVED))
						&& members.stream().anyMatch(topicReceiver::concerns));
		long nextNanos = Math.max(2 * absentNanos, FIRST_REPEAT_NANOS);
		this.zoneReports.put(zone, this.scheduler.schedule(nextNanos - absentNanos, () -> reportZone(zone, nextNanos)));
	}

	private List<Member> membersOf(Zone zone) {
		return this.view.get().members().stream().filter((member) -> member.zone().equals(zone)).toList();
	}

	private void onEnded(Member member) {
		if (!isFinished(member)) {
			reportGone(member, this.notices.get(Source.of(member)));
		}
		forget(member);
	}

	private boolean isFinished(Member member) {
		return this.finished.contains(Source.of(member));
	}

	private void reportGone(Member member, @Nullable LeaveNotice notice) {
		for (TopicReceiver topicReceiver : this.topicReceivers) {
			if (topicReceiver.concerns(member)
					&& (notice == null || !notice.rulesOutLoss(topicReceiver, Source.of(member)))) {
				topicReceiver.reportGone(member);
			}
		}
	}

	private void onFailed(MemberEvent.Failed failure) {
		Member member = failure.member();
		if (isFinished(member)) {
			forget(member);
			return;
		}
		reportGone(member, null);
		this.failed.put(member.id(), failure);
		if (!failure.processEnded()) {
			this.silent.computeIfAbsent(member.address(), (address) -> new HashSet<>()).add(member);
			this.successorSearch.request();
		}
		this.emptySearches.clear();
		if (this.failed.size() > MAX_REMEMBERED) {
			forget(this.failed.sequencedValues().getFirst().member());
		}
		repeatLater(failure, 0);
	}

	@SuppressWarnings("ReferenceEquality") // a member may fail twice in the same way
	private void repeatLater(MemberEvent.Failed failure, long absentNanos) {
		Member member = failure.member();
		if (absentNanos == LAST_REPEAT_NANOS) {
			forget(member);
			return;
		}
		long nextNanos = Math.clamp(2 * absentNanos, FIRST_REPEAT_NANOS, LAST_REPEAT_NANOS);
		this.scheduler.schedule(nextNanos - absentNanos, () -> {
			if (this.failed.get(member.id()) == failure) {
				reportSoon((topicReceiver) -> isSilent(member) && topicReceiver.concerns(member));
				repeatLater(failure, nextNanos);
			}
		});
	}

	private void onJoined(Member member) {
		MemberEvent.Failed earlier = this.failed.remove(member.id());
		boolean wasSilent = earlier != null && endSilence(earlier.member());
		if (earlier != null && earlier.member().startId() == member.startId()) {
			onHealed(List.of(member), !wasSilent);
			return;
		}
		if (earlier != null) {
			// A new process has its name, so this is the last report about the old one.
			reportSoon((topicReceiver) -> wasSilent && topicReceiver.concerns(earlier.member()));
			forget(earlier.member());
		}
		if (this.scheduler.nanoTime() - this.joinedNanos < JOIN_GRACE_NANOS) {
			this.hasStartedAlone = false;
		}
		else if (!isFinished(member) && hasStartedBefore(member, this.scheduler.now().minus(HIDDEN_AGE))) {
			onHealed(List.of(member), false);
			// A node that has started on one side knows no member of the other.
			reportSoon((topicReceiver) -> this.hasStartedAlone && hasStartedBefore(member, this.joined));
		}
	}

	/**
	 * Reports for the last time the silent members whose address a later process has
	 * taken. They remain among the failed ones, because two processes may share an
	 * address by mistake.
	 */
	private void endPredecessorsOf(Member member) {
		for (Member earlier : List.copyOf(silentAt(member.address()))) {
			if (startOf(member).filter((started) -> hasStartedBefore(earlier, started)).isPresent()) {
				endSilence(earlier);
				reportSoon((topicReceiver) -> topicReceiver.concerns(earlier));
			}
		}
	}

	private Set<Member> silentAt(Address address) {
		return this.silent.getOrDefault(address, Set.of());
	}

	private boolean isSilent(Member member) {
		return silentAt(member.address()).contains(member);
	}

	/** Stops counting a member as silent, and returns whether it was. */
	private boolean endSilence(Member member) {
		boolean wasSilent = isSilent(member);
		this.silent.computeIfPresent(member.address(), (address, members) -> {
			members.remove(member);
			return members.isEmpty() ? null : members;
		});
		return wasSilent;
	}

	/**
	 * Reports the topics of the members that are still silent, and of those that have
	 * returned, whose side may have had publishers that this node never knew.
	 * @param includesEnded whether a member has returned whose process seemed to have
	 * ended. A firewall that resets connections has that effect, and may have had it on
	 * other members too.
	 */
	private void onHealed(List<Member> returned, boolean includesEnded) {
		reportSoon((topicReceiver) -> returned.stream().anyMatch(topicReceiver::concerns)
				|| hasFailedMember(topicReceiver, includesEnded));
	}

	private boolean hasFailedMember(TopicReceiver topicReceiver, boolean includesEnded) {
		List<Object> search = List.of(topicReceiver.name(), includesEnded);
		boolean isFound = !this.emptySearches.contains(search) && this.failed.values()
			.stream()
			.anyMatch((failure) -> (includesEnded || isSilent(failure.member()))
					&& topicReceiver.concerns(failure.member()));
		if (!isFound) {
			this.emptySearches.add(search);
		}
		return isFound;
	}

	private void reportSoon(Predicate<TopicReceiver> isAffected) {
		for (TopicReceiver topicReceiver : this.topicReceivers) {
			if (!this.due.contains(topicReceiver.name()) && isAffected.test(topicReceiver)) {
				this.due.add(topicReceiver.name());
				this.scheduler.schedule(COALESCING_NANOS, () -> {
					this.due.remove(topicReceiver.name());
					topicReceiver.report(MessagesMissed.Cause.PARTITION, null);
				});
			}
		}
	}

	private static boolean hasStartedBefore(Member member, Instant time) {
		return startOf(member).filter(time::isAfter).isPresent();
	}

	private static Optional<Instant> startOf(Member member) {
		try {
			return Optional.ofNullable(member.metadata().get(ServiceMetadata.STARTED)).map(Instant::parse);
		}
		catch (DateTimeException ex) {
			return Optional.empty();
		}
	}

	private void forget(Member member) {
		MemberEvent.Failed failure = this.failed.get(member.id());
		if (failure != null && failure.member().startId() == member.startId()) {
			this.failed.remove(member.id());
			endSilence(failure.member());
		}
		this.topicReceivers.forEach((topicReceiver) -> topicReceiver.forget(member));
	}

	/** Ends the repeated reports, because this node is no longer a member. */
	void stop() {
		this.failed.clear();
		this.silent.clear();
		this.zoneReports.values().forEach(Subscription::close);
	}

}
