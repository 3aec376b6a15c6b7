package io.gossip.revocation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import io.gossip.GossipCluster;
import io.gossip.GossipCluster.Subscription;
import io.gossip.GossipException;
import io.gossip.GossipMessage;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.config.NodeSettings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The revocations as this node knows them, and the way to change them. A revoked node
 * gets no calls and must not serve, but it stays a member, so that it learns of its
 * reinstatement.
 *
 * <p>
 * This node reads the list from the store at every interval, and when the store reports a
 * change. A member that changes the list also broadcasts a hint, and the others then read
 * it soon. Only what a node reads from the store changes its list. Any thread may call
 * the methods.
 */
public final class Revocations implements AutoCloseable {

	/** The topic of hints: broadcasts that contain the version of a changed list. */
	public static final String TOPIC = "gossip.revocations";

	private static final Logger LOGGER = LoggerFactory.getLogger(Revocations.class);

	/** The maximum time that {@link #start()} waits for the first read. */
	private static final long FIRST_READ_MILLIS = 2000;

	/** The maximum time that a caller waits until its decision is stored. */
	private static final long DECISION_SECONDS = 10;

	/** The maximum number of attempts to change the list while other nodes do so, too. */
	private static final int ATTEMPTS_MAX = 20;

	/** The maximum time from a failed read to the next one. */
	private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

	/**
	 * The maximum delay after a hint or a report of the store, so that not all members
	 * read at the same time.
	 */
	private static final int HINT_MILLIS_MAX = 1000;

	private final GossipCluster cluster;

	private final String self;

	private final RevocationStore store;

	private final RevocationSettings settings;

	private final @Nullable RevocationFile file;

	private final Announcements announcements;

	private final Hints hints;

	private final List<Runnable> observers = new CopyOnWriteArrayList<>();

	private final AtomicLong reads = new AtomicLong();

	private final AtomicLong failedReads = new AtomicLong();

	private final AtomicBoolean isExpiryPlanned = new AtomicBoolean();

	private volatile KnownList known = KnownList.kept(RevocationList.NONE);

	private volatile @Nullable String failure;

	private volatile @Nullable RevocationThreads threads;

	private volatile ReadSchedule schedule;

	private List<Subscription> subscriptions = List.of();

	/**
	 * Creates the object. Until {@link #start()}, it knows of no revoked node.
	 * @param cluster the node, which sends and receives the hints
	 * @param node the identity of the node. It must have a name
	 * @param store decides which nodes are revoked
	 * @param settings the settings
	 * @throws GossipException.InvalidSetting if the node has no name
	 */
	public Revocations(GossipCluster cluster, NodeSettings node, RevocationStore store, RevocationSettings settings) {
		if (node.name() == null) {
			throw new GossipException.InvalidSetting("node.name", "not set",
					"must be set to use revocations. With a random name, a revoked node would escape by a restart");
		}
		this.cluster = cluster;
		this.self = node.name();
		this.store = store;
		this.settings = settings;
		this.hints = new Hints(cluster);
		this.announcements = new Announcements(this.self);
		this.file = (node.stateDirectory() != null)
				? new RevocationFile(node.stateDirectory(), NodeId.ofName(node.cluster(), this.self)) : null;
		this.schedule = new ReadSchedule(settings.interval(), System.nanoTime());
	}

	/**
	 * Starts to read the store. This method waits for the first read, but no longer than
	 * two seconds, so that a revoked node does not begin to serve. If this object is
	 * started already, this method does nothing.
	 */
	public void start() {
		Future<?> first;
		synchronized (this) {
			if (this.threads != null) {
				return;
			}
			restore();
			this.failure = null;
			RevocationThreads started = new RevocationThreads(this.self);
			this.schedule = new ReadSchedule(this.settings.interval(), System.nanoTime());
			this.threads = started;
			first = started.reader().submit(() -> {
				readIfDue();
				// After a restart, the listeners may have missed a change, even if this
				// read has found none.
				changed();
			});
			this.subscriptions = List.of(this.cluster.subscribeToMessages(this::onMessage),
					this.store.watch(this::readSoon));
		}
		try {
			first.get(FIRST_READ_MILLIS, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException ex) {
			LOGGER.warn("The store has not answered within {} ms. {}", FIRST_READ_MILLIS, consequence());
		}
	}

	/** Reads the list that this node has saved before a restart. */
	private void restore() {
		if (this.file != null && !this.known.isRead()) {
			try {
				this.known = KnownList.kept(this.file.read());
			}
			catch (IOException ex) {
				LOGGER.warn("{} cannot be used: {}. Until the store answers, this node knows no revocations",
						this.file.path(), ex.getMessage());
			}
		}
	}

	/** Stops reading. After {@code max-age}, the list counts as unconfirmed. */
	public synchronized void stop() {
		RevocationThreads running = this.threads;
		if (running != null) {
			this.threads = null;
			this.subscriptions.forEach(Subscription::cancel);
			this.subscriptions = List.of();
			running.close();
		}
	}

	@Override
	public void close() {
		stop();
	}

	/**
	 * Revokes a node. When this method returns, the store has the decision.
	 * @param node the name of the node, which need not be a member
	 * @param reason why, for the people who ask later
	 * @throws GossipException if the store does not answer. The message says whether the
	 * decision may have been made
	 */
	public void revoke(String node, String reason) {
		revoke(node, reason, this.self);
	}

	/**
	 * Revokes a node in the name of a person.
	 * @param node the name of the node, which need not be a member
	 * @param reason why, for the people who ask later
	 * @param by who decided it
	 * @throws GossipException if the store does not answer. The message says whether the
	 * decision may have been made
	 */
	public void revoke(String node, String reason, String by) {
		Revocation revocation = new Revocation(node, Instant.now().truncatedTo(ChronoUnit.SECONDS), by, reason);
		decide((decisions) -> decisions.with(revocation));
	}

	/**
	 * Reinstates a node. If it is not revoked, this method does nothing.
	 * @param node the name of the node
	 * @throws GossipException if the store does not answer. The message says whether the
	 * decision may have been made
	 */
	public void reinstate(String node) {
		decide((decisions) -> decisions.without(node));
	}

	private void decide(UnaryOperator<RevocationList> change) {
		RevocationThreads running = this.threads;
		if (running == null) {
			throw new GossipException("Revocations cannot be changed before this node starts or after it stops");
		}
		Future<?> decision = running.reader().submit(() -> {
			commit(change);
			return null;
		});
		try {
			decision.get(DECISION_SECONDS, TimeUnit.SECONDS);
		}
		catch (TimeoutException | CancellationException ex) {
			decision.cancel(false);
			throw unanswered(ex);
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof GossipException cause) ? cause : unanswered(ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw unanswered(ex);
		}
	}

	private static GossipException unanswered(@Nullable Throwable cause) {
		return new GossipException("The store did not confirm the decision, so it may have been made or not. When the"
				+ " store answers again, look at the list, and repeat the decision if it is missing", cause);
	}

	private void commit(UnaryOperator<RevocationList> change) throws Exception {
		for (int i = 0; i < ATTEMPTS_MAX; i++) {
			long beganNanos = System.nanoTime();
			RevocationList current = readToDecide();
			RevocationList next = change.apply(current);
			if (next.equals(current)) {
				onRead(current, beganNanos);
				return;
			}
			if (this.store.replace(current, next)) {
				this.hints.send(next.version());
				// This node does not receive its own hint, so read the list here.
				readSafely();
				return;
			}
			// Another node was faster. Wait for a random time, longer after each attempt,
			// so that the nodes do not keep colliding.
			TimeUnit.MICROSECONDS.sleep(ThreadLocalRandom.current().nextInt(1000 * (i + 1)));
		}
		throw new GossipException("Other nodes changed the list of revocations " + ATTEMPTS_MAX
				+ " times while this node tried to. Try again");
	}

	/** Reads the list, but does not save it yet. Meanwhile, others could change it. */
	private RevocationList readToDecide() {
		try {
			return ask();
		}
		catch (Exception ex) {
			throw new GossipException("Nothing was decided, because the store cannot be read: " + ex, ex);
		}
	}

	private void onMessage(GossipMessage message) {
		if (message.topic().equals(TOPIC) && message.size() == Long.BYTES
				&& ByteBuffer.wrap(message.payload()).getLong() != this.known.list().version()) {
			readSoon();
		}
	}

	/** Reads the list after a random delay, so that not all members read at once. */
	private void readSoon() {
		int millisMax = Math.min(HINT_MILLIS_MAX, this.cluster.view().size());
		long delayNanos = TimeUnit.MILLISECONDS.toNanos(1) * ThreadLocalRandom.current().nextInt(millisMax + 1);
		bringForward(delayNanos);
	}

	private void bringForward(long delayNanos) {
		long waitNanos = this.schedule.bringForward(System.nanoTime(), delayNanos);
		if (waitNanos >= 0) {
			readAfter(waitNanos);
		}
	}

	private void readAfter(long nanos) {
		RevocationThreads running = this.threads;
		if (running != null) {
			Future<?> unused = running.reader().schedule(this::readIfDue, nanos, TimeUnit.NANOSECONDS);
		}
	}

	private void readIfDue() {
		if (this.schedule.begin(System.nanoTime())) {
			readAfter(this.settings.interval().toNanos());
			readSafely();
		}
	}

	private void readSafely() {
		long beganNanos = System.nanoTime();
		try {
			onRead(ask(), beganNanos);
		}
		catch (Exception ex) {
			// ask() has recorded the failure, and the next read is planned.
		}
	}

	private RevocationList ask() throws Exception {
		this.reads.incrementAndGet();
		try {
			return this.store.read();
		}
		catch (Exception ex) {
			onFailedRead(ex);
			throw ex;
		}
	}

	private void onRead(RevocationList read, long beganNanos) {
		KnownList before = this.known;
		boolean isNews = !read.equals(before.list()) || !isConfirmed();
		KnownList after = before.after(read, beganNanos);
		this.known = after;
		if (this.failure != null) {
			this.failure = null;
			LOGGER.info("The store answers again");
		}
		if (!isNews) {
			return;
		}
		changed();
		planExpiry();
		if (!read.equals(before.list())) {
			if (read.version() <= before.list().version()) {
				LOGGER.error(
						"The store has lost decisions: its version went back from {} to {}. Nodes that were"
								+ " revoked before and are not now: {}. Revoke them again if they must not serve",
						before.list().version(), read.version(), after.lost());
			}
			keep(read);
		}
	}

	private void onFailedRead(Exception cause) {
		this.failedReads.incrementAndGet();
		bringForward(RETRY_NANOS);
		boolean isFirst = this.failure == null;
		this.failure = cause.toString();
		if (isFirst && this.threads != null) {
			LOGGER.warn("The store cannot be read: {}. {}", cause.toString(), consequence());
			changed();
		}
	}

	/** Returns what this node does while the store does not answer, for the log. */
	private String consequence() {
		return switch (this.settings.whenUnconfirmed()) {
			case SERVE -> "This node keeps to the revocations that it knows, and serves on";
			case REFUSE -> "This node refuses requests if its last successful read is more than "
					+ this.settings.maxAge().toMillis() + " ms old";
		};
	}

	private void keep(RevocationList decisions) {
		if (this.file != null) {
			try {
				this.file.write(decisions);
			}
			catch (IOException ex) {
				LOGGER.warn("{} cannot be written. If this node is restarted while the store does not answer, it"
						+ " forgets the revocations", this.file.path(), ex);
			}
		}
	}

	private void changed() {
		for (Runnable observer : this.observers) {
			try {
				observer.run();
			}
			catch (RuntimeException ex) {
				LOGGER.error("An observer failed to enforce the revocations", ex);
			}
		}
		RevocationThreads running = this.threads;
		if (running != null) {
			running.listeners().execute(() -> this.announcements.announce(this.known.list(), isConfirmed()));
		}
	}

	/** Plans to tell observers and listeners when the list becomes unconfirmed. */
	private void planExpiry() {
		if (this.isExpiryPlanned.compareAndSet(false, true)) {
			expireAfter(this.settings.maxAge().toNanos());
		}
	}

	private void expireAfter(long nanos) {
		CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS).execute(() -> {
			long leftNanos = this.known.confirmedNanos(System.nanoTime(), this.settings.maxAge());
			if (leftNanos > 0) {
				expireAfter(leftNanos);
				return;
			}
			this.isExpiryPlanned.set(false);
			changed();
			if (isConfirmed()) {
				// A read has succeeded meanwhile. It did not plan the next check, because
				// this one was still planned.
				planExpiry();
			}
		});
	}

	private boolean isConfirmed() {
		return this.known.confirmedNanos(System.nanoTime(), this.settings.maxAge()) > 0;
	}

	/** Returns whether a node is revoked, as far as this node knows. */
	public boolean isRevoked(String node) {
		return this.known.list().isRevoked(node);
	}

	/**
	 * Returns whether this node may call a member: whether the member is not revoked. Use
	 * it to choose whom to call:
	 * {@code cluster.view().members("quotes", revocations::mayCall)}.
	 */
	public boolean mayCall(Member member) {
		return !isRevoked(member.name());
	}

	/**
	 * Returns whether this node must not serve. This is so if it is revoked. It is also
	 * so if the list is unconfirmed and the settings say {@link WhenUnconfirmed#REFUSE}.
	 */
	public boolean isRefusing() {
		return isRevoked(this.self) || (this.settings.whenUnconfirmed() == WhenUnconfirmed.REFUSE && !isConfirmed());
	}

	/** Returns what this node knows, for health checks and metrics. */
	public RevocationStatus status() {
		KnownList current = this.known;
		Duration age = current.isRead() ? Duration.ofNanos(System.nanoTime() - current.beganNanos()) : null;
		return new RevocationStatus(current.list(), isConfirmed(), age, isRefusing(), current.lost(), this.reads.get(),
				this.failedReads.get(), this.failure);
	}

	/**
	 * Adds a listener for events. It is called on a separate thread, with one event at a
	 * time. So it may block.
	 */
	public Subscription subscribe(Consumer<RevocationEvent> listener) {
		return this.announcements.subscribe(listener);
	}

	/**
	 * Adds an observer that enforces the revocations. It is called at once when the
	 * results of {@link #isRevoked} or {@link #isRefusing} may have changed. It must be
	 * quick, because the next read waits for it.
	 */
	public Subscription observe(Runnable observer) {
		this.observers.add(observer);
		return () -> this.observers.remove(observer);
	}

	@Override
	public String toString() {
		return "revocations known to " + this.self + ": " + this.known.list().revocations().keySet();
	}

}
