package io.gossip.internal.transport;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.gossip.GossipException;
import io.gossip.diagnostics.DropReason;
import org.jspecify.annotations.Nullable;

/**
 * The result of a broadcast, a direct message or a change of a cluster value. It
 * completes on the JDK's common pool, so that callbacks of the application cannot block
 * the event loop.
 */
public final class MessageResult {

	private final String message;

	private final CompletableFuture<@Nullable Void> future = new CompletableFuture<>();

	/**
	 * Creates a result that is not complete yet.
	 * @param message a description of the message for error texts
	 */
	public MessageResult(String message) {
		this.message = message;
	}

	@SuppressWarnings("NullAway")
	public CompletionStage<Void> stage() {
		return this.future.minimalCompletionStage();
	}

	/** Completes the result, or fails it if there is a reason. */
	public void end(@Nullable DropReason reason) {
		if (reason == null) {
			accept();
		}
		else {
			refuse(reason);
		}
	}

	/**
	 * Completes the result: the broadcast or the change was accepted, or the direct
	 * message was written to the stream.
	 */
	public void accept() {
		settle(null);
	}

	/**
	 * Fails the result: this node has rejected the message, because of a limit or its own
	 * state.
	 */
	public void refuse(DropReason reason) {
		settle(switch (reason) {
			case NOT_READY ->
				new GossipException(this.message + " is not sent: the node is not a member now; wait for joined()");
			case UNKNOWN_MEMBER -> new GossipException(this.message
					+ " is not sent: the receiver is this node itself or not a current member; look it up in view()");
			case BROADCASTS_OFF -> new GossipException(
					this.message + " is not sent: dissemination.max-sends is 0, which switches broadcasts off");
			case MESSAGE_RATE_LIMIT -> new GossipException.LimitReached("limits.max-broadcasts-per-second",
					this.message + " is not sent: this node has reached"
							+ " limits.max-broadcasts-per-second; send less often, or raise the limit");
			case MESSAGES_LIMIT -> new GossipException.LimitReached("limits.max-queued-broadcasts",
					this.message + " is not sent: too many broadcasts wait to be passed on. Those of one node may"
							+ " take a quarter of limits.max-queued-broadcasts; send it later, or raise the limit");
			case VALUES_LIMIT -> new GossipException.LimitReached("cluster values",
					this.message + " is not sent: all values together would exceed 64 KB; remove some first, or keep"
							+ " larger content in a database");
			case SEND_QUEUE_FULL -> new GossipException.LimitReached("send queue",
					this.message + " is not sent: too many bytes wait on the stream to the receiver; wait for the"
							+ " results of earlier messages before you send more");
			default -> new GossipException(this.message + " is not sent: " + reason.label());
		});
	}

	/**
	 * Fails the result: this node accepted the message but could not send it, or does not
	 * know whether it has arrived.
	 */
	public void lose(String why) {
		settle(new GossipException(this.message + " is lost: " + why));
	}

	private void settle(@Nullable GossipException failure) {
		this.future.defaultExecutor().execute(() -> complete(failure));
	}

	private void complete(@Nullable GossipException failure) {
		if (failure == null) {
			this.future.complete(null);
		}
		else {
			this.future.completeExceptionally(failure);
		}
	}

}
