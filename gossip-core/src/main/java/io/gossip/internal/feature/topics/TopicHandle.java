package io.gossip.internal.feature.topics;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.gossip.Codec;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.NodeId;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.support.NodeCalls;
import org.jspecify.annotations.Nullable;

/** A topic with a codec, which encodes on the caller's thread. */
final class TopicHandle<T> implements Topic<T> {

	/** What an asynchronous call costs besides its payload, which limits their number. */
	private static final int CALL_BYTES = 400;

	private final Node node;

	private final TopicReceiver topicReceiver;

	private final Codec<T> codec;

	private final int nameBytes;

	private final NodeCalls.Limit limit;

	/** The topic's buffer, or null for a topic of the library. */
	private final @Nullable PublishBuffer publishBuffer;

	TopicHandle(Node node, TopicReceiver topicReceiver, Codec<T> codec, NodeCalls.Limit limit,
			@Nullable PublishBuffer publishBuffer) {
		this.node = node;
		this.publishBuffer = publishBuffer;
		this.topicReceiver = topicReceiver;
		this.codec = codec;
		this.nameBytes = topicReceiver.name().getBytes(StandardCharsets.UTF_8).length;
		this.limit = limit;
	}

	@Override
	public String name() {
		return this.topicReceiver.name();
	}

	@Override
	public void publish(T payload) {
		publish(encode(payload), /* isToAll= */ false);
	}

	@Override
	public void publishToAll(T payload) {
		checkNotInterrupted();
		publish(encode(payload), /* isToAll= */ true);
	}

	private void checkNotInterrupted() {
		if (Thread.currentThread().isInterrupted()) {
			throw new GossipException(
					"The message for " + this + " was not published, because the thread is interrupted");
		}
	}

	private void publish(byte[] bytes, boolean isToAll) {
		PublishBuffer buffer = this.publishBuffer;
		if (buffer == null) {
			this.node.calls.call(publication(bytes, isToAll));
			return;
		}
		BurstDetector burst = findBurst(buffer, bytes);
		if (buffer.offer(bytes, isToAll)) {
			return;
		}
		if (burst != null) {
			// Such a thread would not wait, so its messages would pile up in the line.
			checkNotInterrupted();
		}
		Runnable publication = () -> publisher().publish(this.topicReceiver, buffer,
				PublishBuffer.Batch.of(bytes, isToAll));
		try {
			// Each call that is ahead of this one may wait for a second.
			this.node.calls.<Void>call(
					(result) -> publisher().flowControllerOf(this.topicReceiver, buffer)
						.submit(publication, result, burst != null),
					NodeCalls.TIMEOUT.plusSeconds(buffer.callers.getAndIncrement()));
		}
		finally {
			buffer.callers.decrementAndGet();
		}
		this.node.loops.onWaited();
		if (burst != null) {
			burst.onWaited();
		}
	}

	/**
	 * Counts a message, and returns the detector that has found it to be part of a burst.
	 * A loop does not count for its topic, so that it makes no request beside it wait.
	 */
	private @Nullable BurstDetector findBurst(PublishBuffer buffer, byte[] bytes) {
		if (this.node.loops.count(bytes.length)) {
			return this.node.loops;
		}
		return buffer.bursts.count(bytes.length) ? buffer.bursts : null;
	}

	@Override
	public CompletionStage<Void> publishAsync(T payload) {
		byte[] bytes = encode(payload);
		PublishBuffer buffer = this.publishBuffer;
		if (buffer == null) {
			return callAsync(publication(bytes, /* isToAll= */ false), bytes);
		}
		boolean isBurst = findBurst(buffer, bytes) != null;
		return this.node.calls.enqueue((result, release) -> buffer.add(bytes, result, isBurst ? release : null),
				this.limit, CALL_BYTES + bytes.length);
	}

	private CompletionStage<Void> callAsync(NodeCalls.Call<Void> call, byte[] bytes) {
		CompletionStage<Void> stage = this.node.calls.callAsync(call, this.limit, CALL_BYTES + bytes.length);
		if (this.publishBuffer != null) {
			this.publishBuffer.endBatch();
		}
		return stage;
	}

	private Publisher publisher() {
		return this.node.publisher.apply(name());
	}

	private NodeCalls.Call<Void> publication(byte[] bytes, boolean isToAll) {
		return NodeCalls.Call.of(() -> {
			publisher().publish(this.topicReceiver, bytes);
			if (isToAll) {
				this.topicReceiver.deliverOwn(bytes);
			}
		});
	}

	@Override
	public void send(Member receiver, T payload) {
		this.node.calls.call(delivery(receiver, encode(payload)));
	}

	@Override
	public CompletionStage<Void> sendAsync(Member receiver, T payload) {
		byte[] bytes = encode(payload);
		return callAsync(delivery(receiver, bytes), bytes);
	}

	private NodeCalls.Call<Void> delivery(Member receiver, byte[] bytes) {
		if (receiver.id().equals(this.node.self.get())) {
			throw new IllegalArgumentException("The receiver " + receiver + " is this node itself");
		}
		return (result) -> {
			this.node.messenger.checkJoined("send on topic '" + name() + "' to " + receiver);
			this.node.sender.send(receiver, name(), bytes, result);
		};
	}

	private byte[] encode(T payload) {
		byte[] bytes = this.codec.encode(Objects.requireNonNull(payload, "payload"));
		int maxBytes = this.node.config.get(AdvancedSettings.MAX_FRAME_SIZE) - WireLimits.DIRECT_OVERHEAD_BYTES
				- this.nameBytes;
		if (bytes.length > maxBytes) {
			throw new IllegalArgumentException("The message for topic '" + name() + "' has " + bytes.length
					+ " bytes, but the limit is " + maxBytes + ": send it in parts, or raise "
					+ AdvancedSettings.MAX_FRAME_SIZE + " on all nodes");
		}
		// The caller may reuse the array before the node thread has read it.
		return bytes.clone();
	}

	@Override
	public Subscription subscribe(Consumer<? super TopicMessage<T>> listener) {
		Objects.requireNonNull(listener, "listener");
		return this.topicReceiver.subscribeToMessages((message, bytes) -> {
			T payload;
			try {
				payload = Objects.requireNonNull(this.codec.decode(bytes), "the codec returned null");
			}
			catch (Throwable ex) {
				this.topicReceiver.onUndecodable(message, ex);
				return;
			}
			listener.accept(
					new TopicMessage<>(name(), message.origin(), payload, message.kind() == GossipMessage.Kind.DIRECT));
		});
	}

	@Override
	public Subscription onMissed(Consumer<? super MessagesMissed> listener) {
		Objects.requireNonNull(listener, "listener");
		return this.topicReceiver.subscribe((event) -> {
			if (event instanceof MessagesMissed missed) {
				listener.accept(missed);
			}
		});
	}

	@Override
	public String toString() {
		return "topic '" + name() + "'";
	}

	/**
	 * What all handles of a node share.
	 *
	 * @param publisher gives the publisher for the name of a topic on the node thread, or
	 * throws because the node is no member
	 */
	record Node(GossipConfig config, Supplier<NodeId> self, NodeCalls calls, Messenger messenger, DirectSender sender,
			BurstDetector loops, Function<String, Publisher> publisher) {
	}

}
