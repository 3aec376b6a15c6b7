package io.gossip.revocation;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import io.gossip.Subscription;

/** A store in the memory of this process. Tests can cut it off. */
public final class InMemoryStore implements RevocationStore {

	private final AtomicReference<RevocationList> decisions = new AtomicReference<>(RevocationList.NONE);

	private final AtomicInteger reads = new AtomicInteger();

	private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

	private final boolean isReporting;

	private volatile boolean isDown;

	private volatile boolean isReadOnly;

	/**
	 * Creates a store without decisions.
	 * @param isReporting whether it reports changes
	 */
	public InMemoryStore(boolean isReporting) {
		this.isReporting = isReporting;
	}

	@Override
	public RevocationList read() throws IOException {
		this.reads.incrementAndGet();
		checkUp();
		return this.decisions.get();
	}

	@Override
	public boolean replace(RevocationList expected, RevocationList next) throws IOException {
		checkUp();
		if (this.isReadOnly) {
			throw new IOException("the store is read-only");
		}
		boolean isReplaced = this.decisions.compareAndSet(expected, next);
		if (isReplaced && this.isReporting) {
			this.watchers.forEach(Runnable::run);
		}
		return isReplaced;
	}

	@Override
	public Subscription watch(Runnable changed) {
		this.watchers.add(changed);
		return () -> this.watchers.remove(changed);
	}

	private void checkUp() throws IOException {
		if (this.isDown) {
			throw new IOException("the store is down");
		}
	}

	/** Cuts off the store or brings it back. */
	public void setDown(boolean newDown) {
		this.isDown = newDown;
	}

	/** Sets whether the store fails when somebody decides. */
	public void setReadOnly(boolean newReadOnly) {
		this.isReadOnly = newReadOnly;
	}

	/** Sets the decisions without a report, as if an old backup was restored. */
	public void restore(RevocationList newDecisions) {
		this.decisions.set(newDecisions);
	}

	public RevocationList list() {
		return this.decisions.get();
	}

	public int reads() {
		return this.reads.get();
	}

}
