package io.gossip.internal.feature.topics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the messages of all topics of one running node. Only the node thread calls
 * the methods.
 *
 * <p>
 * A small audience gets each message over TCP, and a {@link Control.Summary} until it
 * confirms that it has all. For a large one, messages and ever rarer reminders of the
 * last number are gossiped, as far as size and rate allow. Either way, a subscriber
 * fetches what it lacks from the {@link History}.
 */
final class Publisher {

	/** The largest audience to which messages are sent directly, except for caches. */
	static final int MAX_DIRECT = 64;

	private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** Only the first small message in this time may be sent as datagrams. */
	private static final long DATAGRAMS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

	private static final long DATAGRAM_SUMMARY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private static final int MAX_REPLAY_BYTES = 64 * 1024;

	/** A quarter of what all connections together let wait. */
	private static final int MAX_IN_FLIGHT_BYTES = 8 << 20;

	private final Scheduler scheduler;

	private final Messenger messenger;

	private final int startId;

	private final int maxCacheDirect;

	private final Map<String, Feed> feeds = new TreeMap<>();

	private final Histories histories;

	private final List<FlowController> flowControllers = new ArrayList<>();

	private final AckTracker acks;

	private final LeaveHandshake leaveHandshake;

	private final CoalescingTask ticks;

	private long nextDatagramsNanos;

	Publisher(Scheduler scheduler, Messenger messenger, int maxConnections) {
		// Each instance takes a connection in each direction, and a fifth stays free.
		this.maxCacheDirect = 2 * maxConnections / 5;
		this.scheduler = scheduler;
		this.ticks = CoalescingTask.delayed(scheduler, TICK_NANOS, this::tick);
		this.histories = new Histories(scheduler);
		this.nextDatagramsNanos = scheduler.nanoTime();
		this.messenger = messenger;
		this.startId = messenger.self().startId();
		this.acks = new AckTracker(scheduler, messenger, this.feeds.values(), this::onSettled);
		this.leaveHandshake = new LeaveHandshake(scheduler, messenger, this.feeds.values(), this.acks);
	}

	private void onSettled() {
		this.leaveHandshake.finishIfConfirmed();
	}

	void publish(TopicReceiver topicReceiver, byte[] payload) {
		publish(feedOf(topicReceiver), List.of(payload));
	}

	/** Publishes messages of an application's topic, in one frame if they go over TCP. */
	FlowController publish(TopicReceiver topicReceiver, PublishBuffer publishBuffer, PublishBuffer.Batch batch) {
		List<byte[]> payloads = batch.payloads;
		Feed feed = feedOf(topicReceiver);
		FlowController flowController = flowControllerOf(topicReceiver, publishBuffer);
		if (directAudience(feed) != null) {
			publish(feed, payloads);
		}
		else {
			publishBuffer.setCredit(0);
			payloads.forEach((payload) -> publish(feed, List.of(payload)));
		}
		batch.toAll.forEach(topicReceiver::deliverOwn);
		flowController.onPublished(payloads, feed.history.next(), feed.version);
		return flowController;
	}

	FlowController flowControllerOf(TopicReceiver topicReceiver, PublishBuffer publishBuffer) {
		Feed feed = feedOf(topicReceiver);
		FlowController flowController = feed.flowController;
		if (flowController == null) {
			flowController = new FlowController(topicReceiver.name(), this.scheduler, publishBuffer,
					new Subscribers(feed));
			feed.flowController = flowController;
			this.flowControllers.add(flowController);
		}
		return flowController;
	}

	/** Returns whether the node has begun to leave, and publishes nothing more. */
	boolean isFinished() {
		return this.acks.isLast();
	}

	private Feed feedOf(TopicReceiver topicReceiver) {
		return this.feeds.computeIfAbsent(topicReceiver.name(),
				(_) -> new Feed(topicReceiver, this.histories.create(), this.startId));
	}

	private void publish(Feed feed, List<byte[]> payloads) {
		long nowNanos = this.scheduler.nanoTime();
		TopicReceiver topicReceiver = feed.topicReceiver;
		byte[] message = (payloads.size() == 1)
				? envelope(Envelope.Kind.PUBLISHED, feed.history.next(), payloads.getFirst())
				: Envelope.encodeBatch(this.startId, feed.history.next(), nowNanos, payloads);
		payloads.forEach((payload) -> this.histories.add(feed.history, nowNanos, payload));
		feed.onPublished(nowNanos, this.acks.nextVersion());
		List<Member> audience = directAudience(feed);
		// If an audience has shrunk again, its summaries cover the gossiped messages too.
		feed.isGossiped = audience == null;
		if (audience != null) {
			audience.forEach((member) -> this.acks.expectFrom(member, feed.version - 1));
			sendDirectly(nowNanos, audience, topicReceiver.name(), message);
			if (payloads.size() > 1) {
				this.messenger.countBatched((payloads.size() - 1) * audience.size(), 0);
			}
		}
		else if (Feed.fitsBroadcast(topicReceiver.name(), message)) {
			this.messenger.broadcast(topicReceiver.name(), message);
		}
		else {
			feed.remindIfDue(nowNanos, this.messenger);
		}
		this.ticks.request();
	}

	/**
	 * Opening connections takes longer than a datagram, above all if a packet is lost.
	 * The summary opens them afterwards, and has a lost datagram fetched.
	 */
	private void sendDirectly(long nowNanos, List<Member> audience, String topic, byte[] message) {
		List<Member> connected = audience;
		if (nowNanos - this.nextDatagramsNanos >= 0 && Feed.fitsBroadcast(topic, message)) {
			this.nextDatagramsNanos = nowNanos + DATAGRAMS_INTERVAL_NANOS;
			connected = audience.stream().filter(this.messenger::isConnected).toList();
			List<Member> others = audience.stream().filter(Predicate.not(this.messenger::isConnected)).toList();
			if (!others.isEmpty()) {
				this.messenger.sendToEach(others, /* asDatagram= */ true, topic, message);
				this.scheduler.schedule(DATAGRAM_SUMMARY_NANOS, () -> followDatagrams(others));
			}
		}
		this.messenger.sendToEach(connected, /* asDatagram= */ false, topic, message);
	}

	private void followDatagrams(List<Member> receivers) {
		if (!this.acks.isLast()) {
			receivers.forEach(this.acks::send);
		}
	}

	private @Nullable List<Member> directAudience(Feed feed) {
		if (!feed.isAudienceKnown) {
			feed.isAudienceKnown = true;
			feed.audience = findDirectAudience(feed.topicReceiver);
		}
		return feed.audience;
	}

	/** Returns the members that a topic concerns, or null if they are too many. */
	private @Nullable List<Member> findDirectAudience(TopicReceiver topicReceiver) {
		Member self = this.messenger.self();
		int max = maxDirect(topicReceiver);
		List<Member> audience = new ArrayList<>();
		this.messenger.view().forEachMember((id) -> audience.size() <= max, (member) -> {
			if (!member.equals(self) && topicReceiver.concerns(member)) {
				audience.add(member);
			}
		});
		audience.sort(Comparator.comparing(Member::id));
		return (audience.size() <= max) ? audience : null;
	}

	private int maxDirect(TopicReceiver topicReceiver) {
		return topicReceiver.isOfCache() ? this.maxCacheDirect : MAX_DIRECT;
	}

	private byte[] envelope(Envelope.Kind kind, long number, byte[] payload) {
		return new Envelope(kind, this.startId, number, this.scheduler.nanoTime(), payload).encode();
	}

	/** A member that is new, back or changed may lack anything that was published. */
	void onEvent(MemberEvent event) {
		Member member = event.member();
		this.feeds.values().forEach((feed) -> feed.onChangeOf(member));
		switch (event) {
			case MemberEvent.Removed _ -> {
				this.acks.forget(member);
				this.flowControllers.forEach(FlowController::review);
			}
			case MemberEvent.Joined _ when this.acks.isLast() -> this.leaveHandshake.onJoined(member);
			case MemberEvent.Joined _,
					MemberEvent.Updated _ ->
				this.feeds.values()
					.stream()
					.filter((feed) -> !feed.isGossiped && feed.topicReceiver.concerns(member))
					.forEach((feed) -> catchUp(member, feed));
			case MemberEvent.Suspected _, MemberEvent.Recovered _ -> {
			}
		}
	}

	private void catchUp(Member member, Feed feed) {
		// When a partition heals, more members may return than there are connections.
		feed.isGossiped = this.acks.unconfirmed() >= maxDirect(feed.topicReceiver) && directAudience(feed) == null;
		if (!feed.isGossiped) {
			this.acks.expectFrom(member, 0);
		}
		this.ticks.request();
	}

	void onConfirmation(Member sender, Control.Confirmation confirmation) {
		this.acks.onConfirmation(sender, confirmation);
		this.flowControllers.forEach(FlowController::review);
	}

	void onPositions(Member sender, Control.Positions positions) {
		this.acks.onPositions(sender, positions);
		this.flowControllers.forEach(FlowController::review);
	}

	void onFetch(Member sender, Control.Fetch fetch) {
		Feed feed = this.feeds.get(fetch.topic());
		long next = (feed != null) ? feed.history.next() : 0;
		if (fetch.startId() == this.startId && fetch.known() > next) {
			var _ = this.messenger.send(sender, null, new Control.Rewind(fetch.topic(), this.startId, next).encode());
			return;
		}
		if (feed == null || fetch.startId() != this.startId
				|| feed.isRepetition(this.scheduler.nanoTime(), sender, fetch)) {
			return;
		}
		List<History.Entry> entries = feed.history.find(this.scheduler.nanoTime(), fetch, MAX_REPLAY_BYTES);
		long from = entries.isEmpty() ? next : entries.getFirst().number();
		var _ = this.messenger.send(sender, null, new Control.Replay(fetch.topic(), this.startId, from,
				from + entries.size(), feed.history.hasDropped(fetch))
			.encode());
		for (History.Entry entry : entries) {
			var _ = this.messenger.send(sender, fetch.topic(),
					envelope(Envelope.Kind.PUBLISHED, entry.number(), entry.payload()));
		}
		if (this.acks.isLast()) {
			// The last summary counts only once nothing is missing, and this node may be
			// gone before it would repeat it.
			this.acks.send(sender);
		}
	}

	/**
	 * Ends publishing, because this node is about to leave.
	 * @param topicReceivers all topics of this node, whose audiences are told in a large
	 * cluster
	 * @return completes when the members have confirmed the last message
	 */
	CompletableFuture<Void> finish(Collection<TopicReceiver> topicReceivers) {
		if (!this.acks.isLast()) {
			this.leaveHandshake.begin(MAX_DIRECT,
					topicReceivers.stream()
						.map(this::findDirectAudience)
						.filter(Objects::nonNull)
						.flatMap(List::stream));
			this.flowControllers.forEach(FlowController::close);
		}
		return this.leaveHandshake.finished;
	}

	void stop() {
		this.acks.end();
		this.flowControllers.forEach(FlowController::close);
		this.leaveHandshake.finished.complete(null);
	}

	private void tick() {
		if (this.acks.isLast()) {
			return;
		}
		long nowNanos = this.scheduler.nanoTime();
		this.acks.sendAll();
		this.flowControllers.forEach(FlowController::limitCredit);
		long overdueVersion = this.acks.overdueVersion();
		boolean isNeeded = this.acks.unconfirmed() > 0;
		for (Feed feed : this.feeds.values()) {
			isNeeded |= feed.isGossiped;
			if (feed.isGossiped || feed.version > overdueVersion) {
				feed.remindIfDue(nowNanos, this.messenger);
			}
		}
		if (isNeeded) {
			this.ticks.request();
		}
	}

	private final class Subscribers implements FlowController.Subscribers {

		private final Feed feed;

		private Subscribers(Feed feed) {
			this.feed = feed;
		}

		@Override
		public List<Member> lacking(FlowController.Step step, long laterBytes) {
			Stream<Member> others = Objects.requireNonNullElse(directAudience(this.feed), List.<Member>of())
				.stream()
				.filter((member) -> Publisher.this.acks.lacks(member, this.feed.topicReceiver.name(), step));
			return (this.feed.topicReceiver.isBehindItself(laterBytes)
					? Stream.concat(others, Stream.of(Publisher.this.messenger.self())) : others)
				.toList();
		}

		@Override
		public void ask(Member subscriber) {
			if (!subscriber.equals(Publisher.this.messenger.self())) {
				Publisher.this.acks.send(subscriber);
			}
		}

		/** All topics share the connections, and gossip has a rate limit of its own. */
		@Override
		public int windowBytes() {
			List<Member> audience = directAudience(this.feed);
			if (audience == null) {
				return 0;
			}
			long nowNanos = Publisher.this.scheduler.nanoTime();
			long bursts = Publisher.this.flowControllers.stream()
				.filter((flowController) -> flowController.isInBurst(nowNanos))
				.count();
			int connectionBytes = Math.min(FlowController.MAX_WINDOW_BYTES,
					MAX_IN_FLIGHT_BYTES / Math.max(1, audience.size()));
			return Math.clamp(connectionBytes / Math.max(1, bursts), FlowController.MIN_WINDOW_BYTES,
					FlowController.MAX_WINDOW_BYTES);
		}

	}

}
