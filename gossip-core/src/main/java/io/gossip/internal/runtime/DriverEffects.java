package io.gossip.internal.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.ClusterValueChanged;
import io.gossip.GossipMessage;
import io.gossip.MembershipEvent;
import io.gossip.internal.events.EventDispatcher;
import io.gossip.internal.events.MessageDispatcher;
import io.gossip.internal.transport.MessageResult;
import io.gossip.internal.transport.StreamEndpoint;
import io.gossip.internal.protocol.Effects;
import io.gossip.diagnostics.TrafficClass;
import io.gossip.internal.protocol.wire.MessageBody;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what the protocol engine decides: sends its packets, and delivers its
 * events and messages to the listeners. Packets are sent when the engine has handled its
 * current input. Events and messages also wait until its new view is published. So
 * listeners find the change in the view.
 */
final class DriverEffects implements Effects {

	/**
	 * The address that stands for seeds whose real address is not known yet. Packets to
	 * it are discarded.
	 */
	static final Address NOWHERE = Address.ofIpv4(0, 0);

	private final SealedDatagrams datagrams;

	private final StreamEndpoint streams;

	private final @Nullable RingExchange ring;

	private final @Nullable Future<?> ringTimer;

	private final List<MembershipEvent> events = new ArrayList<>();

	private final List<GossipMessage> messages = new ArrayList<>();

	private final List<ClusterValueChanged> changes = new ArrayList<>();

	/**
	 * The result to complete when the next frame is sent, null if that frame contains no
	 * direct message.
	 */
	private @Nullable MessageResult nextResult;

	/**
	 * Creates the effects.
	 * @param datagrams sends datagrams
	 * @param streams sends frames
	 * @param ring exchanges the keys for datagrams with other nodes, null if this node
	 * has no certificate
	 * @param ringTimer the timer that renews and spreads these keys, null if this node
	 * has no certificate. It is cancelled when the sockets are closed.
	 */
	DriverEffects(SealedDatagrams datagrams, StreamEndpoint streams, @Nullable RingExchange ring,
			@Nullable Future<?> ringTimer) {
		this.datagrams = datagrams;
		this.streams = streams;
		this.ring = ring;
		this.ringTimer = ringTimer;
	}

	@Override
	public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		if (!NOWHERE.equals(to)) {
			this.datagrams.send(to, trafficClass, buffer, offset, length);
		}
	}

	@Override
	public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		if (!NOWHERE.equals(to)) {
			MessageResult result = this.nextResult;
			this.nextResult = null;
			if (this.ring != null) {
				this.ring.beforeFrame(System.nanoTime(), to);
			}
			this.streams.send(to, buffer, offset, length, result);
		}
	}

	@Override
	public void emit(MembershipEvent event) {
		this.events.add(event);
	}

	@Override
	public void deliver(GossipMessage message) {
		this.messages.add(message);
	}

	@Override
	public void changed(ClusterValueChanged change) {
		this.changes.add(change);
	}

	/**
	 * Sets the result to complete when the next frame is sent.
	 * @param result the result, null if the next frame contains no direct message
	 */
	void expectFrame(@Nullable MessageResult result) {
		this.nextResult = result;
	}

	void flush() {
		this.datagrams.flush();
		this.streams.flush();
	}

	void deliverTo(EventDispatcher dispatcher) {
		if (!this.events.isEmpty()) {
			dispatcher.dispatch(this.events);
			this.events.clear();
		}
	}

	void deliverTo(NodeValues values) {
		if (!this.changes.isEmpty()) {
			values.onChanges(this.changes);
			this.changes.clear();
		}
	}

	/**
	 * Passes received messages on. Those of the application go to the dispatcher.
	 * @param ofNodes receives the messages that nodes send each other for their own
	 * purposes, such as to compare their views
	 * @return how many messages were lost because the queue of the dispatcher was full
	 */
	int deliverTo(MessageDispatcher dispatcher, Consumer<GossipMessage> ofNodes) {
		if (this.messages.isEmpty()) {
			return 0;
		}
		this.messages.stream().filter(DriverEffects::isOfNode).forEach(ofNodes);
		this.messages.removeIf(DriverEffects::isOfNode);
		int lost = dispatcher.dispatch(this.messages);
		this.messages.clear();
		return lost;
	}

	private static boolean isOfNode(GossipMessage message) {
		return MessageBody.isReserved(message.topic());
	}

	void close() {
		if (this.ringTimer != null) {
			this.ringTimer.cancel(false);
		}
		this.datagrams.close();
		this.streams.close();
	}

}
