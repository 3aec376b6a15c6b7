package io.gossip.internal.topics;

import java.nio.charset.StandardCharsets;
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

import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the messages of all topics during one run of a node, and makes sure that
 * every subscriber learns of them. Only the node thread calls the methods.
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

	/**
	 * A node leaves no sooner than this after its last message. A member that has joined
	 * within this time has thus missed nothing, even if it gets no summary.
	 */
	static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final long LEAVING_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	/** Only the first small message in this time may be sent as datagrams. */
	private static final long DATAGRAMS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

	private static final long DATAGRAM_SUMMARY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/** After this many unanswered summaries, gossip may still find a way around. */
	private static final int SUMMARIES_BEFORE_GOSSIP = 2;

	/** The delay before a reminder is this fraction of the last message's age. */
	private static final int REMINDERS_PER_AGE = 5;

	private static final int MAX_REPLAY_BYTES = 64 * 1024;

	private final Scheduler scheduler;

	private final Messenger messenger;

	private final int startId;

	private final int maxCacheDirect;

	private final Map<String, Feed> feeds = new TreeMap<>();

	private final Histories histories;

	private final List<Pace> paces = new ArrayList<>();

	/** The members from which a confirmation is due. */
	private final Map<NodeId, Receiver> unconfirmed = new TreeMap<>();

	private final CompletableFuture<Void> finished = new CompletableFuture<>();

	private final CoalescingTask ticks;

	private long version;

	private long nextDatagramsNanos;

	private boolean isLeaving;

	private boolean isNoticeDue;

	Publisher(Scheduler scheduler, Messenger messenger, int maxConnections) {
		// Each instance takes a connection in each direction, and a fifth stays free.
		this.maxCacheDirect = 2 * maxConnections / 5;
		this.scheduler = scheduler;
		this.ticks = CoalescingTask.delayed(scheduler, TICK_NANOS, this::tick);
		this.histories = new Histories(scheduler);
		this.nextDatagramsNanos = scheduler.nanoTime();
		this.messenger = messenger;
		this.startId = messenger.self().startId();
	}

	void publish(TopicChannel channel, byte[] payload) {
		publish(feedOf(channel), List.of(payload));
	}

	/** Publishes a message whose caller has found no credit, and renews that. */
	void publish(TopicChannel channel, byte[] payload, Outlet outlet, CompletableFuture<Void> call) {
		Feed feed = feedOf(channel);
		publish(feed, List.of(payload));
		if (feed.pace == null) {
			feed.pace = new Pace(this.scheduler, outlet, new Subscribers(feed));
			this.paces.add(feed.pace);
		}
		if (feed.isGossiped) {
			outlet.setCredit(0);
			call.complete(null);
		}
		else {
			feed.pace.onPublished(List.of(payload), feed.history.next(), this.version);
			feed.pace.renew(call);
		}
	}

	/** Publishes messages for which an {@link Outlet} had credit. */
	void publishBatch(TopicChannel channel, List<byte[]> payloads) {
		Feed feed = feedOf(channel);
		Pace pace = Objects.requireNonNull(feed.pace, "credit comes from the pace");
		if (directAudience(feed) != null) {
			publish(feed, payloads);
			pace.onPublished(payloads, feed.history.next(), this.version);
		}
		else {
			pace.release(0);
			payloads.forEach((payload) -> publish(feed, List.of(payload)));
		}
	}

	private Feed feedOf(TopicChannel channel) {
		if (this.isLeaving) {
			throw new IllegalStateException(
					"Cannot publish on topic '" + channel.name() + "': the node has left the cluster");
		}
		return this.feeds.computeIfAbsent(channel.name(), (name) -> new Feed(channel, this.histories.create()));
	}

	private void publish(Feed feed, List<byte[]> payloads) {
		long nowNanos = this.scheduler.nanoTime();
		TopicChannel channel = feed.channel;
		byte[] message = (payloads.size() == 1)
				? envelope(Envelope.Kind.PUBLISHED, feed.history.next(), payloads.getFirst())
				: envelope(Envelope.Kind.BATCH, feed.history.next(), Envelope.join(payloads));
		payloads.forEach((payload) -> this.histories.add(feed.history, nowNanos, payload));
		feed.version = ++this.version;
		feed.publishedNanos = nowNanos;
		feed.remindedNanos = nowNanos;
		List<Member> audience = directAudience(feed);
		// If an audience has shrunk again, its summaries cover the gossiped messages too.
		feed.isGossiped = audience == null;
		if (audience != null) {
			audience.forEach((member) -> expectFrom(member, this.version - 1));
			sendDirectly(nowNanos, audience, channel.name(), message);
			if (payloads.size() > 1) {
				this.messenger.countBatched((payloads.size() - 1) * audience.size(), 0);
			}
		}
		else if (fitsBroadcast(channel.name(), message)) {
			this.messenger.broadcast(channel.name(), message);
		}
		else {
			remind(nowNanos, feed);
		}
		this.ticks.request();
	}

	/**
	 * Opening connections takes longer than a datagram, above all if a packet is lost.
	 * The summary opens them afterwards, and has a lost datagram fetched.
	 */
	private void sendDirectly(long nowNanos, List<Member> audience, String topic, byte[] message) {
		List<Member> connected = audience;
		if (nowNanos - this.nextDatagramsNanos >= 0 && fitsBroadcast(topic, message)) {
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
		for (Member member : receivers) {
			Receiver receiver = this.unconfirmed.get(member.id());
			if (receiver != null && !this.isLeaving) {
				sendSummary(member, receiver);
			}
		}
	}

	private static boolean fitsBroadcast(String topic, byte[] message) {
		return topic.getBytes(StandardCharsets.UTF_8).length + message.length <= WireLimits.MAX_BROADCAST_BYTES;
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

	private Receiver expectFrom(Member member, long confirmedVersion) {
		Receiver receiver = this.unconfirmed.computeIfAbsent(member.id(), (id) -> new Receiver());
		receiver.confirmedVersion = Math.min(receiver.confirmedVersion, confirmedVersion);
		return receiver;
	}

	private byte[] envelope(Envelope.Kind kind, long number, byte[] payload) {
		return new Envelope(kind, this.startId, number, this.scheduler.nanoTime(), payload).encode();
	}

	/** A member that is new, back or changed may lack anything that was published. */
	void onEvent(MemberEvent event) {
		Member member = event.member();
		this.feeds.values().forEach((feed) -> feed.onChangeOf(member));
		if (event instanceof MemberEvent.Removed) {
			this.unconfirmed.remove(member.id());
			finishIfConfirmed();
			this.paces.forEach(Pace::review);
		}
		else if (event instanceof MemberEvent.Joined && this.isLeaving) {
			// Without the last summary, the newcomer would report the leave as a loss.
			sendSummary(member, expectFrom(member, 0));
		}
		else if (event instanceof MemberEvent.Joined || event instanceof MemberEvent.Updated) {
			this.feeds.values()
				.stream()
				.filter((feed) -> !feed.isGossiped && feed.channel.concerns(member))
				.forEach((feed) -> catchUp(member, feed));
		}
	}

	private void catchUp(Member member, Feed feed) {
		// When a partition heals, more members may return than there are connections.
		feed.isGossiped = this.unconfirmed.size() >= maxDirect(feed.channel) && directAudience(feed) == null;
		if (!feed.isGossiped) {
			expectFrom(member, 0);
		}
		this.ticks.request();
	}

	void onConfirmation(Member sender, Control.Confirmation confirmation) {
		Receiver receiver = this.unconfirmed.get(sender.id());
		if (receiver != null && confirmation.startId() == this.startId) {
			receiver.confirmedVersion = Math.max(receiver.confirmedVersion, confirmation.version());
			receiver.unanswered = 0;
			if (receiver.confirmedVersion >= this.version) {
				this.unconfirmed.remove(sender.id());
				finishIfConfirmed();
			}
			this.paces.forEach(Pace::review);
		}
	}

	void onPositions(Member sender, Control.Positions positions) {
		Receiver receiver = this.unconfirmed.get(sender.id());
		if (receiver != null && positions.startId() == this.startId) {
			receiver.taken = positions.taken();
			this.paces.forEach(Pace::review);
		}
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
		Receiver receiver = this.unconfirmed.get(sender.id());
		if (this.isLeaving && receiver != null) {
			// The last summary counts only once nothing is missing, and this node may be
			// gone before it would repeat it.
			sendSummary(sender, receiver);
		}
	}

	/**
	 * Ends publishing, and tells the members that they have seen the last message, so
	 * that they need not report any as missed when this node leaves.
	 * @param channels all topics of this node, whose audiences are told in a large
	 * cluster
	 * @return completes when they have confirmed it
	 */
	CompletableFuture<Void> finish(Collection<TopicChannel> channels) {
		if (!this.isLeaving) {
			this.isLeaving = true;
			this.paces.forEach((pace) -> pace.release(0));
			this.version++;
			ClusterView view = this.messenger.view();
			this.isNoticeDue = view.size() > MAX_DIRECT + 1;
			Stream<Member> receivers = !this.isNoticeDue ? view.members().stream()
					: channels.stream().map(this::findDirectAudience).filter(Objects::nonNull).flatMap(List::stream);
			receivers.filter((member) -> !member.equals(this.messenger.self()))
				.forEach((member) -> expectFrom(member, 0));
			sendSummaries();
			finishIfConfirmed();
			this.scheduler.schedule(LEAVING_TICK_NANOS, this::repeatLastSummaries);
		}
		return this.finished;
	}

	/**
	 * Comes a tick after the last messages, which may have used up the rate limit, or
	 * once subscribers have had the time to fetch those that gossip could not carry.
	 */
	private void gossipLeaveNotice() {
		long nowNanos = this.scheduler.nanoTime();
		List<Feed> recent = this.feeds.values()
			.stream()
			.filter((feed) -> feed.isGossiped && nowNanos - feed.publishedNanos < 2 * TICK_NANOS)
			.toList();
		if (!recent.isEmpty()) {
			recent.stream().filter((feed) -> feed.isReminderDue(nowNanos)).forEach((feed) -> remind(nowNanos, feed));
			return;
		}
		this.isNoticeDue = false;
		byte[] notice = new LeaveNotice(this.feeds.values()
			.stream()
			.map((feed) -> new LeaveNotice.Entry(feed.channel.name().hashCode(), feed.history.next(),
					feed.publishedNanos))
			.toList()).encode(nowNanos);
		if (fitsBroadcast(LeaveNotice.TOPIC, notice)) {
			this.messenger.broadcast(LeaveNotice.TOPIC, notice);
		}
	}

	private void repeatLastSummaries() {
		if (!this.finished.isDone()) {
			if (this.isNoticeDue) {
				gossipLeaveNotice();
			}
			sendSummaries();
			finishIfConfirmed();
			this.scheduler.schedule(LEAVING_TICK_NANOS, this::repeatLastSummaries);
		}
	}

	private void finishIfConfirmed() {
		long nowNanos = this.scheduler.nanoTime();
		if (this.isLeaving && !this.isNoticeDue && this.unconfirmed.isEmpty()
				&& this.feeds.values().stream().allMatch((feed) -> nowNanos - feed.publishedNanos >= QUIET_NANOS)) {
			this.finished.complete(null);
		}
	}

	void stop() {
		this.isLeaving = true;
		this.paces.forEach((pace) -> pace.release(0));
		this.finished.complete(null);
	}

	private void tick() {
		if (this.isLeaving) {
			return;
		}
		long nowNanos = this.scheduler.nanoTime();
		sendSummaries();
		long overdueVersion = this.unconfirmed.values()
			.stream()
			.filter((receiver) -> receiver.unanswered > SUMMARIES_BEFORE_GOSSIP)
			.mapToLong((receiver) -> receiver.confirmedVersion)
			.min()
			.orElse(Long.MAX_VALUE);
		boolean isNeeded = !this.unconfirmed.isEmpty();
		for (Feed feed : this.feeds.values()) {
			isNeeded |= feed.isGossiped;
			if ((feed.isGossiped || feed.version > overdueVersion) && feed.isReminderDue(nowNanos)) {
				remind(nowNanos, feed);
			}
		}
		if (isNeeded) {
			this.ticks.request();
		}
	}

	private void remind(long nowNanos, Feed feed) {
		feed.remindedNanos = nowNanos;
		feed.remindedVersion = feed.version;
		this.messenger.broadcast(feed.channel.name(),
				envelope(Envelope.Kind.REMINDER, feed.history.next(), new byte[0]));
	}

	private void sendSummaries() {
		ClusterView view = this.messenger.view();
		this.unconfirmed.forEach((id, receiver) -> view.find(id).ifPresent((status) -> {
			receiver.unanswered = (status.state() == MemberState.ALIVE) ? receiver.unanswered + 1 : 0;
			sendSummary(status.member(), receiver);
		}));
	}

	private void sendSummary(Member member, Receiver receiver) {
		Map<String, Long> numbers = new TreeMap<>();
		this.feeds.forEach((name, feed) -> {
			// The last summary lists all topics, because a confirmation need not cover
			// gossiped ones.
			if ((this.isLeaving || feed.version > receiver.confirmedVersion) && feed.channel.concerns(member)) {
				numbers.put(name, feed.history.next());
			}
		});
		Control summary = new Control.Summary(this.startId, this.version, this.scheduler.nanoTime(), this.isLeaving,
				numbers);
		var _ = this.messenger.send(member, null, summary.encode())
			.exceptionally((failure) -> giveUpIfLeaving(member.id(), failure));
	}

	/**
	 * A member that cannot be reached reports the leave as a loss, so it can go ahead.
	 * One whose connection is merely full gets the next summary.
	 */
	private @Nullable Void giveUpIfLeaving(NodeId member, Throwable failure) {
		if (this.isLeaving && !(failure instanceof GossipException.LimitReached)) {
			this.unconfirmed.remove(member);
			finishIfConfirmed();
		}
		return null;
	}

	private final class Subscribers implements Pace.Subscribers {

		private final Feed feed;

		private Subscribers(Feed feed) {
			this.feed = feed;
		}

		@Override
		public List<Member> lacking(Pace.Step step) {
			return Objects.requireNonNullElse(directAudience(this.feed), List.<Member>of())
				.stream()
				.filter((member) -> {
					Receiver receiver = Publisher.this.unconfirmed.get(member.id());
					return receiver != null && receiver.confirmedVersion < step.version()
							&& receiver.taken.getOrDefault(this.feed.channel.name(), 0L) < step.next();
				})
				.toList();
		}

		@Override
		public void ask(Member subscriber) {
			sendSummary(subscriber, Objects.requireNonNull(Publisher.this.unconfirmed.get(subscriber.id())));
		}

	}

	/** What this node has published on one topic. */
	private static final class Feed {

		private final TopicChannel channel;

		private final History history;

		/** Null until the first blocking call on a topic of the application. */
		private @Nullable Pace pace;

		/** The version of the publisher at the last message. */
		private long version;

		private long publishedNanos;

		private long remindedNanos;

		private long remindedVersion;

		/** Whether the audience was last found too large for confirmations. */
		private boolean isGossiped;

		private @Nullable List<Member> audience;

		private boolean isAudienceKnown;

		private List<Object> lastFetch = List.of();

		private long fetchedNanos;

		private Feed(TopicChannel channel, History history) {
			this.channel = channel;
			this.history = history;
		}

		private void onChangeOf(Member member) {
			if (this.audience == null || this.audience.contains(member) || this.channel.concerns(member)) {
				this.isAudienceKnown = false;
			}
		}

		/** The retries of a subscriber arrive together when its connection recovers. */
		private boolean isRepetition(long nowNanos, Member sender, Control.Fetch fetch) {
			List<Object> current = List.of(sender, fetch);
			if (current.equals(this.lastFetch) && nowNanos - this.fetchedNanos < TICK_NANOS / 2) {
				return true;
			}
			this.lastFetch = current;
			this.fetchedNanos = nowNanos;
			return false;
		}

		private boolean isReminderDue(long nowNanos) {
			return this.version != this.remindedVersion || nowNanos - this.remindedNanos >= Math.max(2 * TICK_NANOS,
					(nowNanos - this.publishedNanos) / REMINDERS_PER_AGE);
		}

	}

	private static final class Receiver {

		private long confirmedVersion = Long.MAX_VALUE;

		private int unanswered;

		/** Its last {@link Control.Positions}. */
		private Map<String, Long> taken = Map.of();

	}

}
