package io.gossip.internal.feature.values;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.internal.support.Scheduler;
import io.gossip.spi.ValueLoading.UnreadTable;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one running node has the cluster's values. That needs the join and, unless
 * a {@link PeerValuesFallback} has sent them, a read of the table in which they are
 * saved. Only the node thread calls the methods, unless noted.
 */
public final class InitialValuesLoader {

	private final Node node;

	private final ValuePersistence persistence;

	private final PeerValuesFallback peerFallback;

	private final CompletableFuture<Void> known = new CompletableFuture<>();

	/** Completes when the table has been read or replaced, or has refused. */
	private final CompletableFuture<Void> answered = new CompletableFuture<>();

	private final CompletableFuture<Void> joined = new CompletableFuture<>();

	private volatile boolean isAwaited;

	/** See {@link ServiceMetadata#VALUES}. */
	private volatile boolean isTableUnread;

	/**
	 * Whether the node has the entries of its table, unlike the saver, which has them
	 * first.
	 */
	private volatile boolean isTableRead;

	private volatile boolean isTableReplaced;

	public InitialValuesLoader(Node node, ValuePersistence persistence, Scheduler scheduler) {
		this.node = node;
		this.persistence = persistence;
		this.peerFallback = new PeerValuesFallback(node, scheduler, this::review);
	}

	/** Notes that the first read has failed. The starting thread calls this method. */
	public void onTableUnread() {
		this.isTableUnread = true;
	}

	/** Adds what the other members must know to the metadata. Any thread may call it. */
	public void describe(Map<String, String> metadata) {
		if (this.isTableUnread) {
			metadata.put(ServiceMetadata.VALUES, "unread");
		}
	}

	/** Follows a step of the engine. This runs for every packet. */
	public void review() {
		ValueSaver table = this.persistence.table();
		if (!this.isTableRead && table != null && table.isRead()) {
			this.isTableRead = true;
		}
		if (this.isTableUnread && (this.isTableRead || this.peerFallback.find())) {
			this.isTableReplaced = !this.isTableRead;
			this.isTableUnread = false;
			this.node.publishMetadata();
		}
		if (this.known.isDone()) {
			return;
		}
		NodePhase phase = this.node.phase();
		if (phase != NodePhase.JOINING && (phase != NodePhase.JOINED || !this.isTableUnread)) {
			close();
		}
		else if (phase == NodePhase.JOINED) {
			this.joined.complete(null);
		}
		if (table == null || this.isTableRead || this.isTableReplaced || table.refusals() > 0) {
			this.answered.complete(null);
		}
	}

	/**
	 * Notes that the application needs the values. Any thread may call this method.
	 * @return completes when the node has the cluster's values, or will never get them
	 */
	public CompletableFuture<Void> expect() {
		this.isAwaited = true;
		return this.known;
	}

	/** Completes like {@link #expect()}, but says nothing about the application. */
	public CompletableFuture<Void> whenKnown() {
		return this.known;
	}

	/**
	 * Completes like {@link #expect()}, but also when the table refuses. A start must go
	 * on then, because its own migration may be what grants the permission.
	 * @param needsJoin false to wait for the table alone
	 */
	public CompletableFuture<Void> expectAnswer(boolean needsJoin) {
		this.isAwaited = true;
		return needsJoin ? CompletableFuture.allOf(this.joined, this.answered) : this.answered;
	}

	/** Returns why the table is unread, or null. Any thread may call this method. */
	public @Nullable UnreadTable unreadTable() {
		ValueSaver table = this.persistence.table();
		return (table != null && !this.isTableRead)
				? new UnreadTable(table.problem(), table.refusals() > 0, this.isTableReplaced) : null;
	}

	/**
	 * Reads the table again at once, or after the attempt that is under way.
	 * @return completes when that read has ended, with the reason if it has failed
	 */
	public CompletableFuture<Optional<String>> retry() {
		ValueSaver table = this.persistence.table();
		return (table != null && !table.isRead()) ? table.saveNow()
				: CompletableFuture.completedFuture(Optional.empty());
	}

	public boolean isAwaited() {
		return this.isAwaited;
	}

	/** Ends all waits, because the values have arrived or the node has halted. */
	public void close() {
		List.of(this.joined, this.answered, this.known).forEach((wait) -> wait.complete(null));
	}

	/** What the loader needs from a running node. */
	public interface Node extends ValuePersistence.Node {

		NodePhase phase();

		void askForValues(NodeId member);

		/**
		 * Returns whether a member has answered {@link #askForValues} with all its
		 * values.
		 */
		boolean hasValuesOf(NodeId member);

		/**
		 * Publishes the metadata again, because {@link InitialValuesLoader#describe} has
		 * changed.
		 */
		void publishMetadata();

	}

}
