package io.gossip.internal.topics;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MessagesMissed;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.internal.support.Scheduler;

/**
 * Decides whether a member that is gone may have taken messages with it. Only the node
 * thread calls the methods.
 *
 * <p>
 * One that has left has not, if this node had all of them when its last summary arrived.
 * One that has failed may have. Unless its process is known to have ended, it may even go
 * on publishing behind a partition. If others return from that partition without it, or a
 * new process takes its place, it is therefore reported a second time.
 */
final class LossDetector {

	/** The news of a leave may overtake the last messages by this much. */
	private static final long LEAVE_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** The members of one side of a partition return within this time of each other. */
	private static final long RETURN_GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

	/** One partition makes members fail within this many probe intervals. */
	private static final int INCIDENT_INTERVALS = 60;

	/**
	 * The members behind a partition are normally suspected within this many probe
	 * intervals of the first failure. Suspicions are common, so a longer time would cause
	 * needless reports.
	 */
	private static final int SUSPICION_LAG_INTERVALS = 10;

	/** An unknown member that is older than this has been out of sight. */
	private static final Duration HIDDEN_AGE = Duration.ofSeconds(30);

	private static final int REMEMBERED_MAX = 10_000;

	private final Scheduler scheduler;

	private final Collection<TopicChannel> channels;

	/** The probe interval, but at least a second, since others may probe less often. */
	private final long intervalNanos;

	private final long joinedNanos;

	private final Instant joined;

	/** The topics for which a report about unknown members is due. */
	private final Set<String> inDoubt = new HashSet<>();

	/**
	 * The instances whose last summary has arrived, the oldest first.
	 */
	private final Set<Source> finished = new LinkedHashSet<>();

	/** The failed members, the oldest first. */
	private final Map<NodeId, Failure> failed = new LinkedHashMap<>();

	/** Since when each suspected member (by id) and unreachable zone has been silent. */
	private final Map<Object, Long> silentNanos = new HashMap<>();

	private boolean hasStartedAlone;

	LossDetector(Scheduler scheduler, Collection<TopicChannel> channels, Duration probeInterval, boolean isAlone) {
		this.hasStartedAlone = isAlone;
		this.scheduler = scheduler;
		this.channels = channels;
		this.intervalNanos = Math.max(probeInterval.toNanos(), TimeUnit.SECONDS.toNanos(1));
		this.joinedNanos = scheduler.nanoTime();
		this.joined = scheduler.now();
	}

	/** Records that this node has all messages that a member will ever publish. */
	void onFinished(Member member) {
		this.finished.add(Source.of(member));
		if (this.finished.size() > REMEMBERED_MAX) {
			this.finished.remove(this.finished.iterator().next());
		}
	}

	/** Records that a member still publishes, whatever an earlier summary has claimed. */
	void onUnfinished(Member member) {
		this.finished.remove(Source.of(member));
	}

	void onEvent(ClusterEvent event) {
		if (event instanceof MemberEvent.Suspected suspected) {
			this.silentNanos.putIfAbsent(suspected.member().id(), this.scheduler.nanoTime());
		}
		else if (event instanceof NodeEvent.ZoneUnreachable unreachable) {
			this.silentNanos.putIfAbsent(unreachable.zone(), this.scheduler.nanoTime());
		}
		else if (event instanceof MemberEvent.Recovered recovered) {
			onAnswersAgain(recovered.member().id(), SUSPICION_LAG_INTERVALS * this.intervalNanos);
		}
		else if (event instanceof NodeEvent.ZoneReachable reachable) {
			onAnswersAgain(reachable.zone(), INCIDENT_INTERVALS * this.intervalNanos);
		}
		else if (event instanceof MemberEvent change) {
			onChange(change);
		}
	}

	/** A partition can heal when only some of the members behind it have failed. */
	private void onAnswersAgain(Object memberOrZone, long lagNanos) {
		Long sinceNanos = this.silentNanos.remove(memberOrZone);
		if (sinceNanos != null) {
			onHealed(sinceNanos - lagNanos, false);
		}
	}

	private void onChange(MemberEvent event) {
		Member member = event.member();
		if (event instanceof MemberEvent.Left) {
			this.scheduler.schedule(LEAVE_GRACE_NANOS, () -> onEnded(member));
		}
		else if (event instanceof MemberEvent.Updated updated && updated.isRestart()) {
			onEnded(updated.previous());
		}
		else if (event instanceof MemberEvent.Failed failure) {
			onFailed(member, failure.processEnded());
		}
		else if (event instanceof MemberEvent.Joined) {
			onJoined(member);
		}
	}

	private void onEnded(Member member) {
		this.silentNanos.remove(member.id());
		reportUnlessFinished(member);
		forget(member);
	}

	private boolean isFinished(Member member) {
		return this.finished.contains(Source.of(member));
	}

	private boolean reportUnlessFinished(Member member) {
		boolean isFinished = isFinished(member);
		if (!isFinished) {
			report(MessagesMissed.Cause.GONE, member);
		}
		return !isFinished;
	}

	private void onFailed(Member member, boolean hasEnded) {
		this.silentNanos.remove(member.id());
		if (!reportUnlessFinished(member)) {
			forget(member);
			return;
		}
		this.failed.put(member.id(), new Failure(member, this.scheduler.nanoTime(), hasEnded));
		if (this.failed.size() > REMEMBERED_MAX) {
			Member oldest = this.failed.values().iterator().next().member;
			this.failed.remove(oldest.id());
			forget(oldest);
		}
	}

	private void onJoined(Member member) {
		if (isFinished(member)) {
			return;
		}
		if (this.scheduler.nanoTime() - this.joinedNanos < RETURN_GRACE_NANOS) {
			// A seed that has restarted is alone for a moment, until the others find it.
			this.hasStartedAlone = false;
			return;
		}
		Failure earlier = this.failed.get(member.id());
		if (earlier != null && earlier.member.startId() == member.startId()) {
			this.failed.remove(member.id());
			onHealed(earlier.failedNanos - INCIDENT_INTERVALS * this.intervalNanos, earlier.hasEnded);
			return;
		}
		if (earlier != null && !earlier.hasEnded) {
			this.failed.remove(member.id());
			report(MessagesMissed.Cause.PARTITION, earlier.member);
			forget(earlier.member);
		}
		if (hasStartedBefore(member, this.scheduler.now().minus(HIDDEN_AGE))) {
			onHealed(this.joinedNanos, false);
			onHiddenMember(member);
		}
	}

	/** The side on which it was may also have had members that this node never knew. */
	private void onHiddenMember(Member member) {
		boolean hasJoinedOneSide = this.hasStartedAlone && hasStartedBefore(member, this.joined);
		for (TopicChannel channel : this.channels) {
			if ((hasJoinedOneSide || channel.concerns(member)) && this.inDoubt.add(channel.name())) {
				this.scheduler.schedule(RETURN_GRACE_NANOS, () -> {
					this.inDoubt.remove(channel.name());
					channel.report(MessagesMissed.Cause.PARTITION, null);
				});
			}
		}
	}

	private static boolean hasStartedBefore(Member member, Instant time) {
		try {
			String started = member.metadata().get(ServiceMetadata.STARTED);
			return started != null && Instant.parse(started).isBefore(time);
		}
		catch (DateTimeException ex) {
			return false;
		}
	}

	/**
	 * Reports the members that have gone silent since a time, unless they return soon.
	 * @param includesEnded whether a member has returned whose process seemed to have
	 * ended. A firewall that resets connections has that effect, and may have had it on
	 * other members too.
	 */
	private void onHealed(long sinceNanos, boolean includesEnded) {
		for (Failure failure : this.failed.values()) {
			if (!failure.isInDoubt && failure.failedNanos - sinceNanos >= 0 && (includesEnded || !failure.hasEnded)) {
				failure.isInDoubt = true;
				this.scheduler.schedule(RETURN_GRACE_NANOS, () -> {
					// Clear the mark, so that this failure is checked again if another
					// part of the cluster returns later.
					failure.isInDoubt = false;
					if (failure.equals(this.failed.get(failure.member.id()))) {
						report(MessagesMissed.Cause.PARTITION, failure.member);
					}
				});
			}
		}
	}

	private void report(MessagesMissed.Cause cause, Member member) {
		for (TopicChannel channel : this.channels) {
			if (channel.concerns(member)) {
				channel.report(cause, member);
			}
		}
	}

	private void forget(Member member) {
		this.channels.forEach((channel) -> channel.forget(member));
	}

	private static final class Failure {

		private final Member member;

		private final long failedNanos;

		private final boolean hasEnded;

		private boolean isInDoubt;

		private Failure(Member member, long failedNanos, boolean hasEnded) {
			this.member = member;
			this.failedNanos = failedNanos;
			this.hasEnded = hasEnded;
		}

	}

}
