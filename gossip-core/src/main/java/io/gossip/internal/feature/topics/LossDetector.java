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
 * Tells the listeners of a topic that they may have missed messages because a publisher
 * has disappeared. A {@link ReorderBuffer} notices a gap only if the publisher sends
 * something after it, so this class judges from membership events, and reports when in
 * doubt. Only the node thread calls the methods.
 *
 * <p>
 * A <em>summary</em> tells this node how far a member has published, and a leaving member
 * sends a last one. In a large cluster, it gossips a {@link LeaveNotice} instead. A
 * <em>successor</em> is a later process with a member's name or address. A process that
 * disappears is in one of four states:
 * <ul>
 * <li><b>Finished:</b> this node had all its messages when its last summary arrived, or
 * it left just after this node joined. Nothing is reported.
 * <li><b>Left or restarted</b> without being finished: {@code GONE} is reported once,
 * except on topics for which its notice shows that nothing is missing.
 * <li><b>Crashed:</b> it has failed, and is known to have ended. {@code GONE} is reported
 * once.
 * <li><b>Silent:</b> it has failed, but may still be publishing behind a partition.
 * {@code GONE} is followed by {@code PARTITION} after 30 seconds, 1, 2, 4 minutes and so
 * on. A successor ends the silence with one last {@code PARTITION}.
 * </ul>
 *
 * <p>
 * A crashed or silent process stays in {@link #failed} until a member with its name
 * joins, a day has passed, or too many others have failed. Every member in
 * {@link #silent} is also in {@code failed}.
 *
 * <p>
 * {@code PARTITION} is also reported while a zone is unreachable, because its members
 * fail only minutes later. It is reported too when a partition seems to have healed: a
 * failed process or a zone returns, or a member appears that has been running for over 30
 * seconds. The latter does not count within three seconds of this node's own join. Every
 * {@code PARTITION} waits for three seconds, so that several reports on one topic become
 * one.
 */
final class LossDetector {

	/** The wait after a leave, whose news may overtake the last messages. */
	private static final long LEAVE_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** Reports of a partition that fall due within this time become one. */
	private static final long COALESCING_NANOS = TimeUnit.SECONDS.toNanos(3);

	/**
	 * Members that appear this soon after this node has joined are no sign of a
	 * partition, because the others need that long to find a restarted seed node.
	 */
	private static final long JOIN_GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

	private static final long FIRST_REPEAT_NANOS = TimeUnit.SECONDS.toNanos(30);

	private static final long LAST_REPEAT_NANOS = TimeUnit.DAYS.toNanos(1);

	/** A new member that has been running for longer was probably cut off. */
	private static final Duration HIDDEN_AGE = Duration.ofSeconds(30);

	private static final int MAX_REMEMBERED = 10_000;

	private final Scheduler scheduler;

	private final Collection<TopicReceiver> topicReceivers;

	private final Supplier<ClusterView> view;

	private final long joinedNanos;

	private final Instant joined;

	/** The topics whose next report of a partition is already scheduled. */
	private final Set<String> due = new HashSet<>();

	/** The finished processes, the oldest first. */
	private final SequencedSet<Source> finished = new LinkedHashSet<>();

	private final Map<Source, LeaveNotice> notices = new HashMap<>();

	/** The failed members, the oldest first. */
	private final SequencedMap<NodeId, MemberEvent.Failed> failed = new LinkedHashMap<>();

	/** The failed members that may still be running, by their address. */
	private final Map<Address, Set<Member>> silent = new HashMap<>();

	/**
	 * Searches the view for successors at the addresses of silent members, because a
	 * successor may join before its predecessor is declared failed.
	 */
	private final CoalescingTask successorSearch;

	/**
	 * The arguments for which {@link #hasFailedMember} has found nothing since the last
	 * failure. Without this cache, each member of a returning zone would repeat the scan.
	 */
	private final Set<List<Object>> emptySearches = new HashSet<>();

	/** The next report about each unreachable zone. */
	private final Map<Zone, Subscription> zoneReports = new HashMap<>();

	/** Whether this node joined alone, and no member appeared in the grace period. */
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
	 * Reports a partition on the topics of an unreachable zone, and schedules the next
	 * report. Of the library's own topics, only caches get it, because revocations are
	 * polled anyway and a sentinel in that zone could not be asked.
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

	/**
	 * Schedules the next report about a silent member. For a crashed member, the same
	 * timer reports nothing, and only forgets the member after a day.
	 */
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
			// If this node has started inside a partition, it cannot know which topics
			// were used on the other side, so it reports all of them.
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
	 * Reports a partition that has healed. That affects the topics of the returned
	 * members, whose side may have had publishers that this node never knew, and the
	 * topics of the members that are still silent.
	 * @param includesEnded whether crashed members count as silent. They do once a member
	 * has returned from what looked like a crash, because a firewall that resets
	 * connections may have made the others look crashed too.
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
