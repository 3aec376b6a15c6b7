package io.gossip.internal.feature.comparison;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.send.TokenBucket;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.support.Scheduler;

/**
 * Asks members which members they see, and answers such questions. Both are direct
 * messages, which only read the two views. Only the node thread calls the methods.
 * Comparing large views takes milliseconds, so that runs in the background.
 */
public final class ViewExchange {

	/** The maximum number of this node's questions that wait for an answer. */
	static final int MAX_QUESTIONS = 16;

	static final int ANSWERS_PER_SECOND = 10;

	static final Duration TIMEOUT = Duration.ofSeconds(3);

	public static final String QUESTION = "view-question";

	public static final String ANSWER = "view-answer";

	private final Scheduler scheduler;

	private final Executor background;

	private final Supplier<ClusterView> view;

	/** Sends a direct message from any thread, and completes when it is written. */
	private final BiFunction<NodeId, byte[], CompletableFuture<Void>> sender;

	private final int maxAnswerBytes;

	private final Counters counters;

	private final Map<Integer, Question> questions = new TreeMap<>();

	private final TokenBucket answers = new TokenBucket(ANSWERS_PER_SECOND, ANSWERS_PER_SECOND);

	private int lastNumber;

	public ViewExchange(Scheduler scheduler, Executor background, Supplier<ClusterView> view,
			BiFunction<NodeId, byte[], CompletableFuture<Void>> sender, int maxAnswerBytes, Counters counters) {
		this.scheduler = scheduler;
		this.background = background;
		this.view = view;
		this.sender = sender;
		this.maxAnswerBytes = maxAnswerBytes;
		this.counters = counters;
	}

	/** Asks a member for its view, and completes the result with the differences. */
	public void ask(Member member, CompletableFuture<ViewComparison> result) {
		this.questions.values().removeIf((question) -> question.result.isDone());
		if (this.questions.size() >= MAX_QUESTIONS) {
			throw new GossipException.LimitReached("comparisons",
					MAX_QUESTIONS + " comparisons of views are already waiting for an answer. Try again later");
		}
		int number = ++this.lastNumber;
		this.questions.put(number, new Question(member, result));
		this.scheduler.schedule(TIMEOUT.toNanos(),
				() -> result.completeExceptionally(new GossipException(member + " did not answer within "
						+ TIMEOUT.toMillis() + " ms. Check that it runs, and that TCP passes both ways.")));
		this.background.execute(() -> {
			ByteBuffer payload = ByteBuffer.allocate(Integer.BYTES + ViewLeaves.HASHES_BYTES).putInt(number);
			ViewLeaves.putHashes(this.view.get(), payload);
			var _ = this.sender.apply(member.id(), MessageBody.encodeReserved(QUESTION, payload.array()))
				.exceptionally((failure) -> {
					result.completeExceptionally(failure);
					return null;
				});
		});
	}

	/** Handles a message of the reserved topic {@link #QUESTION}. */
	public void onQuestion(GossipMessage message) {
		ByteBuffer payload = ByteBuffer.wrap(message.payload());
		if (payload.remaining() != Integer.BYTES + ViewLeaves.HASHES_BYTES) {
			this.counters.countDrop(DropReason.MALFORMED);
		}
		else if (this.answers.tryTake(this.scheduler.nanoTime(), 1)) {
			this.background.execute(() -> answer(message.origin().id(), payload));
		}
		else {
			this.counters.countDrop(DropReason.RATE_LIMIT);
		}
	}

	/** Handles a message of the reserved topic {@link #ANSWER}. */
	public void onAnswer(GossipMessage message) {
		ByteBuffer payload = ByteBuffer.wrap(message.payload());
		if (payload.remaining() <= Integer.BYTES) {
			this.counters.countDrop(DropReason.MALFORMED);
			return;
		}
		Question question = this.questions.get(payload.getInt());
		if (question == null || question.result.isDone() || !question.member.equals(message.origin())) {
			this.counters.countDrop(DropReason.UNMATCHED_REPLY);
		}
		else {
			this.background.execute(() -> complete(question, payload));
		}
	}

	/** Fails the open questions. */
	public void close() {
		this.questions.values()
			.forEach((question) -> question.result.completeExceptionally(new GossipException("The node has stopped")));
	}

	private void complete(Question question, ByteBuffer answer) {
		try {
			question.result.complete(ViewLeaves.compare(this.view.get(), question.member.name(), answer));
		}
		catch (IOException ex) {
			question.result.completeExceptionally(
					new GossipException(question.member + " sent an answer that this node cannot read: " + ex, ex));
		}
	}

	private void answer(NodeId asker, ByteBuffer question) {
		int number = question.getInt();
		byte[] members = ViewLeaves.differing(this.view.get(), question, this.maxAnswerBytes - Integer.BYTES);
		byte[] payload = ByteBuffer.allocate(Integer.BYTES + members.length).putInt(number).put(members).array();
		// If this fails, the member that asked reports a timeout.
		var _ = this.sender.apply(asker, MessageBody.encodeReserved(ANSWER, payload));
	}

	private record Question(Member member, CompletableFuture<ViewComparison> result) {
	}

}
