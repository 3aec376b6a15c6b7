package io.gossip.internal.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.GossipMessage;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.diagnostics.DropReason;
import io.gossip.diagnostics.ProtocolObserver;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.protocol.send.TokenBucket;
import io.gossip.internal.protocol.wire.MessageBody;

/**
 * Asks members which members they see, and answers such questions from other nodes.
 * Questions and answers are direct messages. They only read the views of both nodes, and
 * change nothing.
 */
final class ViewExchange {

	/**
	 * The maximum number of questions of this node that wait for an answer. Further
	 * questions fail at once.
	 */
	static final int QUESTIONS_MAX = 16;

	/**
	 * The maximum number of questions that this node answers per second. It ignores
	 * further ones.
	 */
	static final int ANSWERS_PER_SECOND = 10;

	private static final String QUESTION = "view-question";

	private static final String ANSWER = "view-answer";

	static final Duration TIMEOUT = Duration.ofSeconds(3);

	private final Supplier<ClusterView> view;

	private final BiFunction<NodeId, byte[], CompletionStage<Void>> sender;

	private final int answerBytesMax;

	private final Duration timeout;

	private final ProtocolObserver observer;

	private final Map<Integer, Question> questions = new ConcurrentHashMap<>();

	private final AtomicInteger numbers = new AtomicInteger();

	private final TokenBucket answers = new TokenBucket(ANSWERS_PER_SECOND, ANSWERS_PER_SECOND);

	/** A question that waits for its answer. */
	private record Question(Member member, CompletableFuture<ViewComparison> result) {
	}

	/**
	 * Creates an exchange.
	 * @param view returns the current view of this node
	 * @param sender sends a direct message to a member
	 * @param answerBytesMax the maximum length of an answer in bytes
	 * @param timeout how long this node waits for an answer
	 * @param observer counts the questions and answers that this node drops
	 */
	ViewExchange(Supplier<ClusterView> view, BiFunction<NodeId, byte[], CompletionStage<Void>> sender,
			int answerBytesMax, Duration timeout, ProtocolObserver observer) {
		this.view = view;
		this.sender = sender;
		this.answerBytesMax = answerBytesMax;
		this.timeout = timeout;
		this.observer = observer;
	}

	/** Asks a member for its view. Any thread may call this method. */
	CompletionStage<ViewComparison> ask(Member member) {
		if (this.questions.size() >= QUESTIONS_MAX) {
			return CompletableFuture.failedStage(new GossipException.LimitReached("comparisons",
					QUESTIONS_MAX + " comparisons of views wait for their answers already; try again later"));
		}
		int number = this.numbers.incrementAndGet();
		CompletableFuture<ViewComparison> result = new CompletableFuture<>();
		this.questions.put(number, new Question(member, result));
		ByteBuffer payload = ByteBuffer.allocate(Integer.BYTES + ViewLeaves.HASHES_BYTES).putInt(number);
		ViewLeaves.putHashes(this.view.get(), payload);
		this.sender.apply(member.id(), MessageBody.encodeReserved(QUESTION, payload.array()))
			.whenComplete((sent, failure) -> {
				if (failure != null) {
					result.completeExceptionally(failure);
				}
			});
		CompletableFuture.delayedExecutor(this.timeout.toMillis(), TimeUnit.MILLISECONDS)
			.execute(() -> result.completeExceptionally(new GossipException(member + " did not answer within "
					+ this.timeout.toMillis() + " ms. Check that it runs, and that TCP passes in both directions.")));
		return result.whenComplete((comparison, failure) -> this.questions.remove(number));
	}

	/** Handles a question or an answer. Only the event loop calls this method. */
	void onMessage(GossipMessage message) {
		ByteBuffer payload = ByteBuffer.wrap(message.payload());
		boolean isQuestion = message.topic().endsWith(QUESTION)
				&& payload.remaining() == Integer.BYTES + ViewLeaves.HASHES_BYTES;
		boolean isAnswer = message.topic().endsWith(ANSWER) && payload.remaining() > Integer.BYTES;
		if (!isQuestion && !isAnswer) {
			this.observer.onDropped(DropReason.MALFORMED);
		}
		else if (isAnswer) {
			Question question = this.questions.get(payload.getInt());
			if (question == null || !question.member.id().equals(message.origin().id())) {
				this.observer.onDropped(DropReason.UNMATCHED_REPLY);
			}
			else {
				question.result.defaultExecutor().execute(() -> complete(question, payload));
			}
		}
		else if (!this.answers.tryTake(System.nanoTime(), 1)) {
			this.observer.onDropped(DropReason.RATE_LIMIT);
		}
		else {
			// Do not block the event loop. Comparing a large view takes milliseconds,
			// which would delay probes.
			ForkJoinPool.commonPool().execute(() -> answer(message.origin().id(), payload));
		}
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
		byte[] members = ViewLeaves.differing(this.view.get(), question, this.answerBytesMax - Integer.BYTES);
		ByteBuffer payload = ByteBuffer.allocate(Integer.BYTES + members.length).putInt(number).put(members);
		CompletionStage<Void> unused = this.sender.apply(asker, MessageBody.encodeReserved(ANSWER, payload.array()));
	}

}
