package io.gossip.internal.feature.topics;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.internal.support.Scheduler;

/**
 * Tells the members that they have seen the last message of this node, so that they need
 * not report any as missed when it leaves. Only the node thread calls the methods.
 */
final class LeaveHandshake {

	/**
	 * A node leaves no sooner than this after its last message. A member that has joined
	 * within this time has thus missed nothing, even if it gets no summary.
	 */
	static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	/** Completes when the members have confirmed the last summary. */
	final CompletableFuture<Void> finished = new CompletableFuture<>();

	private final Scheduler scheduler;

	private final Messenger messenger;

	private final Collection<Feed> feeds;

	private final AckTracker acks;

	private boolean isNoticeDue;

	LeaveHandshake(Scheduler scheduler, Messenger messenger, Collection<Feed> feeds, AckTracker acks) {
		this.scheduler = scheduler;
		this.messenger = messenger;
		this.feeds = feeds;
		this.acks = acks;
	}

	/**
	 * Sends the last summaries.
	 * @param maxDirect how many members are told directly. More get a notice by gossip.
	 * @param audiences those who are told directly even then
	 */
	void begin(int maxDirect, Stream<Member> audiences) {
		this.acks.end();
		ClusterView view = this.messenger.view();
		this.isNoticeDue = view.size() > maxDirect + 1;
		(this.isNoticeDue ? audiences : view.members().stream())
			.filter((member) -> !member.equals(this.messenger.self()))
			.forEach((member) -> this.acks.expectFrom(member, 0));
		sendSummaries();
	}

	/** Without the last summary, a newcomer would report the leave as a loss. */
	void onJoined(Member member) {
		this.acks.expectFrom(member, 0);
		this.acks.send(member);
	}

	private void sendSummaries() {
		this.acks.sendAll();
		finishIfConfirmed();
		this.scheduler.schedule(TICK_NANOS, this::repeat);
	}

	private void repeat() {
		if (!this.finished.isDone()) {
			if (this.isNoticeDue) {
				gossipNotice();
			}
			sendSummaries();
		}
	}

	/**
	 * Comes a tick after the last messages, which may have used up the rate limit, or
	 * once subscribers have had the time to fetch those that gossip could not carry.
	 */
	private void gossipNotice() {
		long nowNanos = this.scheduler.nanoTime();
		List<Feed> recent = this.feeds.stream()
			.filter((feed) -> feed.isGossiped && nowNanos - feed.publishedNanos < Feed.REMINDER_NANOS)
			.toList();
		if (!recent.isEmpty()) {
			recent.forEach((feed) -> feed.remindIfDue(nowNanos, this.messenger));
			return;
		}
		this.isNoticeDue = false;
		byte[] notice = new LeaveNotice(this.feeds.stream()
			.map((feed) -> new LeaveNotice.Entry(feed.topicReceiver.name().hashCode(), feed.history.next(),
					feed.publishedNanos))
			.toList()).encode(nowNanos);
		if (Feed.fitsBroadcast(LeaveNotice.TOPIC, notice)) {
			this.messenger.broadcast(LeaveNotice.TOPIC, notice);
		}
	}

	void finishIfConfirmed() {
		long nowNanos = this.scheduler.nanoTime();
		if (this.acks.isLast() && !this.isNoticeDue && this.acks.unconfirmed() == 0
				&& this.feeds.stream().allMatch((feed) -> nowNanos - feed.publishedNanos >= QUIET_NANOS)) {
			this.finished.complete(null);
		}
	}

}
