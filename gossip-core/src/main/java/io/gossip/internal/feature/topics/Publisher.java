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
 * Publishes the messages of all topics during one run of a node. Only the node thread
 * calls the methods.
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

	private final List<Pace> paces = new ArrayList<>();

	private final Summaries summaries;

	private final Farewell farewell;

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
		this.summaries = new Summaries(scheduler, messenger, this.feeds.values(), this::onSettled);
		this.farewell = new Farewell(scheduler, messenger, this.feeds.values(), this.summaries);
	}

	private void onSettled() {
		this.farewell.finishIfConfirmed();
	}

	void publish(TopicChannel channel, byte[] payload) {
		publish(feedOf(channel), List.of(payload));
	}

	/** Publishes messages of an application's topic, in one frame if they go over TCP. */
	Pace publish(TopicChannel channel, Outlet outlet, Outlet.Batch batch) {
		List<byte[]> payloads = batch.payloads;
		Feed feed = feedOf(channel);
		Pace pace = paceOf(channel, outlet);
		if (directAudience(feed) != null) {
			publish(feed, payloads);
		}
		else {
			outlet.setCredit(0);
			payloads.forEach((payload) -> publish(feed, List.of(payload)));
		}
		batch.toAll.forEach(channel::deliverOwn);
		pace.onPublished(payloads, feed.history.next(), feed.version);
		return pace;
	}

	Pace paceOf(TopicChannel channel, Outlet outlet) {
		Feed feed = feedOf(channel);
		Pace pace = feed.pace;
		if (pace == null) {
			pace = new Pace(channel.name(), this.scheduler, outlet, new Subscribers(feed));
			feed.pace = pace;
			this.paces.add(pace);
		}
		return pace;
	}

	/** Returns whether the node has begun to leave, and publishes nothing more. */
	boolean isFinished() {
		return this.summaries.isLast();
	}

	private Feed feedOf(TopicChannel channel) {
		return this.feeds.computeIfAbsent(channel.name(),
				(_) -> new Feed(channel, this.histories.create(), this.startId));
	}

	private void publish(Feed feed, List<byte[]> payloads) {
		long nowNanos = this.scheduler.nanoTime();
		TopicChannel channel = feed.channel;
		byte[] message = (payloads.size() == 1)
				? envelope(Envelope.Kind.PUBLISHED, feed.history.next(), payloads.getFirst())
				: Envelope.encodeBatch(this.startId, feed.history.next(), nowNanos, payloads);
		payloads.forEach((payload) -> this.histories.add(feed.history, nowNanos, payload));
		feed.onPublished(nowNanos, this.summaries.nextVersion());
		List<Member> audience = directAudience(feed);
		// If an audience has shrunk again, its summaries cover the gossiped messages too.
		feed.isGossiped = audience == null;
		if (audience != null) {
			audience.forEach((member) -> this.summaries.expectFrom(member, feed.version - 1));
			sendDirectly(nowNanos, audience, channel.name(), message);
			if (payloads.size() > 1) {
				this.messenger.countBatched((payloads.size() - 1) * audience.size(), 0);
			}
		}
		else if (Feed.fitsBroadcast(channel.name(), message)) {
			this.messenger.broadcast(channel.name(), message);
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
		if (!this.summaries.isLast()) {
			receivers.forEach(this.summaries::send);
		}
	}

	private @Nullable List<Member> directAudience(Feed feed) {
		if (!feed.isAudienceKnown) {
			feed.isAudienceKnown = true;
			feed.audience = findDirectAudience(feed.channel);
		}
		return feed.audience;
	}

	/** Returns the members that a topic concerns, or null if they are too many. */
	private @Nullable List<Member> findDirectAudience(TopicChannel channel) {
		Member self = this.messenger.self();
		int max = maxDirect(channel);
		List<Member> audience = new ArrayList<>();
		this.messenger.view().forEachMember((id) -> audience.size() <= max, (member) -> {
			if (!member.equals(self) && channel.concerns(member)) {
				audience.add(member);
			}
		});
		audience.sort(Comparator.comparing(Member::id));
		return (audience.size() <= max) ? audience : null;
	}

	private int maxDirect(TopicChannel channel) {
		return channel.isOfCache() ? this.maxCacheDirect : MAX_DIRECT;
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
				this.summaries.forget(member);
				this.paces.forEach(Pace::review);
			}
			case MemberEvent.Joined _ when this.summaries.isLast() -> this.farewell.onJoined(member);
			case MemberEvent.Joined _,
					MemberEvent.Updated _ ->
				this.feeds.values()
					.stream()
					.filter((feed) -> !feed.isGossiped && feed.channel.concerns(member))
					.forEach((feed) -> catchUp(member, feed));
			case MemberEvent.Suspected _, MemberEvent.Recovered _ -> {
			}
		}
	}

	private void catchUp(Member member, Feed feed) {
		// When a partition heals, more members may return than there are connections.
		feed.isGossiped = this.summaries.unconfirmed() >= maxDirect(feed.channel) && directAudience(feed) == null;
		if (!feed.isGossiped) {
			this.summaries.expectFrom(member, 0);
		}
		this.ticks.request();
	}

	void onConfirmation(Member sender, Control.Confirmation confirmation) {
		this.summaries.onConfirmation(sender, confirmation);
		this.paces.forEach(Pace::review);
	}

	void onPositions(Member sender, Control.Positions positions) {
		this.summaries.onPositions(sender, positions);
		this.paces.forEach(Pace::review);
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
		if (this.summaries.isLast()) {
			// The last summary counts only once nothing is missing, and this node may be
			// gone before it would repeat it.
			this.summaries.send(sender);
		}
	}

	/**
	 * Ends publishing, because this node is about to leave.
	 * @param channels all topics of this node, whose audiences are told in a large
	 * cluster
	 * @return completes when the members have confirmed the last message
	 */
	CompletableFuture<Void> finish(Collection<TopicChannel> channels) {
		if (!this.summaries.isLast()) {
			this.farewell.begin(MAX_DIRECT,
					channels.stream().map(this::findDirectAudience).filter(Objects::nonNull).flatMap(List::stream));
			this.paces.forEach(Pace::close);
		}
		return this.farewell.finished;
	}

	void stop() {
		this.summaries.end();
		this.paces.forEach(Pace::close);
		this.farewell.finished.complete(null);
	}

	private void tick() {
		if (this.summaries.isLast()) {
			return;
		}
		long nowNanos = this.scheduler.nanoTime();
		this.summaries.sendAll();
		this.paces.forEach(Pace::limitCredit);
		long overdueVersion = this.summaries.overdueVersion();
		boolean isNeeded = this.summaries.unconfirmed() > 0;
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

	private final class Subscribers implements Pace.Subscribers {

		private final Feed feed;

		private Subscribers(Feed feed) {
			this.feed = feed;
		}

		@Override
		public List<Member> lacking(Pace.Step step, long laterBytes) {
			Stream<Member> others = Objects.requireNonNullElse(directAudience(this.feed), List.<Member>of())
				.stream()
				.filter((member) -> Publisher.this.summaries.lacks(member, this.feed.channel.name(), step));
			return (this.feed.channel.isBehindItself(laterBytes)
					? Stream.concat(others, Stream.of(Publisher.this.messenger.self())) : others)
				.toList();
		}

		@Override
		public void ask(Member subscriber) {
			if (!subscriber.equals(Publisher.this.messenger.self())) {
				Publisher.this.summaries.send(subscriber);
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
			long bursts = Publisher.this.paces.stream().filter((pace) -> pace.isInBurst(nowNanos)).count();
			int connectionBytes = Math.min(Pace.MAX_WINDOW_BYTES, MAX_IN_FLIGHT_BYTES / Math.max(1, audience.size()));
			return Math.clamp(connectionBytes / Math.max(1, bursts), Pace.MIN_WINDOW_BYTES, Pace.MAX_WINDOW_BYTES);
		}

	}

}
