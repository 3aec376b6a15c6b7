package io.gossip.internal.protocol.wire;

import java.nio.charset.StandardCharsets;

/**
 * Writes the messages of a packet to a buffer. If a message exceeds the limit of the
 * packet, {@link #end} removes it again.
 */
public final class WireWriter {

	private final byte[] buffer;

	private int position;

	private int limit;

	/** The position of the message that is being written. */
	private int messageAt;

	/** Whether a value did not fit. */
	private boolean isFull;

	public WireWriter(byte[] buffer) {
		this.buffer = buffer;
	}

	/**
	 * Starts a new packet.
	 * @param limitBytes the maximum size of the packet
	 */
	public void start(int limitBytes) {
		if (limitBytes > this.buffer.length) {
			throw new IllegalArgumentException(
					"a packet of " + limitBytes + " bytes exceeds the buffer of " + this.buffer.length + " bytes");
		}
		this.position = 0;
		this.limit = limitBytes;
		this.isFull = false;
	}

	/** Begins a message. Its body follows. */
	WireWriter begin(int code) {
		this.messageAt = this.position;
		// The second byte is a place for the length of the body, see end().
		return writeByte(code).writeByte(0);
	}

	/**
	 * Ends a message: writes its length before its body.
	 * @return whether the message fits; if not, it is removed
	 */
	boolean end() {
		int bodyAt = this.messageAt + 2;
		int length = this.position - bodyAt;
		int moreLengthBytes = varintLength(length) - 1;
		skip(moreLengthBytes);
		boolean fits = !this.isFull;
		if (fits) {
			if (moreLengthBytes > 0) {
				System.arraycopy(this.buffer, bodyAt, this.buffer, bodyAt + moreLengthBytes, length);
			}
			this.position = this.messageAt + 1;
			writeVarint(length).skip(length);
		}
		else {
			this.position = this.messageAt;
			this.isFull = false;
		}
		return fits;
	}

	/** Returns the buffer. */
	public byte[] buffer() {
		return this.buffer;
	}

	/** Returns the number of bytes written so far. */
	public int length() {
		return this.position;
	}

	/** Returns the number of bytes that still fit. */
	public int remaining() {
		return this.limit - this.position;
	}

	/** Writes one byte. */
	public WireWriter writeByte(int value) {
		return write(value, Byte.BYTES);
	}

	/** Writes two bytes. */
	public WireWriter writeShort(int value) {
		return write(value, Short.BYTES);
	}

	/** Writes four bytes. */
	public WireWriter writeInt(int value) {
		return write(value, Integer.BYTES);
	}

	/** Writes eight bytes. */
	public WireWriter writeLong(long value) {
		return write(value, Long.BYTES);
	}

	private WireWriter write(long value, int bytes) {
		int at = this.position;
		if (skip(bytes)) {
			patch(at, value, bytes);
		}
		return this;
	}

	/**
	 * Writes bytes before the current position: into room that {@link #skip} has left, or
	 * over earlier bytes.
	 */
	void patch(int at, long value, int bytes) {
		BigEndian.put(this.buffer, at, value, bytes);
	}

	/** Writes bytes unchanged. */
	public WireWriter writeBytes(byte[] bytes) {
		if (skip(bytes.length)) {
			System.arraycopy(bytes, 0, this.buffer, this.position - bytes.length, bytes.length);
		}
		return this;
	}

	/** Writes a number of 0 or more as one to five bytes. */
	public WireWriter writeVarint(int value) {
		int rest = value;
		while (rest > 0x7F) {
			writeByte((rest & 0x7F) | 0x80);
			rest >>>= 7;
		}
		return writeByte(rest);
	}

	/** Returns the encoded size of a number of 0 or more, in bytes. */
	public static int varintLength(int value) {
		int bytes = 1;
		for (int rest = value >>> 7; rest != 0; rest >>>= 7) {
			bytes++;
		}
		return bytes;
	}

	/**
	 * Writes a text in UTF-8 after its length.
	 * @param lengthBytes the number of bytes for the length, 1 or 2
	 */
	WireWriter writeText(String text, int lengthBytes) {
		byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
		return write(bytes.length, lengthBytes).writeBytes(bytes);
	}

	/**
	 * Leaves room for bytes that {@link #patch} writes later.
	 * @return whether the bytes fit
	 */
	boolean skip(int bytes) {
		this.isFull |= bytes > remaining();
		this.position += this.isFull ? 0 : bytes;
		return !this.isFull;
	}

}
