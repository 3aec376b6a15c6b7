package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.spi.NodeServices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Outlier detection for the calls of this application. When a member does not answer a
 * call, the node probes it at once, so that a crash is noticed before the next regular
 * probe.
 *
 * <p>
 * After three unanswered calls in a row, the member is ejected: it receives only an
 * occasional trial call, which checks whether it has recovered. No more than half of a
 * service is ever ejected, because beyond that the caller's own network is the likelier
 * culprit. The load balancer integration feeds this class, and applications do not need
 * it. It is thread-safe.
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

	private static final Logger LOGGER = LoggerFactory.getLogger(OutlierDetector.class);

	/** The maximum number of members whose unanswered calls are remembered. */
	private static final int MEMBERS_MAX = 1024;

	private final Consumer<Member> probe;

	private final LongSupplier nanoTime;

	private final NodeServices.TaskQueue timer;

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

	OutlierDetector(Consumer<Member> probe, NodeServices services) {
		this.probe = probe;
		this.nanoTime = services::nanoTime;
		this.timer = services.newTaskQueue();
	}

	/**
	 * Sets the listener that is notified when a member is ejected or may be called again.
	 */
	public void onChange(Consumer<Member> newListener) {
		this.listener = newListener;
	}

	/**
	 * Records that a call to a member starts.
	 */
	public void onStart(Member member) {
		long nowNanos = this.nanoTime.getAsLong();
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
	public void onAnswer(Member member) {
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
	 * @param failure how the call ended
	 */
	public void onFailure(Member member, Failure failure) {
		long nowNanos = this.nanoTime.getAsLong();
		boolean isProbeDue;
		long pauseNanos;
		synchronized (this) {
			Failures known = this.failures.computeIfAbsent(member.id(), (id) -> new Failures(member, nowNanos));
			isProbeDue = known.isProbeDue(failure, nowNanos);
			pauseNanos = known.add(member, nowNanos);
			if (!known.isReported && known.isUnanswering(member) && nowNanos - known.sinceNanos >= REPORT_NANOS) {
				known.isReported = true;
				LOGGER.warn("{} is a running member, but has not answered any call at {} for {} s. Check that this"
						+ " address can be reached from here, and set gossip.discovery.host or gossip.discovery.port"
						+ " there if it is wrong.", member, member.uri(),
						TimeUnit.NANOSECONDS.toSeconds(nowNanos - known.sinceNanos));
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
	 * Returns the members of a service without those that are ejected.
	 * @param members all members of the service
	 */
	List<Member> withoutEjected(List<Member> members) {
		long nowNanos = this.nanoTime.getAsLong();
		List<Member> answering = new ArrayList<>(members);
		synchronized (this) {
			members.stream()
				.filter((member) -> ejectedNanos(member, nowNanos) > 0)
				.sorted(Comparator.comparingLong((member) -> -ejectedNanos(member, nowNanos)))
				.limit(members.size() / 2)
				.forEach(answering::remove);
		}
		return answering;
	}

	/**
	 * Returns how long a member that is ejected has not answered, or 0 if it is not
	 * ejected.
	 */
	private long ejectedNanos(Member member, long nowNanos) {
		Failures known = this.failures.get(member.id());
		return (known != null && known.isEjected(member, nowNanos)) ? Math.max(1, nowNanos - known.sinceNanos) : 0;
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

		private boolean isReported;

		private Failures(Member member, long nowNanos) {
			this.startId = member.startId();
			this.silentNanos = nowNanos - SILENT_NANOS;
		}

		private boolean isEjected(Member member, long nowNanos) {
			return isUnanswering(member) && this.retryNanos - nowNanos > 0;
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
