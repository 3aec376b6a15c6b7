package io.gossip.internal.protocol.send;

import io.gossip.internal.protocol.rumor.MessageQueue;
import io.gossip.internal.protocol.rumor.MessageSink;
import io.gossip.internal.protocol.rumor.RumorSink;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.Piggyback;

/**
 * A queue of messages that ride on packets, such as broadcasts. All kinds of them share
 * one byte budget.
 */
public abstract class MessagePiggyback implements Piggyback, MessageSink {

	private final MessageQueue queue;

	private final ByteBudgets budgets;

	private PacketEncoder packet;

	private long nowNanos;

	/**
	 * The receiver of the packet that is being written, or 0 if there are several.
	 * Messages that the receiver has created itself are left out.
	 */
	private long receiver;

	/**
	 * Creates a piggyback.
	 * @param queue the messages that wait to be sent
	 * @param budgets the byte budgets
	 * @param packet the encoder of the node
	 */
	protected MessagePiggyback(MessageQueue queue, ByteBudgets budgets, PacketEncoder packet) {
		this.queue = queue;
		this.budgets = budgets;
		this.packet = packet;
	}

	/**
	 * Adds a message to a packet.
	 * @param origin the identity of the node that created the message
	 * @return false if the message does not fit
	 */
	protected abstract boolean write(PacketEncoder encoder, long now, long origin, int startId, int number,
			long bornNanos, byte[] body);

	/** Returns the messages that wait to be sent. */
	protected MessageQueue queue() {
		return this.queue;
	}

	@Override
	public int size() {
		return this.queue.size();
	}

	@Override
	public int fresh() {
		return this.queue.fresh();
	}

	@Override
	public boolean isGranted(long now) {
		return this.budgets.grantsMessages(now);
	}

	@Override
	public int fill(PacketEncoder encoder, long now, long to, int sendsLimit) {
		begin(encoder, now, to);
		return this.queue.drainTo(this, sendsLimit);
	}

	@Override
	public int fillFresh(PacketEncoder encoder, long now, int receivers, int sendsLimit) {
		begin(encoder, now, 0);
		return this.queue.drainFreshTo(this, receivers, sendsLimit);
	}

	private void begin(PacketEncoder encoder, long now, long to) {
		this.packet = encoder;
		this.nowNanos = now;
		this.receiver = to;
	}

	@Override
	public RumorSink.Verdict accept(long origin, int startId, int number, long bornNanos, byte[] body) {
		if (origin == this.receiver) {
			return RumorSink.Verdict.SKIPPED;
		}
		if (!write(this.packet, this.nowNanos, origin, startId, number, bornNanos, body)) {
			return RumorSink.Verdict.FULL;
		}
		return RumorSink.Verdict.WRITTEN;
	}

	@Override
	public void pay(long now, int bytes) {
		this.budgets.spendMessages(now, bytes);
	}

	@Override
	public void clear() {
		this.queue.clear();
	}

}
