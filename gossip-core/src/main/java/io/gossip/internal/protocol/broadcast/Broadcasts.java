package io.gossip.internal.protocol.broadcast;

import java.time.Duration;

import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.rumor.MessageQueue;
import io.gossip.internal.protocol.send.ByteBudgets;
import io.gossip.internal.protocol.send.MessagePiggyback;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.WireLimits;

/**
 * Queues broadcasts, and writes them to packets. A broadcast is a message of the
 * application to all members. This node sends its own broadcasts and passes on those that
 * it has received.
 */
public final class Broadcasts extends MessagePiggyback {

	private final NodeContext node;

	/**
	 * The maximum age of a broadcast. An older one is neither delivered nor passed on.
	 */
	static final long LIFETIME_NANOS = Duration.ofSeconds(30).toNanos();

	private final Outbox outbox;

	public Broadcasts(NodeContext node, Outbox outbox, ByteBudgets budgets) {
		super(new MessageQueue(node.config().get(AdvancedSettings.MAX_QUEUED_BROADCASTS),
				node.config().get(AdvancedSettings.MAX_SENDS)), budgets, outbox.encoder());
		this.node = node;
		this.outbox = outbox;
	}

	/**
	 * Adds a broadcast to the queue. If there is no room for it, or if it replaces
	 * another broadcast, this is counted as a drop.
	 * @return whether the broadcast was added
	 */
	boolean offer(long origin, int startId, int number, long bornNanos, byte[] body) {
		int before = size();
		boolean isTaken = queue().offer(origin, startId, number, bornNanos, body);
		if (size() == before) {
			this.node.drop(DropReason.MESSAGES_LIMIT);
		}
		this.outbox.add(this);
		return isTaken;
	}

	@Override
	protected boolean write(PacketEncoder encoder, long now, long origin, int startId, int number, long bornNanos,
			byte[] body) {
		return encoder.broadcast(origin, startId, number, WireLimits.ageMillis(now, bornNanos), body);
	}

	@Override
	public void expire(long now) {
		int unsent = queue().expire(now - LIFETIME_NANOS);
		for (int i = 0; i < unsent; i++) {
			this.node.drop(DropReason.MESSAGE_STALE);
		}
	}

}
