package io.gossip.internal.protocol.gauges;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

import io.gossip.Reading;
import io.gossip.Readings;
import io.gossip.ServiceMetadata;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.TokenBucket;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.ProbePiggyback;
import io.gossip.internal.protocol.wire.WireReader;
import io.gossip.internal.protocol.wire.WireWriter;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * The gauge readings that the members share, such as the lengths of their queues. This
 * node adds readings to its pings and acks: first its own, then the highest ones of each
 * gauge, and then those that it received last. In a small cluster, each node thus knows
 * all readings. In a large one, it knows the highest and a random sample of the rest.
 */
public final class SharedReadings implements ProbePiggyback {

	/**
	 * How long a node keeps a reading. A packet gives the age of a reading as
	 * milliseconds in two bytes, so this cannot exceed 65 seconds.
	 */
	public static final long RETENTION_NANOS = Duration.ofMinutes(1).toNanos();

	/** The maximum number of gauges that one member shares. */
	public static final int MAX_GAUGES = 32;

	/** Up to this size of the cluster, a node knows the readings of all members. */
	private static final int MAX_COMPLETE = 100;

	private static final long MILLI_NANOS = 1_000_000L;

	/**
	 * A reading replaces another one of the same member only if it was made this much
	 * later. Packets contain the age of a reading, but not the time that they travel, so
	 * the same reading seems to be a little newer after each hop.
	 */
	private static final long NEWER_NANOS = Duration.ofMillis(500).toNanos();

	private static final int BYTES_PER_SECOND = 2400;

	/** The maximum size of a message, even if the settings allow larger datagrams. */
	private static final int MAX_BYTES = 1200;

	/** The size of the code and the length of a message. */
	private static final int HEAD_BYTES = 3;

	/** The size of a row without its readings: the member and their age. */
	private static final int ROW_BYTES = 10;

	/** The size of a section without its gauges: their number and that of its rows. */
	private static final int SECTION_BYTES = 2;

	private final MembershipTable members;

	private final GaugeTable table;

	private final TokenBucket allowance = new TokenBucket(BYTES_PER_SECOND, BYTES_PER_SECOND);

	/** The rows of the message that is being written, grouped by their gauges. */
	private final List<List<GaugeTable.Row>> sections = new ArrayList<>();

	private int roomBytes;

	private int packets;

	private boolean isUsed;

	/** Creates an empty table of readings, and adds it to the pings and acks. */
	public SharedReadings(MembershipTable members, Outbox outbox) {
		this.members = members;
		this.table = new GaugeTable(members, RETENTION_NANOS);
		outbox.add(this);
	}

	/** Returns the number by which packets identify a gauge of a service. */
	public static int gauge(@Nullable String service, String name) {
		CRC32C crc = new CRC32C();
		crc.update((Objects.requireNonNullElse(Names.normalizeService(service), "") + "\0" + name)
			.getBytes(StandardCharsets.UTF_8));
		return (int) crc.getValue();
	}

	/**
	 * Replaces the readings of this node.
	 * @param gauges the numbers of the gauges, in the same order on all members
	 * @param values the readings, by the same index
	 */
	public void read(long nowNanos, int[] gauges, double[] values) {
		if (this.members.size() == 0) {
			return;
		}
		this.isUsed = true;
		GaugeTable.Row row = this.table.replace(MembershipTable.SELF, nowNanos, gauges, null);
		for (int i = 0; i < gauges.length; i++) {
			row.codes[i] = GaugeScale.encode(values[i]);
		}
	}

	@Override
	public int code() {
		return MessageType.READINGS;
	}

	@Override
	public void attach(long nowNanos, PacketEncoder packet) {
		if (!this.isUsed || this.allowance.waitNanos(nowNanos, 1) > 0) {
			return;
		}
		this.packets++;
		this.roomBytes = Math.min(packet.remaining(), MAX_BYTES) - HEAD_BYTES;
		GaugeTable.Row row = this.table.find(nowNanos, MembershipTable.SELF);
		if (row != null) {
			choose(row);
		}
		chooseHighest(nowNanos);
		do {
			row = this.table.next(nowNanos, (row != null && row.slot != MembershipTable.SELF) ? row : null);
		}
		while (row != null && choose(row));
		if (!this.sections.isEmpty()) {
			int startBytes = packet.length();
			WireWriter writer = packet.beginOther(MessageType.READINGS);
			this.sections.forEach((section) -> write(nowNanos, writer, section));
			packet.endOther();
			this.sections.clear();
			this.allowance.take(nowNanos, packet.length() - startBytes);
		}
	}

	/** Gives up to a third of a message to the highest readings of a large cluster. */
	private void chooseHighest(long nowNanos) {
		int reservedBytes = this.roomBytes * 2 / 3;
		for (int left = this.table.rankings(); left > 0 && this.roomBytes > reservedBytes; left--) {
			GaugeTable.Ranking ranking = this.table.nextRanking(nowNanos);
			if (ranking != null) {
				ranking.rows.forEach(this::choose);
			}
		}
	}

	/** Adds a row to the message, and returns false if there is no room for it. */
	private boolean choose(GaugeTable.Row row) {
		if (row.packet == this.packets) {
			return true;
		}
		List<GaugeTable.Row> section = null;
		for (List<GaugeTable.Row> each : this.sections) {
			section = Arrays.equals(each.getFirst().gauges, row.gauges) ? each : section;
		}
		int bytes = ROW_BYTES + Short.BYTES * row.gauges.length
				+ ((section != null) ? 0 : SECTION_BYTES + Integer.BYTES * row.gauges.length);
		if (bytes > this.roomBytes) {
			return false;
		}
		if (section == null) {
			section = new ArrayList<>();
			this.sections.add(section);
		}
		section.add(row);
		row.packet = this.packets;
		this.roomBytes -= bytes;
		return true;
	}

	private static void write(long nowNanos, WireWriter writer, List<GaugeTable.Row> section) {
		int[] gauges = section.getFirst().gauges;
		writer.writeByte(gauges.length).writeByte(section.size());
		for (int gauge : gauges) {
			writer.writeInt(gauge);
		}
		for (GaugeTable.Row row : section) {
			writer.writeLong(row.member).writeShort((int) ((nowNanos - row.madeNanos) / MILLI_NANOS));
			for (short code : row.codes) {
				writer.writeShort(code);
			}
		}
	}

	@Override
	public void check(WireReader body) {
		while (body.remaining() > 0 && !body.isFailed()) {
			int gauges = body.readByte();
			int rows = body.readByte();
			if (gauges > MAX_GAUGES) {
				body.fail();
			}
			body.skip(gauges * Integer.BYTES + rows * (ROW_BYTES + gauges * Short.BYTES));
		}
	}

	@Override
	public void take(long nowNanos, PacketHeader header, boolean isFrame, WireReader body) {
		this.isUsed = true;
		GaugeTable.Row last = null;
		while (body.remaining() > 0) {
			int[] gauges = new int[body.readByte()];
			int rows = body.readByte();
			GaugeTable.@Nullable Ranking[] rankings = new GaugeTable.Ranking[gauges.length];
			for (int i = 0; i < gauges.length; i++) {
				gauges[i] = body.readInt();
				rankings[i] = isSampled() ? this.table.ranking(gauges[i]) : null;
			}
			for (; rows > 0; rows--) {
				int slot = this.members.slotOf(body.readLong());
				long madeNanos = nowNanos - body.readShort() * MILLI_NANOS;
				if (isNews(nowNanos, slot, madeNanos)) {
					last = this.table.replace(slot, madeNanos, gauges, last);
					takeCodes(nowNanos, last, rankings, body);
				}
				else {
					body.skip(gauges.length * Short.BYTES);
				}
			}
		}
	}

	private static void takeCodes(long nowNanos, GaugeTable.Row row, GaugeTable.@Nullable Ranking[] rankings,
			WireReader body) {
		for (int i = 0; i < rankings.length; i++) {
			row.codes[i] = (short) body.readShort();
			GaugeTable.Ranking ranking = rankings[i];
			if (ranking != null) {
				ranking.offer(nowNanos, row, row.codes[i]);
			}
		}
	}

	private boolean isNews(long nowNanos, int slot, long madeNanos) {
		if (slot == MembershipTable.NO_SLOT || slot == MembershipTable.SELF || !this.members.isLive(slot)) {
			return false;
		}
		GaugeTable.Row known = this.table.find(nowNanos, slot);
		return known == null || madeNanos - known.madeNanos > NEWER_NANOS;
	}

	private boolean isSampled() {
		return this.members.liveCount() > MAX_COMPLETE;
	}

	/** Returns the readings of a service's gauge that are younger than a maximum age. */
	public Readings readings(long nowNanos, @Nullable String service, String name, long maxAgeNanos) {
		int gauge = gauge(service, name);
		List<Reading> readings = new ArrayList<>();
		int instances = 0;
		int unknown = 0;
		for (int slot = 0; slot < this.members.slots(); slot++) {
			if (this.members.isLive(slot) && Objects.equals(Names.normalizeService(service),
					Names.normalizeService(this.members.member(slot).metadata().get(ServiceMetadata.SERVICE)))) {
				instances++;
				GaugeTable.Row row = this.table.find(nowNanos, slot);
				if (row == null || nowNanos - row.madeNanos >= maxAgeNanos) {
					unknown++;
				}
				else if (row.code(gauge) != GaugeScale.NONE) {
					readings.add(new Reading(this.members.member(slot), GaugeScale.decode(row.code(gauge)),
							Duration.ofNanos(nowNanos - row.madeNanos)));
				}
			}
		}
		return new Readings(readings, instances, isSampled() ? unknown : 0);
	}

}
