package io.gossip.internal.feature.topics;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.gossip.Member;
import io.gossip.internal.protocol.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/** What this node has published on one topic. Only the node thread uses it. */
final class Feed {

	/** The shortest time between two reminders of the same message. */
	static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** The delay before a reminder is this fraction of the last message's age. */
	private static final int REMINDERS_PER_AGE = 5;

	private static final long REPETITION_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	final TopicReceiver topicReceiver;

	final History history;

	private final int startId;

	/** The flow control, or null for a topic of the library. */
	@Nullable FlowController flowController;

	/** The version of the publisher at the last message. */
	long version;

	long publishedNanos;

	/** Whether the audience was last found too large for confirmations. */
	boolean isGossiped;

	@Nullable List<Member> audience;

	boolean isAudienceKnown;

	private long remindedNanos;

	private long remindedVersion;

	private List<Object> lastFetch = List.of();

	private long fetchedNanos;

	Feed(TopicReceiver topicReceiver, History history, int startId) {
		this.topicReceiver = topicReceiver;
		this.history = history;
		this.startId = startId;
	}

	static boolean fitsBroadcast(String topic, byte[] message) {
		return topic.getBytes(StandardCharsets.UTF_8).length + message.length <= WireLimits.MAX_BROADCAST_BYTES;
	}

	void onPublished(long nowNanos, long newVersion) {
		this.version = newVersion;
		this.publishedNanos = nowNanos;
		this.remindedNanos = nowNanos;
	}

	void onChangeOf(Member member) {
		if (this.audience == null || this.audience.contains(member) || this.topicReceiver.concerns(member)) {
			this.isAudienceKnown = false;
		}
	}

	/** The retries of a subscriber arrive together when its connection recovers. */
	boolean isRepetition(long nowNanos, Member sender, Control.Fetch fetch) {
		List<Object> current = List.of(sender, fetch);
		if (current.equals(this.lastFetch) && nowNanos - this.fetchedNanos < REPETITION_NANOS) {
			return true;
		}
		this.lastFetch = current;
		this.fetchedNanos = nowNanos;
		return false;
	}

	void remindIfDue(long nowNanos, Messenger messenger) {
		if (this.version != this.remindedVersion || nowNanos - this.remindedNanos >= Math.max(REMINDER_NANOS,
				(nowNanos - this.publishedNanos) / REMINDERS_PER_AGE)) {
			this.remindedNanos = nowNanos;
			this.remindedVersion = this.version;
			messenger.broadcast(this.topicReceiver.name(),
					new Envelope(Envelope.Kind.REMINDER, this.startId, this.history.next(), nowNanos, new byte[0])
						.encode());
		}
	}

}
