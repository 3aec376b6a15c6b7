package io.gossip.internal.events;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.gossip.GossipCluster.Subscription;
import io.gossip.ListenerErrors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bounded queue between the event loop and listeners. The event loop appends elements,
 * such as events, and a separate thread passes each of them to all listeners, one after
 * another. The subclass decides what happens if the queue is full.
 *
 * <p>
 * If a node is stopped and started again, it keeps this queue and its listeners.
 * {@link #close()} discards the waiting elements. It does not wait for a running
 * listener, so a listener may call it.
 *
 * @param <L> the type of the listeners
 * @param <E> the type of the elements: events, messages or changes of cluster values
 */
abstract class ListenerQueue<L, E> {

	private static final Logger LOGGER = LoggerFactory.getLogger(ListenerQueue.class);

	private static final long BLOCKED_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);

	private static final int WARNINGS_MAX = 64;

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition arrived = this.lock.newCondition();

	private final ArrayDeque<E> queue = new ArrayDeque<>();

	private final CopyOnWriteArrayList<Receiver<L>> receivers = new CopyOnWriteArrayList<>();

	private final Set<String> warnings = new HashSet<>();

	private final ListenerErrorLog errors = new ListenerErrorLog(System::nanoTime);

	private final ThreadFactory threadFactory;

	private volatile boolean open;

	/** How many times this queue was closed. */
	private int session;

	/**
	 * The value of {@link #session} when the current element was taken from the queue. If
	 * the queue was closed since, no further listener gets this element.
	 */
	private int sessionUnderWay;

	private @Nullable Thread worker;

	private @Nullable Receiver<L> active;

	private long activeSinceNanos;

	ListenerQueue(ThreadFactory threadFactory) {
		this.threadFactory = threadFactory;
	}

	/**
	 * Adds an element to the queue, unless the queue is full. Called with the lock held.
	 * @return false if the element is lost
	 */
	abstract boolean add(ArrayDeque<E> waiting, E element);

	/**
	 * Called with the lock held when an element was taken from the queue. The subclass
	 * can then update its counts.
	 */
	abstract void removed(E element);

	/**
	 * Called with the lock held when all elements were discarded. The subclass can then
	 * reset its counts.
	 */
	abstract void cleared();

	/** Hands an element to a listener. */
	abstract void deliver(L listener, E element);

	public Subscription subscribe(L listener) {
		Receiver<L> receiver = new Receiver<>(listener);
		this.receivers.add(receiver);
		return () -> {
			receiver.cancelled.set(true);
			this.receivers.remove(receiver);
		};
	}

	/** Accepts elements until the next {@link #close()}. */
	public void open() {
		this.open = true;
	}

	/**
	 * Discards the waiting elements. The thread ends when the running listener returns.
	 */
	public void close() {
		this.lock.lock();
		try {
			this.open = false;
			this.session++;
			this.queue.clear();
			cleared();
			this.arrived.signalAll();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Appends elements to the queue. This method never waits for a listener.
	 * @return how many elements were lost because the queue was full
	 */
	public int dispatch(List<E> elements) {
		if (elements.isEmpty() || this.receivers.isEmpty()) {
			return 0;
		}
		this.lock.lock();
		try {
			if (!this.open) {
				return 0;
			}
			int lost = 0;
			for (int i = 0; i < elements.size(); i++) {
				lost += add(this.queue, elements.get(i)) ? 0 : 1;
			}
			warnIfBlocked();
			startWorkerIfNone();
			this.arrived.signal();
			return lost;
		}
		finally {
			this.lock.unlock();
		}
	}

	private void startWorkerIfNone() {
		if (this.worker != null) {
			return;
		}
		try {
			Thread thread = this.threadFactory.newThread(this::run);
			this.worker = thread;
			thread.start();
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			this.worker = null;
			if (isFirst("thread")) {
				LOGGER.error("Cannot start a thread for gossip listeners; the next event tries again", ex);
			}
		}
	}

	private void run() {
		E element = next();
		while (element != null) {
			for (Receiver<L> receiver : this.receivers) {
				deliver(receiver, element);
			}
			element = next();
		}
	}

	private @Nullable E next() {
		this.lock.lock();
		try {
			while (this.open && this.queue.isEmpty()) {
				this.arrived.awaitUninterruptibly();
			}
			E element = this.queue.poll();
			if (element == null) {
				this.worker = null;
				return null;
			}
			removed(element);
			this.sessionUnderWay = this.session;
			return element;
		}
		finally {
			this.lock.unlock();
		}
	}

	private void deliver(Receiver<L> receiver, E element) {
		if (!enter(receiver)) {
			return;
		}
		try {
			deliver(receiver.listener, element);
		}
		catch (ListenerErrors ex) {
			ex.errors().forEach((error) -> this.errors.log(receiver.listener, element, error));
		}
		catch (Throwable ex) {
			this.errors.log(receiver.listener, element, ex);
		}
		finally {
			enter(null);
			if (Thread.interrupted()) {
				LOGGER.debug("A gossip listener left the interrupt flag set; it is cleared");
			}
		}
	}

	private boolean enter(@Nullable Receiver<L> receiver) {
		this.lock.lock();
		try {
			this.active = receiver;
			this.activeSinceNanos = System.nanoTime();
			return this.session == this.sessionUnderWay && receiver != null && !receiver.cancelled.get();
		}
		finally {
			this.lock.unlock();
		}
	}

	private void warnIfBlocked() {
		Receiver<L> receiver = this.active;
		if (receiver == null || System.nanoTime() - this.activeSinceNanos < BLOCKED_AFTER_NANOS) {
			return;
		}
		String name = receiver.listener.getClass().getName();
		if (isFirst("blocked " + name)) {
			LOGGER.warn(
					"The gossip listener {} has been running for {} s, and {} events wait behind it."
							+ " Gossip is not affected. Let the listener hand long work to another thread.",
					name, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - this.activeSinceNanos), this.queue.size());
		}
	}

	/**
	 * Returns whether a warning was not logged before, so that each is logged only once.
	 * Called with the lock held.
	 */
	boolean isFirst(String warning) {
		return this.warnings.size() < WARNINGS_MAX && this.warnings.add(warning);
	}

	/** Returns how many elements wait for the listeners. */
	public int queued() {
		this.lock.lock();
		try {
			return this.queue.size();
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Returns how many exceptions listeners threw. */
	public long listenerErrors() {
		return this.errors.count();
	}

	/** A listener and whether its subscription was cancelled. */
	private static final class Receiver<L> {

		private final L listener;

		private final AtomicBoolean cancelled = new AtomicBoolean();

		Receiver(L listener) {
			this.listener = listener;
		}

	}

}
