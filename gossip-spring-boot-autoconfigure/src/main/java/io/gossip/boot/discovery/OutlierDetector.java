package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/**
 * Outlier detection for the calls of this application. When a member does not answer a
 * call, the node probes it at once, so that a crash is noticed before the next regular
 * probe.
 *
 * <p>
 * After three unanswered calls in a row, the member is ejected: it receives only an
 * occasional trial call, which checks whether it has recovered. A member that is
 * {@linkplain FreezeDetector frozen} is avoided even before its calls fail. No more than
 * half of a service is ever left out, because beyond that the caller's own network is the
 * likelier culprit. The load balancer integration feeds this class, and applications do
 * not need it. It is thread-safe.
 *
 * @hidden
 */
@Internal
public class OutlierDetector {

	/** The number of unanswered calls in a row after which a member is ejected. */
	static final int FAILURES_MAX = 3;

	/** How long a member is ejected before the first call tries it again. */
	static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

	/** The maximum time between two calls that try a member again. */
	static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

	/**
	 * The minimum time between two probes of a member whose calls end as
	 * {@link Failure#SILENT}. The member may be slow, and more packets would make it
	 * slower.
	 */
	static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(10);

	/** A member that had crashed would have been declared failed within this time. */
	private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(15);

	/** Without further calls, an ejection is no longer reported after this time. */
	private static final long STALE_NANOS = TimeUnit.MINUTES.toNanos(2);

	private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(1);

	/** The maximum number of members whose unanswered calls are remembered. */
	private static final int MEMBERS_MAX = 1024;

	private final Consumer<Member> probe;

	private final Supplier<ClusterView> view;

	private final NodeServices services;

	private final NodeServices.TaskQueue timer;

	private final FreezeDetector freezes;

	/**
	 * The members that have left a call unanswered. The entry that was used last is at
	 * the end. If the map is full, it removes the first entry.
	 */
	private final Map<NodeId, Failures> failures = new LinkedHashMap<>(16, 0.75f, true) {

		private static final long serialVersionUID = 1L;

		@Override
		protected boolean removeEldestEntry(Map.Entry<NodeId, Failures> eldest) {
			return size() > MEMBERS_MAX;
		}

	};

	/** The members about which there is a warning. Only the timer's tasks use it. */
	private final Set<NodeId> warned = new HashSet<>();

	private final List<Consumer<Member>> resumeListeners = new CopyOnWriteArrayList<>();

	private boolean isReviewDue;

	private volatile Consumer<Member> listener = (member) -> {
	};

	/**
	 * How an unanswered call ended.
	 *
	 * @hidden
	 */
	@Internal
	public enum Failure {

		/** The host refused the connection, so the process has probably ended. */
		REFUSED,

		/** There was no answer in time, or the connection broke. */
		SILENT

	}

	OutlierDetector(Consumer<Member> probe, Supplier<ClusterView> view, NodeServices services) {
		this.view = view;
		this.services = services;
		this.probe = probe;
		this.timer = services.newTaskQueue();
		this.freezes = new FreezeDetector(view, services, (member) -> this.listener.accept(member), this::resume);
	}

	static OutlierDetector of(GossipNode node) {
		return new OutlierDetector(node.cluster()::probe, node.cluster()::view, node.services());
	}

	/**
	 * Sets the listener that is notified when a member is left out or may be called
	 * again.
	 */
	public void onChange(Consumer<Member> newListener) {
		this.listener = newListener;
	}

	/** Adds a listener that is notified when a frozen member answers again. */
	public void onResume(Consumer<Member> resumeListener) {
		this.resumeListeners.add(resumeListener);
	}

	/**
	 * The freeze explains the calls that have failed, unless calls failed before it too.
	 */
	private void resume(Member member, long frozenNanos) {
		synchronized (this) {
			Failures known = this.failures.get(member.id());
			if (known != null && known.sinceNanos - frozenNanos >= 0) {
				known.end(member);
			}
		}
		this.resumeListeners.forEach((each) -> each.accept(member));
		this.listener.accept(member);
	}

	/**
	 * Records that a call to a member starts.
	 * @param call stands for the call until its end, and is compared by identity
	 */
	public void onStart(Member member, Object call) {
		this.freezes.onStart(member, call);
		long nowNanos = this.services.nanoTime();
		long pauseNanos;
		synchronized (this) {
			Failures known = this.failures.get(member.id());
			if (known == null || !known.isRetryDue(member, nowNanos)) {
				return;
			}
			// This call tries the member again. Until the next pause is over, the member
			// gets no other calls.
			known.isRetried = true;
			pauseNanos = known.eject(nowNanos);
		}
		changed(member, pauseNanos);
	}

	/**
	 * Records that a member has answered a call.
	 */
	public void onAnswer(Member member, Object call) {
		this.freezes.onEnd(member, call, true);
		synchronized (this) {
			Failures known = this.failures.get(member.id());
			if (known == null || !known.end(member)) {
				return;
			}
		}
		this.listener.accept(member);
	}

	/**
	 * Records that a member did not answer a call.
	 * @param failure how the call ended, or null if the member may not be the cause
	 */
	public void onFailure(Member member, Object call, @Nullable Failure failure) {
		this.freezes.onEnd(member, call, false);
		if (failure == null) {
			return;
		}
		long nowNanos = this.services.nanoTime();
		boolean isProbeDue;
		long pauseNanos;
		synchronized (this) {
			Failures known = this.failures.computeIfAbsent(member.id(), (id) -> new Failures(member, nowNanos));
			isProbeDue = known.isProbeDue(failure, nowNanos);
			pauseNanos = known.add(member, nowNanos);
			if (pauseNanos > 0 && !this.isReviewDue) {
				this.isReviewDue = true;
				this.timer.schedule(REVIEW_INTERVAL, this::review);
			}
		}
		if (isProbeDue) {
			this.probe.accept(member);
		}
		if (pauseNanos > 0) {
			changed(member, pauseNanos);
		}
	}

	/**
	 * Notifies the listener that a member is ejected. After the pause, notifies it again,
	 * because the member may then be called.
	 */
	private void changed(Member member, long pauseNanos) {
		this.listener.accept(member);
		this.timer.schedule(Duration.ofNanos(pauseNanos), () -> this.listener.accept(member));
	}

	/**
	 * Returns the members of a service that may be called now. An ejected member is among
	 * them while a trial call is due.
	 * @param members all members of the service
	 */
	List<Member> withoutEjected(List<Member> members) {
		long nowNanos = this.services.nanoTime();
		return without(members, (known, member) -> known.isEjected(member, nowNanos));
	}

	/** Like {@link #withoutEjected}, but does not count trial calls. */
	List<Member> regularlyCalled(List<Member> members) {
		long nowNanos = this.services.nanoTime();
		return without(members, (known, member) -> known.isReported(member, nowNanos));
	}

	/**
	 * Removes at most half of the members, beginning with the longest silence. Frozen
	 * members come last.
	 */
	private synchronized List<Member> without(List<Member> members, BiPredicate<Failures, Member> isEjected) {
		List<Map.Entry<Member, Long>> ejected = new ArrayList<>();
		for (Member member : members) {
			Failures known = this.failures.get(member.id());
			if (known != null && isEjected.test(known, member)) {
				ejected.add(Map.entry(member, known.sinceNanos));
			}
		}
		ejected.sort((one, other) -> Long.signum(one.getValue() - other.getValue()));
		List<Member> answering = new ArrayList<>(members);
		Stream.concat(ejected.stream().map(Map.Entry::getKey), members.stream().filter(this::isFrozen))
			.distinct()
			.limit(members.size() / 2)
			.forEach(answering::remove);
		return answering;
	}

	boolean isFrozen(Member member) {
		return this.freezes.isFrozen(member);
	}

	/**
	 * Returns the members that answer gossip and want calls, but have left the last three
	 * unanswered. This includes those that still get calls, because half of their service
	 * is ejected already.
	 */
	public synchronized List<Member> ejected() {
		long nowNanos = this.services.nanoTime();
		ClusterView current = this.view.get();
		List<Member> ejected = new ArrayList<>();
		this.failures.forEach((id, known) -> current.find(id)
			.filter((status) -> status.state() == MemberState.ALIVE && current.isAvailable(status.member()))
			.map(MemberStatus::member)
			.filter((member) -> known.isReported(member, nowNanos))
			.ifPresent(ejected::add));
		return ejected;
	}

	/** Updates the warnings, and repeats itself for as long as any member is ejected. */
	private void review() {
		long nowNanos = this.services.nanoTime();
		List<Member> lasting = new ArrayList<>();
		synchronized (this) {
			List<Member> ejected = ejected();
			this.failures.forEach((id, known) -> {
				// Calls that were lost during an outage say nothing about the time after
				// it.
				if (ejected.stream().noneMatch((member) -> member.id().equals(id)) && known.inRow >= FAILURES_MAX) {
					known.lastNanos = nowNanos - STALE_NANOS;
				}
			});
			for (Member member : ejected) {
				Failures known = Objects.requireNonNull(this.failures.get(member.id()));
				if (known.lastNanos - known.sinceNanos >= REPORT_NANOS) {
					lasting.add(member);
				}
			}
			this.isReviewDue = !ejected.isEmpty();
			if (this.isReviewDue) {
				this.timer.schedule(REVIEW_INTERVAL, this::review);
			}
		}
		warnOf(lasting);
	}

	private void warnOf(List<Member> members) {
		members.stream().map(Member::id).forEach(this.warned::remove);
		this.warned.forEach((id) -> this.services.warn("calls to " + id, null));
		this.warned.clear();
		for (Member member : members) {
			this.warned.add(member.id());
			this.services.warn("calls to " + member.id(),
					member + " is a running member, but has not answered any call at " + member.uri()
							+ " for more than " + TimeUnit.NANOSECONDS.toSeconds(REPORT_NANOS) + " s. Check that"
							+ " its web server responds and can be reached from here. If the address is wrong, set"
							+ " gossip.discovery.host or gossip.discovery.port there.");
		}
	}

	/** The unanswered calls to one member. */
	private static final class Failures {

		/**
		 * The {@link Member#startId()} of the process that did not answer. After a
		 * restart, the member has another one, and these calls no longer count.
		 */
		private int startId;

		/** The number of unanswered calls since the last answer. */
		private int inRow;

		/** When the first unanswered call since the last answer ended. */
		private long sinceNanos;

		private long pauseNanos = PAUSE_NANOS_MIN;

		/** When a call may try the member again. Valid only if the member is ejected. */
		private long retryNanos;

		/** Whether a call is trying the member again. */
		private boolean isRetried;

		/** When a call that ended as {@link Failure#SILENT} last caused a probe. */
		private long silentNanos;

		/** When the last unanswered call ended. */
		private long lastNanos;

		private Failures(Member member, long nowNanos) {
			this.startId = member.startId();
			this.silentNanos = nowNanos - SILENT_NANOS;
		}

		private boolean isEjected(Member member, long nowNanos) {
			return isUnanswering(member) && this.retryNanos - nowNanos > 0;
		}

		private boolean isReported(Member member, long nowNanos) {
			return isUnanswering(member) && nowNanos - this.lastNanos < STALE_NANOS;
		}

		private boolean isRetryDue(Member member, long nowNanos) {
			return isUnanswering(member) && this.retryNanos - nowNanos <= 0;
		}

		private boolean isUnanswering(Member member) {
			return this.startId == member.startId() && this.inRow >= FAILURES_MAX;
		}

		private boolean isProbeDue(Failure failure, long nowNanos) {
			if (failure == Failure.REFUSED) {
				return true;
			}
			boolean isDue = nowNanos - this.silentNanos >= SILENT_NANOS;
			this.silentNanos = isDue ? nowNanos : this.silentNanos;
			return isDue;
		}

		/**
		 * Counts an unanswered call.
		 * @return for how many nanoseconds to eject the member from now on, or 0 if
		 * nothing changes
		 */
		private long add(Member member, long nowNanos) {
			if (this.startId != member.startId()) {
				this.startId = member.startId();
				end(member);
			}
			if (this.inRow == 0) {
				this.sinceNanos = nowNanos;
			}
			this.inRow++;
			this.lastNanos = nowNanos;
			if (this.isRetried) {
				this.isRetried = false;
				this.pauseNanos = Math.min(2 * this.pauseNanos, PAUSE_NANOS_MAX);
				return eject(nowNanos);
			}
			// Further unanswered calls change nothing, because most of them started
			// before the member was ejected.
			return (this.inRow == FAILURES_MAX) ? eject(nowNanos) : 0;
		}

		private long eject(long nowNanos) {
			this.retryNanos = nowNanos + this.pauseNanos;
			return this.pauseNanos;
		}

		/**
		 * Forgets the unanswered calls, because the member has answered or was restarted.
		 * @return whether the member was ejected
		 */
		private boolean end(Member member) {
			boolean wasEjected = isUnanswering(member);
			this.inRow = 0;
			this.isRetried = false;
			this.pauseNanos = PAUSE_NANOS_MIN;
			return wasEjected;
		}

	}

}
