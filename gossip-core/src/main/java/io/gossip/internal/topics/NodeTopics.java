package io.gossip.internal.topics;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

import io.gossip.ClusterEvent;
import io.gossip.Codec;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;

/**
 * The topics of one node. Any thread may create and use topics, and the node thread
 * passes in what the engine reports.
 */
public final class NodeTopics {

	static final int TOPICS_MAX = 256;

	private static final String RESERVED = "gossip.";

	private final Scheduler scheduler;

	private final NodeCalls calls;

	private final Callbacks callbacks;

	private final Messenger messenger;

	private final GossipConfig config;

	private final NodeId self;

	private final Map<String, TopicChannel> channels = new ConcurrentSkipListMap<>();

	private int applicationTopics;

	private volatile boolean isJoined;

	public NodeTopics(Scheduler scheduler, NodeCalls calls, Callbacks callbacks, Messenger messenger,
			GossipConfig config, NodeId self) {
		this.scheduler = scheduler;
		this.calls = calls;
		this.callbacks = callbacks;
		this.messenger = messenger;
		this.config = config;
		this.self = self;
	}

	/** Returns a handle on a topic of the application. */
	public synchronized <T> Topic<T> topic(String name, Codec<T> codec) {
		if (name.startsWith(RESERVED)) {
			throw new IllegalArgumentException(
					"The topic name '" + name + "' begins with '" + RESERVED + "', which is reserved for the library");
		}
		boolean isNew = !this.channels.containsKey(name);
		if (isNew && this.applicationTopics == TOPICS_MAX) {
			throw new GossipException.LimitReached("topics",
					"The topic '" + name + "' cannot be created, because this" + " node already has " + TOPICS_MAX
							+ ". Use fewer topics, and move the distinction into the payload");
		}
		Topic<T> topic = handle(name, codec);
		this.applicationTopics += isNew ? 1 : 0;
		return topic;
	}

	/** Returns a handle on a topic of the library. */
	public synchronized <T> Topic<T> reserved(String name, Codec<T> codec) {
		return handle(RESERVED + Objects.requireNonNull(name, "name"), codec);
	}

	private <T> Topic<T> handle(String name, Codec<T> codec) {
		Objects.requireNonNull(codec, "codec");
		int nameBytes = name.getBytes(StandardCharsets.UTF_8).length;
		if (nameBytes == 0 || nameBytes > WireLimits.TOPIC_BYTES_MAX
				|| name.chars().anyMatch(Character::isISOControl)) {
			throw new IllegalArgumentException("The topic name '" + name + "' must have 1 to "
					+ WireLimits.TOPIC_BYTES_MAX + " bytes of UTF-8 and no control characters");
		}
		TopicChannel channel = this.channels.computeIfAbsent(name, (absent) -> new TopicChannel(name, this.scheduler,
				this.callbacks, this.messenger, this.config.get(AdvancedSettings.MAX_QUEUED_MESSAGES), this.isJoined));
		return new Handle<>(channel, codec, nameBytes);
	}

	/**
	 * Delivers a message, unless this node does not use its topic.
	 * @return false if the message is lost because the listeners are too slow
	 */
	public boolean onMessage(GossipMessage message) {
		TopicChannel channel = this.channels.get(message.topic());
		return channel == null || channel.onMessage(message);
	}

	public synchronized void onEvent(ClusterEvent event) {
		if (event instanceof NodeEvent.PhaseChanged change) {
			this.isJoined = change.phase() == NodePhase.JOINED;
		}
		this.channels.values().forEach((channel) -> channel.onEvent(event));
	}

	/** Handles a pause of this process, during which messages may have been lost. */
	public void onStall(long stallNanos) {
		this.channels.values().forEach((channel) -> channel.onStall(stallNanos));
	}

	/** A topic with a codec, which encodes on the caller's thread. */
	private final class Handle<T> implements Topic<T> {

		private final TopicChannel channel;

		private final Codec<T> codec;

		private final int nameBytes;

		private Handle(TopicChannel channel, Codec<T> codec, int nameBytes) {
			this.channel = channel;
			this.codec = codec;
			this.nameBytes = nameBytes;
		}

		@Override
		public String name() {
			return this.channel.name();
		}

		@Override
		public void publish(T payload) {
			NodeTopics.this.calls.call(publication(payload));
		}

		@Override
		public CompletionStage<Void> publishAsync(T payload) {
			return NodeTopics.this.calls.callAsync(publication(payload));
		}

		private NodeCalls.Call<Void> publication(T payload) {
			byte[] bytes = encode(payload, WireLimits.BROADCAST_BYTES_MAX - NumberedTopic.HEADER_BYTES,
					"publish a reference to the content, or use send()");
			return NodeCalls.Call.of(() -> this.channel.broadcast(bytes));
		}

		@Override
		public void send(Member receiver, T payload) {
			NodeTopics.this.calls.call(delivery(receiver, payload));
		}

		@Override
		public CompletionStage<Void> sendAsync(Member receiver, T payload) {
			return NodeTopics.this.calls.callAsync(delivery(receiver, payload));
		}

		private NodeCalls.Call<Void> delivery(Member receiver, T payload) {
			if (receiver.id().equals(NodeTopics.this.self)) {
				throw new IllegalArgumentException("The receiver " + receiver + " is this node itself");
			}
			byte[] bytes = encode(payload,
					NodeTopics.this.config.get(AdvancedSettings.MAX_FRAME_SIZE) - WireLimits.DIRECT_OVERHEAD_BYTES,
					"send it in parts, or raise " + AdvancedSettings.MAX_FRAME_SIZE + " on all nodes");
			return (result) -> NodeTopics.this.messenger.send(receiver, name(), bytes, result);
		}

		private byte[] encode(T payload, int bytesMaxWithName, String remedy) {
			byte[] bytes = this.codec.encode(Objects.requireNonNull(payload, "payload"));
			int bytesMax = bytesMaxWithName - this.nameBytes;
			if (bytes.length > bytesMax) {
				throw new IllegalArgumentException("The message for topic '" + name() + "' has " + bytes.length
						+ " bytes, but the limit is " + bytesMax + ": " + remedy);
			}
			// The caller may reuse the array before the node thread has read it.
			return bytes.clone();
		}

		@Override
		public Subscription subscribe(Consumer<? super TopicMessage<T>> listener) {
			Objects.requireNonNull(listener, "listener");
			return this.channel.subscribe((event) -> {
				if (event instanceof GossipMessage message) {
					listener.accept(new TopicMessage<>(name(), message.origin(), decode(message),
							message.kind() == GossipMessage.Kind.DIRECT));
				}
			});
		}

		private T decode(GossipMessage message) {
			try {
				return Objects.requireNonNull(this.codec.decode(message.payload()), "the codec returned null");
			}
			catch (Throwable ex) {
				this.channel.publish(new MessagesMissed(name(), MessagesMissed.Cause.LOST, message.origin()));
				throw new GossipException("Cannot decode a message of topic '" + name() + "' from " + message.origin()
						+ ". Check that all members use compatible codecs for this topic.", ex);
			}
		}

		@Override
		public Subscription onMissed(Consumer<? super MessagesMissed> listener) {
			Objects.requireNonNull(listener, "listener");
			return this.channel.subscribe((event) -> {
				if (event instanceof MessagesMissed missed) {
					listener.accept(missed);
				}
			});
		}

		@Override
		public String toString() {
			return "topic '" + name() + "'";
		}

	}

}
