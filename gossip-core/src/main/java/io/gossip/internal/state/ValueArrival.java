package io.gossip.internal.state;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.internal.support.Scheduler;

/**
 * Decides when one run has the cluster's values. That needs the join and, unless a
 * {@link StandIn} has sent them, a read of the table in which they are saved. Only the
 * node thread calls the methods, unless noted.
 */
public final class ValueArrival {

	private final Node node;

	private final SavedValues saved;

	private final StandIn standIn;

	private final CompletableFuture<Void> known = new CompletableFuture<>();

	private volatile boolean isAwaited;

	/** See {@link ServiceMetadata#VALUES}. */
	private volatile boolean isTableUnread;

	public ValueArrival(Node node, SavedValues saved, Scheduler scheduler) {
		this.node = node;
		this.saved = saved;
		this.standIn = new StandIn(node, scheduler, this::review);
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
		ValueSaver table = this.saved.table();
		if (this.isTableUnread && table != null && (table.isRead() || this.standIn.find())) {
			this.isTableUnread = false;
			this.node.publishMetadata();
		}
		// A refusal ends the wait, because it would not end by itself.
		boolean awaitsTable = this.isTableUnread && (table == null || table.refusals() == 0);
		if (!this.known.isDone() && this.node.phase() != NodePhase.JOINING
				&& (this.node.phase() != NodePhase.JOINED || !awaitsTable)) {
			this.known.complete(null);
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

	public boolean isAwaited() {
		return this.isAwaited;
	}

	/** Ends all waits, because the run is over. */
	public void close() {
		this.known.complete(null);
	}

	/** What the arrival of the values needs from a run. */
	public interface Node extends SavedValues.Node {

		NodePhase phase();

		void askForValues(NodeId member);

		/**
		 * Returns whether a member has answered {@link #askForValues} with all its
		 * values.
		 */
		boolean hasValuesOf(NodeId member);

		/**
		 * Publishes the metadata again, because {@link ValueArrival#describe} has
		 * changed.
		 */
		void publishMetadata();

	}

}
