package io.gossip.internal.protocol.gauges;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

import io.gossip.Reading;
import io.gossip.Readings;
import io.gossip.diagnostics.DropReason;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.TokenBucket;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.ProbePiggyback;
import io.gossip.internal.protocol.wire.WireReader;
import io.gossip.internal.protocol.wire.WireWriter;

/**
 * The gauge readings that the members share, such as the lengths of their queues. This
 * node adds readings to its pings and acks: first its own, then those that it received
 * last. In a small cluster, each node thus knows the readings of all members. In a large
 * cluster, it knows those of a random sample.
 */
public final class SharedReadings implements ProbePiggyback {

	/**
	 * How long a node keeps a reading, in nanoseconds. A packet gives the age of a
	 * reading as milliseconds in two bytes, so the age cannot exceed 65 seconds.
	 */
	public static final long RETENTION_NANOS = 60_000_000_000L;

	/** The maximum number of different gauges that the members can share. */
	public static final int GAUGES_MAX = GaugeColumns.MAX;

	private static final long MILLI_NANOS = 1_000_000L;

	/**
	 * A reading replaces another one of the same member only if it was made this much
	 * later. Packets contain the age of a reading, but not the time that they travel. So
	 * the same reading seems to be a little newer after each hop.
	 */
	private static final long NEWER_NANOS = 500_000_000L;

	/** The maximum number of bytes per second that this node sends for readings. */
	private static final int BYTES_PER_SECOND = 2400;

	/**
	 * The maximum size of a message with readings, even if the settings allow larger
	 * datagrams.
	 */
	private static final int BYTES_MAX = 1200;

	/**
	 * The size of a message's first fields: its code, its length and the number of
	 * gauges.
	 */
	private static final int HEAD_BYTES = 4;

	/**
	 * The size of an entry without the readings: a member's identity and the readings'
	 * age.
	 */
	private static final int ENTRY_BYTES = 10;

	private final NodeContext node;

	private final MembershipTable members;

	private final GaugeColumns columns = new GaugeColumns(RETENTION_NANOS);

	private final GaugeTable table;

	private final TokenBucket allowance = new TokenBucket(BYTES_PER_SECOND, BYTES_PER_SECOND);

	/** By position in the message that is being read: the number of the gauge. */
	private final int[] received = new int[GaugeColumns.MAX];

	/**
	 * Creates the object. At first, no readings are known.
	 * @param node the node
	 * @param members the members
	 * @param outbox adds readings to pings and acks
	 */
	public SharedReadings(NodeContext node, MembershipTable members, Outbox outbox) {
		this.node = node;
		this.members = members;
		this.table = new GaugeTable(members, RETENTION_NANOS);
		outbox.add(this);
	}

	/** Returns the number by which packets identify a gauge: a hash of its name. */
	public static int gauge(String name) {
		CRC32C crc = new CRC32C();
		crc.update(name.getBytes(StandardCharsets.UTF_8));
		return (int) crc.getValue();
	}

	/**
	 * Replaces the readings of this node.
	 * @param gauges the numbers of the gauges
	 * @param values the readings, by the same index
	 */
	public void read(long nowNanos, int[] gauges, double[] values) {
		this.columns.expire(nowNanos);
		this.table.beginOwn(nowNanos);
		for (int i = 0; i < gauges.length; i++) {
			int code = GaugeScale.encode(values[i]);
			int column = (code != GaugeScale.NONE) ? column(nowNanos, gauges[i]) : GaugeColumns.NONE;
			if (column != GaugeColumns.NONE) {
				this.table.code(MembershipTable.SELF, column, code);
				this.columns.use(column, nowNanos);
			}
		}
	}

	private int column(long madeNanos, int gauge) {
		int column = this.columns.find(gauge);
		if (column == GaugeColumns.NONE) {
			column = this.columns.add(madeNanos, gauge);
			if (column == GaugeColumns.NONE) {
				this.node.drop(DropReason.GAUGES_LIMIT);
			}
			else {
				this.table.clearColumn(column);
			}
		}
		return column;
	}

	@Override
	public int code() {
		return MessageType.READINGS;
	}

	@Override
	public void attach(long nowNanos, PacketEncoder packet) {
		if (this.columns.count() == 0) {
			return;
		}
		this.columns.expire(nowNanos);
		int gauges = this.columns.count();
		int entryBytes = ENTRY_BYTES + gauges;
		int roomBytes = Math.min(packet.remaining(), BYTES_MAX) - HEAD_BYTES - gauges * Integer.BYTES;
		if (gauges == 0 || roomBytes < entryBytes || this.allowance.waitNanos(nowNanos, 1) > 0) {
			return;
		}
		int startBytes = packet.length();
		WireWriter writer = packet.beginOther(MessageType.READINGS).writeByte(gauges);
		for (int column = 0; column < GaugeColumns.MAX; column++) {
			if (this.columns.isUsed(column)) {
				writer.writeInt(this.columns.gauge(column));
			}
		}
		int left = roomBytes / entryBytes;
		if (this.table.isKnown(nowNanos, MembershipTable.SELF)) {
			write(nowNanos, writer, MembershipTable.SELF);
			left--;
		}
		for (int slot = this.table.first(); slot != MembershipTable.SELF && left > 0;) {
			int next = this.table.next(slot);
			if (this.table.isKnown(nowNanos, slot)) {
				write(nowNanos, writer, slot);
				left--;
			}
			else {
				this.table.remove(slot);
			}
			slot = next;
		}
		packet.endOther();
		this.allowance.take(nowNanos, packet.length() - startBytes);
	}

	private void write(long nowNanos, WireWriter writer, int slot) {
		int ageMillis = (int) ((nowNanos - this.table.madeNanos(slot)) / MILLI_NANOS);
		writer.writeLong(this.members.id(slot)).writeShort(ageMillis);
		for (int column = 0; column < GaugeColumns.MAX; column++) {
			if (this.columns.isUsed(column)) {
				writer.writeByte(this.table.code(slot, column));
			}
		}
	}

	@Override
	public void check(WireReader body) {
		int gauges = body.readByte();
		if (gauges == 0 || gauges > GaugeColumns.MAX) {
			body.fail();
		}
		body.skip(gauges * Integer.BYTES);
		if (body.remaining() % (ENTRY_BYTES + gauges) != 0) {
			body.fail();
		}
		body.skip(body.remaining());
	}

	@Override
	public void take(long nowNanos, PacketHeader header, boolean isFrame, WireReader body) {
		this.columns.expire(nowNanos);
		int gauges = body.readByte();
		for (int i = 0; i < gauges; i++) {
			this.received[i] = body.readInt();
		}
		int last = MembershipTable.SELF;
		while (body.remaining() > 0) {
			int slot = this.members.slotOf(body.readLong());
			long madeNanos = nowNanos - body.readShort() * MILLI_NANOS;
			if (slot != last && isNews(nowNanos, slot, madeNanos)) {
				this.table.begin(slot, madeNanos, last);
				last = slot;
				for (int i = 0; i < gauges; i++) {
					take(slot, this.received[i], body.readByte(), madeNanos);
				}
			}
			else {
				body.skip(gauges);
			}
		}
	}

	private boolean isNews(long nowNanos, int slot, long madeNanos) {
		return slot != MembershipTable.NO_SLOT && slot != MembershipTable.SELF && this.members.isIn(slot)
				&& (!this.table.isKnown(nowNanos, slot) || madeNanos - this.table.madeNanos(slot) > NEWER_NANOS);
	}

	private void take(int slot, int gauge, int code, long madeNanos) {
		// A gauge without readings gets no column. Otherwise, nodes would tell each other
		// of old gauges without end.
		int column = (code != GaugeScale.NONE) ? column(madeNanos, gauge) : GaugeColumns.NONE;
		if (column != GaugeColumns.NONE) {
			this.table.code(slot, column, code);
			this.columns.use(column, madeNanos);
		}
	}

	/** Returns the readings of a gauge that are younger than the maximum age. */
	public Readings readings(long nowNanos, int gauge, long maxAgeNanos) {
		List<Reading> readings = new ArrayList<>();
		int column = this.columns.find(gauge);
		if (column != GaugeColumns.NONE) {
			reading(nowNanos, MembershipTable.SELF, column, maxAgeNanos).ifPresent(readings::add);
			for (int slot = this.table.first(); slot != MembershipTable.SELF; slot = this.table.next(slot)) {
				reading(nowNanos, slot, column, maxAgeNanos).ifPresent(readings::add);
			}
		}
		return new Readings(readings, this.members.sizeIn());
	}

	private Optional<Reading> reading(long nowNanos, int slot, int column, long maxAgeNanos) {
		long ageNanos = this.table.isKnown(nowNanos, slot) ? nowNanos - this.table.madeNanos(slot) : Long.MAX_VALUE;
		int code = (ageNanos < maxAgeNanos) ? this.table.code(slot, column) : GaugeScale.NONE;
		return (code != GaugeScale.NONE)
				? Optional
					.of(new Reading(this.members.member(slot), GaugeScale.decode(code), Duration.ofNanos(ageNanos)))
				: Optional.empty();
	}

}
