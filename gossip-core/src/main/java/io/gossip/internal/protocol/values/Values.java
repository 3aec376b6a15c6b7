package io.gossip.internal.protocol.values;

import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.ClusterValueChanged;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.diagnostics.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.rumor.MessageQueue;
import io.gossip.internal.protocol.send.ByteBudgets;
import io.gossip.internal.protocol.send.MessagePiggyback;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.TokenBucket;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.protocol.wire.WireReader;
import org.jspecify.annotations.Nullable;

/**
 * The values of the cluster: a small map that all members share. This node spreads each
 * change of a value like a broadcast, and merges the changes by other members. If a
 * change gets lost, {@link ValueSync} notices and repairs the difference.
 */
public final class Values extends MessagePiggyback {

	/**
	 * The maximum size of all values in bytes after a change by this node. The node
	 * refuses a change that exceeds it.
	 */
	public static final int BYTES_MAX = 64 * 1024;

	/**
	 * The maximum size of all values in bytes, received ones and tombstones included. If
	 * a received change exceeds it, this node ignores the change. The two sides of a
	 * partition may both have added values up to {@link #BYTES_MAX}.
	 */
	static final int MERGED_BYTES_MAX = 4 * BYTES_MAX;

	/**
	 * The maximum number of changes that wait to be sent. If it is reached, a new change
	 * replaces the one that was sent most often.
	 */
	private static final int QUEUED_MAX = 1024;

	/**
	 * At once, this node may make as many changes as the rate limit allows in this many
	 * seconds.
	 */
	private static final int BURST_SECONDS = 10;

	private final NodeContext node;

	private final Outbox outbox;

	private final ValueTable table = new ValueTable();

	private final TokenBucket allowance;

	private final long retentionNanos;

	/**
	 * Creates an empty map.
	 * @param node the node
	 * @param budgets the byte budgets, because changes count as broadcasts
	 * @param outbox writes changes to packets once there are any
	 */
	public Values(NodeContext node, ByteBudgets budgets, Outbox outbox) {
		super(new MessageQueue(QUEUED_MAX, node.config().get(AdvancedSettings.MAX_SENDS)), budgets, outbox.encoder());
		this.node = node;
		this.outbox = outbox;
		int perSecond = node.config().get(AdvancedSettings.MAX_BROADCASTS_PER_SECOND);
		this.allowance = new TokenBucket(perSecond, BURST_SECONDS * perSecond);
		this.retentionNanos = node.config().get(AdvancedSettings.RETENTION).toNanos();
	}

	/**
	 * Sets or removes a value.
	 * @param value the new value, null to remove it
	 * @return why the value cannot be changed, or null if the key has the new value now
	 */
	public @Nullable DropReason put(long now, String key, @Nullable String value) {
		if (this.node.phase() != NodePhase.JOINED) {
			return dropped(DropReason.NOT_READY);
		}
		this.table.expire(now, this.retentionNanos);
		ValueEntry old = this.table.find(key);
		if (Objects.equals((old != null) ? old.value() : null, value)) {
			return null;
		}
		int version = (old != null) ? old.version + 1 : 1;
		ValueEntry entry = ValueEntry.of(key, value, version, this.node.selfId(), now);
		if (version > WireLimits.VERSION_MAX || !this.table.hasRoomForValue(entry, BYTES_MAX)
				|| !this.table.hasRoom(entry, MERGED_BYTES_MAX)) {
			return dropped(DropReason.VALUES_LIMIT);
		}
		if (!this.allowance.tryTake(now, 1)) {
			return dropped(DropReason.MESSAGE_RATE_LIMIT);
		}
		adopt(now, entry, true);
		return null;
	}

	private DropReason dropped(DropReason reason) {
		this.node.drop(reason);
		return reason;
	}

	/** Returns a copy of all values. */
	public SortedMap<String, String> all() {
		SortedMap<String, String> all = new TreeMap<>();
		this.table.entries().forEach((entry) -> all.compute(entry.key, (key, absent) -> entry.value()));
		return all;
	}

	/** Returns a value, null if there is none. */
	public @Nullable String get(String key) {
		ValueEntry entry = this.table.find(key);
		return (entry != null) ? entry.value() : null;
	}

	/**
	 * Returns the hash of all values, zero if there are none. Two nodes with the same
	 * values have the same hash.
	 */
	public int hash() {
		return this.table.hash();
	}

	/** Returns the hash of the values that have not changed lately. */
	int settledHash(long now) {
		return this.table.settledHash(now);
	}

	/** Returns all entries, without tombstones that have expired. */
	Collection<ValueEntry> entries(long now) {
		this.table.expire(now, this.retentionNanos);
		return this.table.entries();
	}

	@Override
	public int code() {
		return MessageType.VALUES;
	}

	@Override
	public void check(WireReader body) {
		ValueEntry.check(body);
	}

	/**
	 * Merges a received change. If it is new, this node passes it on. A joiner does not
	 * pass on what it gets over a stream, because all others know it.
	 */
	@Override
	public void take(long now, PacketHeader header, boolean isFrame, WireReader body) {
		ValueEntry entry = ValueEntry.read(now, body);
		boolean isExpired = entry.isRemoved() && now - entry.bornNanos >= this.retentionNanos;
		if (!this.node.lifecycle().isActive() || isExpired || !this.table.isNews(entry)) {
			return;
		}
		if (!this.table.hasRoom(entry, MERGED_BYTES_MAX)) {
			this.node.drop(DropReason.VALUES_LIMIT);
			return;
		}
		adopt(now, entry, !isFrame || this.node.phase() == NodePhase.JOINED);
	}

	private void adopt(long now, ValueEntry entry, boolean isPassedOn) {
		ValueEntry old = this.table.find(entry.key);
		this.table.put(entry, this.retentionNanos);
		if (isPassedOn && queue().offer(entry.writer, 0, entry.version, entry.bornNanos, entry.body)) {
			this.outbox.add(this);
		}
		String before = (old != null) ? old.value() : null;
		if (!Objects.equals(before, entry.value())) {
			this.node.effects()
				.changed(new ClusterValueChanged(entry.key, before, entry.value(), new NodeId(entry.writer),
						Duration.ofNanos(Math.max(0, now - entry.bornNanos))));
		}
	}

	@Override
	protected boolean write(PacketEncoder encoder, long now, long writer, int instance, int version, long bornNanos,
			byte[] body) {
		return write(encoder, now, writer, version, bornNanos, body);
	}

	/** Adds an entry to a packet if it fits. */
	static boolean write(PacketEncoder packet, long now, long writer, int version, long bornNanos, byte[] body) {
		ValueEntry.write(packet.beginOther(MessageType.VALUES), writer, version, WireLimits.ageMillis(now, bornNanos),
				body);
		return packet.endOther();
	}

}
