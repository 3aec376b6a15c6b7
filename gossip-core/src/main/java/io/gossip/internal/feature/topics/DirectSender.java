package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.Subscription;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Sends direct messages with backpressure. Only a small window of them is on its way to
 * each topic of each receiver, and a message counts as sent when its
 * {@link Control.Receipt} arrives. A slow listener therefore slows the sender without
 * blocking the connection, which probes share. Only the node thread calls the methods.
 */
final class DirectSender {

	static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final int WINDOW_BYTES = 32 * 1024;

	private static final int MAX_WAITING_BYTES = 64 << 20;

	/** What a message costs besides its payload, which also limits a window to 16. */
	private static final int MESSAGE_BYTES = WINDOW_BYTES / 16;

	private final Scheduler scheduler;

	private final NodeCalls calls;

	private final Messenger messenger;

	private final Map<Route, Flow> flows = new LinkedHashMap<>();

	private final Map<Long, Message> unfinished = new LinkedHashMap<>();

	private long next;

	private long waitingBytes;

	DirectSender(Scheduler scheduler, NodeCalls calls, Messenger messenger) {
		this.scheduler = scheduler;
		this.calls = calls;
		this.messenger = messenger;
	}

	void send(Member receiver, String topic, byte[] payload, CompletableFuture<Void> result) {
		if (this.waitingBytes >= MAX_WAITING_BYTES && !topic.startsWith(NodeTopics.RESERVED)) {
			throw this.calls.refuse("send queue",
					"The message for " + receiver + " was not sent,"
							+ " because too many earlier messages still wait for their receivers to accept them."
							+ " Wait for those calls to complete before you send more");
		}
		Flow flow = this.flows.computeIfAbsent(new Route(receiver, topic), Flow::new);
		Message message = new Message(flow, this.next++, payload, result);
		this.unfinished.put(message.number, message);
		this.waitingBytes += message.size();
		flow.waiting.add(message);
		sendNext(flow);
	}

	private void sendNext(Flow flow) {
		while (!flow.waiting.isEmpty() && flow.sentBytes < WINDOW_BYTES) {
			Message message = flow.waiting.remove();
			message.isSent = true;
			flow.sentBytes += message.size();
			transmit(message);
		}
		if (flow.sentBytes == 0) {
			this.flows.remove(flow.route);
		}
	}

	private void transmit(Message message) {
		Route route = message.flow.route;
		byte[] bytes = new Envelope(Envelope.Kind.DIRECT, this.messenger.self().startId(), message.number, 0,
				message.payload)
			.encode();
		var _ = this.messenger.send(route.receiver, route.topic, bytes).exceptionally((failure) -> {
			finish(message, failure);
			return null;
		});
	}

	void onReceipt(Member sender, Control.Receipt receipt) {
		Message message = this.unfinished.get(receipt.number());
		if (message != null && message.flow.route.receiver.equals(sender)
				&& receipt.startId() == this.messenger.self().startId()) {
			finish(message, receipt.isAccepted() ? null : new GossipException.LimitReached("receive queue",
					"The message was rejected by " + sender + ", whose listeners are too far behind"));
		}
	}

	/**
	 * Exceeds a number that was forged in the name of this node, and repeats the messages
	 * that the receiver has ignored because of it.
	 */
	void onSkip(Member sender, Control.Skip skip) {
		if (skip.startId() != this.messenger.self().startId() || skip.number() - this.next < 0) {
			return;
		}
		this.next = skip.number() + 1;
		for (Message message : List.copyOf(this.unfinished.values())) {
			if (!message.isSent || message.flow.route.receiver.equals(sender)) {
				this.unfinished.remove(message.number);
				message.number = this.next++;
				this.unfinished.put(message.number, message);
				if (message.isSent) {
					transmit(message);
				}
			}
		}
	}

	/** Fails the messages for a member, or for all if it is null. */
	void fail(@Nullable Member receiver, String why) {
		List<Message> failed = this.unfinished.values()
			.stream()
			.filter((message) -> receiver == null || receiver.equals(message.flow.route.receiver))
			.toList();
		failed.forEach((message) -> message.flow.waiting.clear());
		failed.forEach((message) -> finish(message, new GossipException("The message may not have arrived: " + why)));
	}

	private void finish(Message message, @Nullable Throwable failure) {
		if (this.unfinished.remove(message.number) == null) {
			return;
		}
		message.timer.close();
		this.waitingBytes -= message.size();
		if (message.isSent) {
			message.flow.sentBytes -= message.size();
		}
		else {
			message.flow.waiting.remove(message);
		}
		if (failure != null) {
			message.result.completeExceptionally(failure);
		}
		else {
			message.result.complete(null);
		}
		sendNext(message.flow);
	}

	private record Route(Member receiver, String topic) {
	}

	private static final class Flow {

		private final Route route;

		private final Deque<Message> waiting = new ArrayDeque<>();

		private int sentBytes;

		private Flow(Route route) {
			this.route = route;
		}

	}

	private final class Message {

		private final Flow flow;

		private long number;

		private final byte[] payload;

		private final CompletableFuture<Void> result;

		private final Subscription timer;

		private boolean isSent;

		private Message(Flow flow, long number, byte[] payload, CompletableFuture<Void> result) {
			this.flow = flow;
			this.number = number;
			this.payload = payload;
			this.result = result;
			this.timer = DirectSender.this.scheduler.schedule(TIMEOUT.toNanos(), this::timeOut);
		}

		private int size() {
			return MESSAGE_BYTES + this.payload.length;
		}

		private void timeOut() {
			finish(this,
					new GossipException(this.flow.route.receiver + " has not accepted the message on topic '"
							+ this.flow.route.topic + "' within " + TIMEOUT.toSeconds()
							+ " s, because its listeners are too slow" + " or it cannot be reached. "
							+ (this.isSent ? "It may still arrive" : "It was not sent")));
		}

	}

}
