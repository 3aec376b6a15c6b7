package io.gossip.internal.runtime;

import java.util.concurrent.CompletableFuture;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.topics.Messenger;
import io.gossip.internal.topics.NodeTopics;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages of topics to the engine of the current run. Each is a task of its
 * own, because topics also send while the engine is in the middle of a step.
 */
final class EngineMessenger implements Messenger {

	private final NodeRuntime node;

	EngineMessenger(NodeRuntime node) {
		this.node = node;
	}

	@Override
	public void checkJoined(String action) {
		NodePhase phase = this.node.running(action).phase();
		if (phase != NodePhase.JOINED) {
			throw SendErrors.notJoined(action, phase);
		}
	}

	@Override
	public Member self() {
		return this.node.startedRun().self();
	}

	@Override
	public ClusterView view() {
		return this.node.startedRun().view();
	}

	@Override
	public void broadcast(String topic, byte[] payload) {
		NodeRun run = this.node.startedRun();
		byte[] body = MessageBody.encode(topic, payload);
		run.lingerBeforeLeaving();
		// If the engine rejects the broadcast because of a limit, the message is not
		// lost: subscribers notice the gap and fetch it from the publisher's history.
		run.driver().input((engine, nowNanos) -> engine.broadcast(nowNanos, body));
	}

	@Override
	public CompletableFuture<Void> send(Member receiver, @Nullable String topic, byte[] payload) {
		NodeRun run = this.node.startedRun();
		byte[] body = (topic != null) ? MessageBody.encode(topic, payload)
				: MessageBody.encodeReserved(NodeTopics.CONTROL, payload);
		return this.node.calls
			.submit((written) -> run.driver().send("send to " + receiver, receiver.id(), body, written));
	}

}
