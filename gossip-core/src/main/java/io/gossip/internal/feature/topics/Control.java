package io.gossip.internal.feature.topics;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.support.DataStreams;
import org.jspecify.annotations.Nullable;

/** The messages with which the topics of two nodes acknowledge and repair. */
sealed interface Control {

	/** Returns the message as bytes, beginning with its code. */
	default byte[] encode() {
		return DataStreams.toBytes(this::write);
	}

	void write(DataOutput out) throws IOException;

	/** Returns null if the message is malformed, or of a later version. */
	static @Nullable Control decode(byte[] bytes) {
		DataInput in = DataStreams.reader(bytes);
		try {
			return switch (in.readByte()) {
				case 0 -> Summary.read(in);
				case 1 -> new Confirmation(in.readInt(), in.readLong());
				case 2 -> new Fetch(readTopic(in), in.readInt(), in.readLong(), in.readLong(), in.readLong());
				case 3 -> new Replay(readTopic(in), in.readInt(), in.readLong(), in.readLong(), in.readBoolean());
				case 4 -> new Receipt(in.readInt(), in.readLong(), in.readBoolean());
				case 5 -> new Rewind(readTopic(in), in.readInt(), in.readLong());
				case 6 -> new Skip(in.readInt(), in.readLong());
				case 7 -> new Positions(in.readInt(), readNumbers(in));
				default -> null;
			};
		}
		catch (IOException ex) {
			return null;
		}
	}

	private static String readTopic(DataInput in) throws IOException {
		return DataStreams.readText(in, "topic", MessageBody::isTopic);
	}

	private static void writeNumbers(DataOutput out, Map<String, Long> numbers) throws IOException {
		out.writeShort(numbers.size());
		for (Map.Entry<String, Long> entry : numbers.entrySet()) {
			out.writeUTF(entry.getKey());
			out.writeLong(entry.getValue());
		}
	}

	private static Map<String, Long> readNumbers(DataInput in) throws IOException {
		Map<String, Long> numbers = new TreeMap<>();
		for (int left = in.readUnsignedShort(); left > 0; left--) {
			numbers.put(readTopic(in), in.readLong());
		}
		return numbers;
	}

	/**
	 * Tells a member how far this node has published.
	 *
	 * @param startId the instance of the publisher
	 * @param version grows with each message that it publishes on any topic
	 * @param sentNanos when this was sent, by the publisher's clock
	 * @param isLast whether the publisher is about to leave
	 * @param nextNumbers the next number of each topic that the member has not confirmed
	 */
	record Summary(int startId, long version, long sentNanos, boolean isLast,
			Map<String, Long> nextNumbers) implements Control {

		@Override
		public void write(DataOutput out) throws IOException {
			out.writeByte(0);
			out.writeInt(this.startId);
			out.writeLong(this.version);
			out.writeLong(this.sentNanos);
			out.writeBoolean(this.isLast);
			writeNumbers(out, this.nextNumbers);
		}

		private static Summary read(DataInput in) throws IOException {
			return new Summary(in.readInt(), in.readLong(), in.readLong(), in.readBoolean(), readNumbers(in));
		}

	}

	/** Answers a {@link Summary} once none of its messages is missing. */
	record Confirmation(int startId, long version) implements Control {

		@Override
		public void write(DataOutput out) throws IOException {
			out.writeByte(1);
			out.writeInt(this.startId);
			out.writeLong(this.version);
		}

	}

	/**
	 * Answers a {@link Summary} that cannot be confirmed yet.
	 *
	 * @param startId the instance of the publisher
	 * @param taken for each of its topics, the number below which the sender has taken
	 * all messages
	 */
	record Positions(int startId, Map<String, Long> taken) implements Control {

		@Override
		public void write(DataOutput out) throws IOException {
			out.writeByte(7);
			out.writeInt(this.startId);
			writeNumbers(out, this.taken);
		}

	}

	/**
	 * Asks a publisher to repeat its messages.
	 *
	 * @param topic the topic
	 * @param startId the instance of the publisher
	 * @param from the lowest number that is wanted
	 * @param sinceNanos when the subscriber began to listen, by the publisher's clock
	 * @param known the number below which the subscriber believes that all were published
	 */
	record Fetch(String topic, int startId, long from, long sinceNanos, long known) implements Control {

		@Override
		public void write(DataOutput out) throws IOException {
			out.writeByte(2);
			out.writeUTF(this.topic);
			out.writeInt(this.startId);
			out.writeLong(this.from);
			out.writeLong(this.sinceNanos);
			out.writeLong(this.known);
		}

	}

	/**
	 * Answers a {@link Fetch}. The messages follow.
	 *
	 * @param topic the topic
	 * @param startId the instance of the publisher
	 * @param from the number of the first message
	 * @param to the number after the last one
	 * @param isLost whether wanted messages before the first are no longer available
	 */
	record Replay(String topic, int startId, long from, long to, boolean isLost) implements Control {

		@Override
		public void write(DataOutput out) throws IOException {
			out.writeByte(3);
			out.writeUTF(this.topic);
			out.writeInt(this.startId);
			out.writeLong(this.from);
			out.writeLong(this.to);
			out.writeBoolean(this.isLost);
		}

	}

	/** Tells the sender of a direct message whether it waits for the listeners now. */
	record Receipt(int startId, long number, boolean isAccepted) implements Control {

		@Override
		public void write(DataOutput out) throws IOException {
			out.writeByte(4);
			out.writeInt(this.startId);
			out.writeLong(this.number);
			out.writeBoolean(this.isAccepted);
		}

	}

	/**
	 * Answers a {@link Fetch} that counts on messages which were never published.
	 *
	 * @param topic the topic
	 * @param startId the instance of the publisher
	 * @param next the number of its next message
	 */
	record Rewind(String topic, int startId, long next) implements Control {

		@Override
		public void write(DataOutput out) throws IOException {
			out.writeByte(5);
			out.writeUTF(this.topic);
			out.writeInt(this.startId);
			out.writeLong(this.next);
		}

	}

	/**
	 * Tells the sender of a direct message that was ignored which number it must exceed.
	 */
	record Skip(int startId, long number) implements Control {

		@Override
		public void write(DataOutput out) throws IOException {
			out.writeByte(6);
			out.writeInt(this.startId);
			out.writeLong(this.number);
		}

	}

}
