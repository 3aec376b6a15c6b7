package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/**
 * Outlier detection for the calls of this application. When a member does not answer a
 * call, the node probes it at once, so that a crash is noticed before the next regular
 * probe.
 *
 * <p>
 * After three failed calls in a row, the member is ejected: it receives only an
 * occasional trial call, which checks whether it has recovered. Spring Cloud does not
 * report the end of a cancelled call, so a member is also ejected if its calls
 * {@linkplain Callee#isHungComparedTo hang}. A member that is {@linkplain FreezeDetector
 * frozen} is avoided even before that. No more than half of a service is ever left out,
 * because beyond that the caller's own network is the likelier culprit. The load balancer
 * integration feeds this class, and applications do not need it. It is thread-safe.
 *
 * @hidden
 */
@Internal
public class OutlierDetector {

	private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(1);

	/** A process is forgotten once it has had no call for this long. */
	private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(15);

	private final Consumer<Member> probe;

	private final Supplier<ClusterView> view;

	private final NodeServices services;

	private final NodeServices.TaskQueue timer;

	private final FreezeDetector freezes;

	private final Map<Key, Callee> callees = new LinkedHashMap<>();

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

		/** The call has timed out, or failed with another I/O error. */
		SILENT

	}

	OutlierDetector(Consumer<Member> probe, Supplier<ClusterView> view, NodeServices services) {
		this.view = view;
		this.services = services;
		this.probe = probe;
		this.timer = services.newTaskQueue();
		this.freezes = new FreezeDetector(this, view, services, (member) -> this.listener.accept(member), this::resume);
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

	/** Adds a listener that is notified when a frozen or ejected member answers. */
	public void onResume(Consumer<Member> resumeListener) {
		this.resumeListeners.add(resumeListener);
	}

	private void resume(Member member) {
		this.resumeListeners.forEach((each) -> each.accept(member));
		this.listener.accept(member);
	}

	/**
	 * Records that a call to a member starts.
	 * @param call stands for the call until its end, and is compared by identity
	 */
	public void onStart(Member member, Object call) {
		synchronized (this) {
			long nowNanos = this.services.nanoTime();
			Callee callee = callee(member);
			this.freezes.onStart(callee, nowNanos);
			boolean isTrial = callee.onStart(nowNanos, call);
			watch(callee, nowNanos);
			if (!isTrial) {
				return;
			}
			notifyAfterBackoff(callee, nowNanos);
		}
		this.listener.accept(member);
	}

	/** Records that a member has answered a call. */
	public void onAnswer(Member member, Object call) {
		synchronized (this) {
			Callee callee = callee(member);
			boolean wasFrozen = this.freezes.onAnswer(callee);
			boolean wasEjected = callee.onAnswer(this.services.nanoTime(), call);
			if (!wasFrozen && !wasEjected) {
				return;
			}
		}
		resume(member);
	}

	/** Records that a member did not answer a call. */
	public void onFailure(Member member, Object call, Failure failure) {
		boolean isProbeDue;
		boolean beginsBackoff;
		synchronized (this) {
			long nowNanos = this.services.nanoTime();
			Callee callee = callee(member);
			isProbeDue = failure == Failure.REFUSED || callee.isProbeDue(nowNanos);
			beginsBackoff = callee.onFailure(nowNanos, call);
			watch(callee, nowNanos);
			if (beginsBackoff) {
				notifyAfterBackoff(callee, nowNanos);
			}
		}
		if (isProbeDue) {
			this.probe.accept(member);
		}
		if (beginsBackoff) {
			this.listener.accept(member);
		}
	}

	private Callee callee(Member member) {
		Callee callee = find(member);
		if (callee == null) {
			long nowNanos = this.services.nanoTime();
			this.callees.values().removeIf((known) -> known.idleNanos(nowNanos) > FORGET_NANOS);
			callee = new Callee(member, nowNanos);
			this.callees.put(new Key(member.id(), member.startId()), callee);
		}
		return callee;
	}

	private @Nullable Callee find(Member member) {
		return this.callees.get(new Key(member.id(), member.startId()));
	}

	private void notifyAfterBackoff(Callee callee, long nowNanos) {
		this.timer.schedule(Duration.ofNanos(callee.retryNanos() - nowNanos),
				() -> this.listener.accept(callee.member));
	}

	/** Makes sure that a review follows if a member is ejected, or may have to be. */
	private void watch(Callee callee, long nowNanos) {
		if (!this.isReviewDue && (callee.isReported(nowNanos) || callee.mayHang(nowNanos))) {
			this.isReviewDue = true;
			this.timer.schedule(REVIEW_INTERVAL, this::review);
		}
	}

	/**
	 * Returns the members of a service that may be called now. An ejected member is among
	 * them while a trial call is due.
	 * @param members all members of the service
	 */
	List<Member> withoutEjected(List<Member> members) {
		long nowNanos = this.services.nanoTime();
		return without(members, (callee) -> callee.isPausing(nowNanos));
	}

	/** Like {@link #withoutEjected}, but does not count trial calls. */
	List<Member> regularlyCalled(List<Member> members) {
		long nowNanos = this.services.nanoTime();
		return without(members, (callee) -> callee.isReported(nowNanos));
	}

	/**
	 * Removes at most half of the members, beginning with the longest silence. Frozen
	 * members come last.
	 */
	private synchronized List<Member> without(List<Member> members, Predicate<Callee> isEjected) {
		List<Callee> called = members.stream().map(this::find).filter(Objects::nonNull).toList();
		Stream<Callee> ejected = called.stream()
			.filter(isEjected)
			.sorted((one, other) -> Long.signum(one.firstFailureNanos() - other.firstFailureNanos()));
		List<Member> answering = new ArrayList<>(members);
		Stream.concat(ejected, called.stream().filter(this.freezes::isFrozen))
			.distinct()
			.limit(members.size() / 2)
			.forEach((callee) -> answering.remove(callee.member));
		return answering;
	}

	synchronized boolean isFrozen(Member member) {
		Callee callee = find(member);
		return callee != null && this.freezes.isFrozen(callee);
	}

	/**
	 * Returns the members that answer gossip and want calls, but have left at least the
	 * last three unanswered. This includes those that still get calls, because half of
	 * their service is ejected already.
	 */
	public synchronized List<Member> ejected() {
		long nowNanos = this.services.nanoTime();
		return this.callees.values()
			.stream()
			.filter((callee) -> callee.isReported(nowNanos))
			.flatMap((callee) -> available(callee).stream())
			.toList();
	}

	/** Returns the current record of a process, if it answers gossip and wants calls. */
	private Optional<Member> available(Callee callee) {
		ClusterView current = this.view.get();
		return current.find(callee.member.id())
			.filter((status) -> status.state() == MemberState.ALIVE)
			.map(MemberStatus::member)
			.filter((member) -> member.startId() == callee.member.startId() && current.isAvailable(member)
					&& !member.metadata().containsKey(ServiceMetadata.UNREGISTERED));
	}

	/** Ejects the members whose calls hang, and updates the warnings. */
	private void review() {
		List<Member> hanging = new ArrayList<>();
		List<Member> lasting = new ArrayList<>();
		synchronized (this) {
			long nowNanos = this.services.nanoTime();
			this.isReviewDue = false;
			for (Callee callee : this.callees.values()) {
				Member member = available(callee).orElse(null);
				if (member == null) {
					callee.onUnavailable(nowNanos);
				}
				else if (hangs(callee, nowNanos)) {
					callee.onHang(nowNanos);
					notifyAfterBackoff(callee, nowNanos);
					hanging.add(member);
				}
				else if (callee.isReported(nowNanos) && callee.isFailureLasting()) {
					lasting.add(member);
				}
				watch(callee, nowNanos);
			}
		}
		hanging.forEach(this.listener);
		warnOf(lasting);
	}

	private boolean hangs(Callee callee, long nowNanos) {
		return callee.mayHang(nowNanos) && !this.freezes.isFrozen(callee)
				&& this.callees.values()
					.stream()
					.anyMatch((other) -> callee.isHungComparedTo(other, nowNanos) && available(other).isPresent());
	}

	private void warnOf(List<Member> members) {
		members.stream().map(Member::id).forEach(this.warned::remove);
		this.warned.forEach((id) -> this.services.warn("calls to " + id, null));
		this.warned.clear();
		for (Member member : members) {
			this.warned.add(member.id());
			this.services.warn("calls to " + member.id(),
					member + " is a running member, but has not answered any call at " + member.uri()
							+ " for more than " + TimeUnit.NANOSECONDS.toSeconds(Callee.LASTING_NANOS)
							+ " s. Check that its web server responds and can be reached from here. If the address is"
							+ " wrong, set gossip.discovery.host or gossip.discovery.port there.");
		}
	}

	/** After a restart, the calls to the previous process no longer count. */
	private record Key(NodeId id, int startId) {
	}

}
