package io.gossip.internal.feature.topics;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Tells members how far this node has published, until they confirm that they have all of
 * it. Only the node thread calls the methods.
 */
final class AckTracker {

	/** After this many unanswered summaries, gossip may still find a way around. */
	private static final int SUMMARIES_BEFORE_GOSSIP = 2;

	private final Scheduler scheduler;

	private final Messenger messenger;

	private final int startId;

	private final Collection<Feed> feeds;

	private final Runnable onSettled;

	/** The members from which a confirmation is due. */
	private final Map<NodeId, Receiver> unconfirmed = new TreeMap<>();

	private long version;

	private boolean isLast;

	/**
	 * Creates the tracker of one running node.
	 * @param feeds a live view of the topics on which this node has published
	 * @param onSettled runs when a member owes no confirmation any more
	 */
	AckTracker(Scheduler scheduler, Messenger messenger, Collection<Feed> feeds, Runnable onSettled) {
		this.scheduler = scheduler;
		this.messenger = messenger;
		this.startId = messenger.self().startId();
		this.feeds = feeds;
		this.onSettled = onSettled;
	}

	/** Returns the version that a confirmation of everything published has to name. */
	long nextVersion() {
		return ++this.version;
	}

	/** Makes all further summaries say that this node has stopped publishing. */
	void end() {
		this.isLast = true;
		this.version++;
	}

	boolean isLast() {
		return this.isLast;
	}

	int unconfirmed() {
		return this.unconfirmed.size();
	}

	/** Notes that a member may lack what was published after a version. */
	void expectFrom(Member member, long confirmedVersion) {
		Receiver receiver = this.unconfirmed.computeIfAbsent(member.id(), (_) -> new Receiver());
		receiver.confirmedVersion = Math.min(receiver.confirmedVersion, confirmedVersion);
	}

	void forget(Member member) {
		this.unconfirmed.remove(member.id());
		this.onSettled.run();
	}

	void onConfirmation(Member sender, Control.Confirmation confirmation) {
		Receiver receiver = this.unconfirmed.get(sender.id());
		if (receiver != null && confirmation.startId() == this.startId) {
			receiver.confirmedVersion = Math.max(receiver.confirmedVersion, confirmation.version());
			receiver.unanswered = 0;
			if (receiver.confirmedVersion >= this.version) {
				forget(sender);
			}
		}
	}

	void onPositions(Member sender, Control.Positions positions) {
		Receiver receiver = this.unconfirmed.get(sender.id());
		if (receiver != null && positions.startId() == this.startId) {
			receiver.taken = positions.taken();
		}
	}

	/** Returns whether a member is not known to have taken a step of a topic. */
	boolean lacks(Member member, String topic, FlowController.Step step) {
		Receiver receiver = this.unconfirmed.get(member.id());
		return receiver != null && receiver.confirmedVersion < step.version()
				&& receiver.taken.getOrDefault(topic, 0L) < step.next();
	}

	/** Returns the lowest version that a member which does not answer has confirmed. */
	long overdueVersion() {
		return this.unconfirmed.values()
			.stream()
			.filter((receiver) -> receiver.unanswered > SUMMARIES_BEFORE_GOSSIP)
			.mapToLong((receiver) -> receiver.confirmedVersion)
			.min()
			.orElse(Long.MAX_VALUE);
	}

	void sendAll() {
		ClusterView view = this.messenger.view();
		this.unconfirmed.forEach((id, receiver) -> view.find(id).ifPresent((status) -> {
			receiver.unanswered = (status.state() == MemberState.ALIVE) ? receiver.unanswered + 1 : 0;
			send(status.member());
		}));
	}

	/** Sends a summary to a member, if its confirmation is due. */
	void send(Member member) {
		Receiver receiver = this.unconfirmed.get(member.id());
		if (receiver == null) {
			return;
		}
		Map<String, Long> numbers = new TreeMap<>();
		for (Feed feed : this.feeds) {
			// The last summary lists all topics, because a confirmation need not cover
			// gossiped ones.
			if ((this.isLast || feed.version > receiver.confirmedVersion) && feed.topicReceiver.concerns(member)) {
				numbers.put(feed.topicReceiver.name(), feed.history.next());
			}
		}
		Control summary = new Control.Summary(this.startId, this.version, this.scheduler.nanoTime(), this.isLast,
				numbers);
		var _ = this.messenger.send(member, null, summary.encode())
			.exceptionally((failure) -> giveUpIfLast(member, failure));
	}

	/**
	 * A member that cannot be reached reports the leave as a loss, so it can go ahead.
	 * One whose connection is merely full gets the next summary.
	 */
	private @Nullable Void giveUpIfLast(Member member, Throwable failure) {
		if (this.isLast && !(failure instanceof GossipException.LimitReached)) {
			forget(member);
		}
		return null;
	}

	private static final class Receiver {

		private long confirmedVersion = Long.MAX_VALUE;

		private int unanswered;

		/** The receiver's last {@link Control.Positions}. */
		private Map<String, Long> taken = Map.of();

	}

}
