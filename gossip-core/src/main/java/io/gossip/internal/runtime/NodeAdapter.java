package io.gossip.internal.runtime;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjLongConsumer;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.feature.gauges.NodeGauges;
import io.gossip.internal.feature.topics.Messenger;
import io.gossip.internal.feature.topics.NodeTopics;
import io.gossip.internal.feature.values.NodeValues;
import io.gossip.internal.protocol.gauges.SharedReadings;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.support.Warning;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * Connects the features that outlive a restart to the engine of the current running node.
 */
record NodeAdapter(NodeRuntime node) implements Messenger, NodeValues.Node, NodeGauges.Node {

	private static final int MAX_CAUSE_BYTES = 500;

	@Override
	public void checkJoined(String action) {
		NodePhase phase = this.node.running(action).state.phase();
		if (phase != NodePhase.JOINED) {
			throw SendErrors.notJoined(action, phase);
		}
	}

	@Override
	public Member self() {
		return this.node.requireStarted().state.self();
	}

	@Override
	public ClusterView view() {
		return this.node.requireStarted().state.view();
	}

	@Override
	public void broadcast(String topic, byte[] payload) {
		RunningNode runningNode = this.node.requireStarted();
		byte[] body = MessageBody.encode(topic, payload);
		runningNode.shutdown.lingerBeforeLeaving();
		// If the engine rejects the broadcast because of a limit, the message is not
		// lost: subscribers notice the gap and fetch it from the publisher's history.
		runningNode.driver.input((engine, nowNanos) -> engine.broadcast(nowNanos, body));
	}

	@Override
	public boolean isConnected(Member member) {
		return this.node.requireStarted().driver.isConnected(member);
	}

	@Override
	public void sendToEach(List<Member> receivers, boolean asDatagram, String topic, byte[] payload) {
		this.node.requireStarted().driver.sendLater(receivers, asDatagram, MessageBody.encode(topic, payload));
	}

	@Override
	public CompletableFuture<Void> send(Member receiver, @Nullable String topic, byte[] payload) {
		RunningNode runningNode = this.node.requireStarted();
		byte[] body = (topic != null) ? MessageBody.encode(topic, payload)
				: MessageBody.encodeReserved(NodeTopics.CONTROL, payload);
		// A task of its own, because topics also send in the middle of a step.
		return this.node.components.calls()
			.submit((written) -> runningNode.driver.send("send to " + receiver, receiver.id(), body, written));
	}

	@Override
	public void countBatched(int sent, int received) {
		this.node.components.counters().count(Counter.MESSAGES_SENT, sent);
		this.node.components.counters().count(Counter.MESSAGES_RECEIVED, received);
	}

	@Override
	public void reportLost(String topic, Member publisher, long count, boolean isUnreachable) {
		this.node.components.counters().countDrops(DropReason.MESSAGE_LOST, count);
		// The library's own subscribers recover by themselves.
		if (!isUnreachable && !topic.startsWith(NodeTopics.RESERVED)) {
			this.node.components.warnings()
				.raise(Warning.MESSAGES_LOST, topic, "Messages of topic '" + topic + "' from " + publisher.name()
						+ " are lost, because this node could not take them in time. Check whether its listeners"
						+ " keep up with the publisher, and whether it was stalled or cut off.");
		}
	}

	@Override
	public void reportUndecodable(String topic, Member sender, Throwable cause) {
		this.node.components.counters().countDrop(DropReason.MESSAGE_LOST);
		String text = "A message of topic '" + topic + "' from " + sender.name() + " cannot be decoded, and is lost."
				+ " Check that all members know its type, and use compatible codecs.";
		// The cause may quote the payload.
		this.node.components.warnings()
			.raise(Warning.MESSAGES_UNDECODABLE, topic, text,
					text + " The cause is " + Names.cut(cause.toString(), MAX_CAUSE_BYTES).replaceAll("\\R\\s*", " "));
	}

	@Override
	public NodePhase phase() {
		return this.node.phase();
	}

	@Override
	public CompletableFuture<Optional<String>> putValue(String key, @Nullable String value, @Nullable String user) {
		String action = "change the value '" + key + "'";
		RunningNode runningNode = this.node.running(action);
		runningNode.driver.request(action, (engine, nowNanos) -> engine.putValue(nowNanos,
				this.node.components.scheduler().now(), key, value, user));
		return runningNode.valuePersistence.saveOwnChange();
	}

	@Override
	public boolean isRunning() {
		return this.node.active() != null;
	}

	@Override
	public @Nullable String service() {
		return this.node.components.metadata().library.current().get(ServiceMetadata.SERVICE);
	}

	@Override
	public void withReadings(ObjLongConsumer<SharedReadings> action) {
		this.node.tell((engine, nowNanos) -> action.accept(engine.readings(), nowNanos));
	}

}
