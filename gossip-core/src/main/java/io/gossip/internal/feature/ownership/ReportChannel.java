package io.gossip.internal.feature.ownership;

import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.internal.support.DataStreams;
import org.jspecify.annotations.Nullable;

/**
 * Carries {@linkplain OwnershipReport reports} between two members, in parts that fit
 * into any frame. A report can also travel through a third member, because two members
 * that cannot reach each other both stay alive, and must still be able to hand keys over.
 */
final class ReportChannel {

	private static final int PART_BYTES = 16 * 1024;

	private static final int MAX_PARTS = 255;

	/** Limits the memory that reports take whose last parts never arrive. */
	private static final int MAX_UNFINISHED = 16;

	private final OwnershipNode node;

	/** The first parts of reports, by the member from which they arrive. */
	private final Map<NodeId, Parts> unfinished = new TreeMap<>();

	private int serial;

	ReportChannel(OwnershipNode node) {
		this.node = node;
	}

	/** Sends a report directly and, if a relay is given, through that as well. */
	void send(Member receiver, @Nullable Member relay, OwnershipReport report) {
		byte[] bytes = report.encode();
		int count = (bytes.length + PART_BYTES - 1) / PART_BYTES;
		Member self = this.node.self();
		this.serial++;
		for (int i = 0; i < count; i++) {
			Header header = new Header(self.id(), self.startId(), receiver.id(), receiver.startId(), this.serial, i,
					count);
			int offset = i * PART_BYTES;
			byte[] part = DataStreams.toBytes((out) -> {
				header.write(out);
				out.write(bytes, offset, Math.min(PART_BYTES, bytes.length - offset));
			});
			this.node.send(receiver, part);
			if (relay != null) {
				this.node.send(relay, part);
			}
		}
	}

	/**
	 * Handles a part, and passes it on if it is meant for another member.
	 * @return the report that the part completes, or null
	 */
	@Nullable Delivery receive(Member origin, byte[] part) throws IOException {
		DataInputStream in = DataStreams.reader(part);
		Header header = Header.read(in);
		Member sender = find(header.sender, header.senderStart);
		Member receiver = find(header.receiver, header.receiverStart);
		if (sender == null || receiver == null || sender.equals(this.node.self())) {
			return null;
		}
		if (!receiver.equals(this.node.self())) {
			if (sender.equals(origin)) {
				this.node.send(receiver, part);
			}
			return null;
		}
		byte[] bytes = assemble(origin, header, in.readAllBytes());
		return (bytes != null)
				? new Delivery(sender, sender.equals(origin) ? null : origin, OwnershipReport.decode(bytes)) : null;
	}

	private @Nullable Member find(NodeId id, int startId) {
		return this.node.view()
			.find(id)
			.filter((status) -> status.state().isLive() && status.member().startId() == startId)
			.map(MemberStatus::member)
			.orElse(null);
	}

	private byte @Nullable [] assemble(Member origin, Header header, byte[] content) {
		Parts parts = this.unfinished.remove(origin.id());
		if (header.index == 0) {
			parts = new Parts(header, new ByteArrayOutputStream());
		}
		if (parts == null || !header.equals(parts.expected) || content.length > PART_BYTES) {
			return null;
		}
		parts.bytes.writeBytes(content);
		if (header.index + 1 >= header.count) {
			return parts.bytes.toByteArray();
		}
		if (this.unfinished.size() >= MAX_UNFINISHED) {
			this.unfinished.clear();
		}
		this.unfinished.put(origin.id(), new Parts(header.next(), parts.bytes));
		return null;
	}

	/**
	 * A report that has arrived.
	 *
	 * @param sender its author
	 * @param relay the member that has passed it on, or null
	 * @param report the report
	 */
	record Delivery(Member sender, @Nullable Member relay, OwnershipReport report) {

	}

	private record Parts(Header expected, ByteArrayOutputStream bytes) {

	}

	private record Header(NodeId sender, int senderStart, NodeId receiver, int receiverStart, int serial, int index,
			int count) {

		Header next() {
			return new Header(this.sender, this.senderStart, this.receiver, this.receiverStart, this.serial,
					this.index + 1, this.count);
		}

		void write(DataOutput out) throws IOException {
			out.writeLong(this.sender.value());
			out.writeInt(this.senderStart);
			out.writeLong(this.receiver.value());
			out.writeInt(this.receiverStart);
			out.writeInt(this.serial);
			out.writeByte(this.index);
			out.writeByte(Math.min(this.count, MAX_PARTS));
		}

		static Header read(DataInput in) throws IOException {
			return new Header(DataStreams.readId(in), in.readInt(), DataStreams.readId(in), in.readInt(), in.readInt(),
					in.readUnsignedByte(), in.readUnsignedByte());
		}

	}

}
