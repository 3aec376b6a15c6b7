package io.gossip.internal.feature.jobs;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.gossip.Member;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.support.Scheduler;

/**
 * Carries a request for a run to another instance, and its verdict back. The messages are
 * texts whose fields are separated by tabs, which no name of a job has. Only the node
 * thread calls the methods.
 */
final class RequestChannel {

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

	private static final String RUN = "run";

	private static final String ANSWER = "answer";

	private final Scheduler scheduler;

	private final Counters counters;

	private final Topic<String> topic;

	private final Receiver receiver;

	private final Map<Question, CompletableFuture<Verdict>> unanswered = new HashMap<>();

	private long serial;

	RequestChannel(Scheduler scheduler, Counters counters, Topic<String> topic, Receiver receiver) {
		this.scheduler = scheduler;
		this.counters = counters;
		this.topic = topic;
		this.receiver = receiver;
		topic.subscribe((message) -> scheduler.execute(() -> receive(message.payload(), message.sender())));
	}

	/**
	 * Sends a request. The result completes on the node thread, and never exceptionally.
	 */
	CompletableFuture<Verdict> ask(Member owner, JobRequest request) {
		Question question = new Question(owner, String.valueOf(++this.serial));
		CompletableFuture<Verdict> verdict = new CompletableFuture<>();
		this.unanswered.put(question, verdict);
		Subscription timer = this.scheduler.schedule(ANSWER_TIMEOUT.toNanos(), () -> end(question, Verdict.SILENT));
		String text = String.join("\t", RUN, question.serial, request.job(), Objects.toString(request.time(), ""));
		var _ = this.topic.sendAsync(owner, text).whenComplete((sent, failure) -> {
			if (failure != null) {
				this.scheduler.execute(() -> end(question, Verdict.SILENT));
			}
		});
		return verdict.whenComplete((result, failure) -> timer.close());
	}

	private void end(Question question, Verdict verdict) {
		CompletableFuture<Verdict> waiting = this.unanswered.remove(question);
		if (waiting != null) {
			waiting.complete(verdict);
		}
	}

	private void receive(String text, Member sender) {
		String[] fields = text.split("\t", 5);
		try {
			if (fields[0].equals(ANSWER) && fields.length >= 3) {
				end(new Question(sender, fields[1]), Verdict.valueOf(fields[2]));
			}
			else if (fields[0].equals(RUN) && fields.length >= 4) {
				JobRequest request = new JobRequest(fields[2], fields[3].isEmpty() ? null : Instant.parse(fields[3]));
				Verdict verdict = this.receiver.receive(request, sender);
				var _ = this.topic.sendAsync(sender, String.join("\t", ANSWER, fields[1], verdict.name()));
			}
		}
		catch (IllegalArgumentException | DateTimeException ex) {
			this.counters.countDrop(DropReason.MALFORMED);
		}
	}

	/** What has become of a request. The names are part of the protocol. */
	enum Verdict {

		ACCEPTED,

		/** The job is not assigned to the receiver. */
		MOVED,

		PAUSED,

		/** Too many requests are waiting. */
		FULL,

		/** No answer has arrived, so the request may or may not have been accepted. */
		SILENT

	}

	interface Receiver {

		Verdict receive(JobRequest request, Member sender);

	}

	private record Question(Member owner, String serial) {
	}

}
