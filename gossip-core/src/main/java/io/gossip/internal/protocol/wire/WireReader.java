package io.gossip.internal.protocol.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.gossip.internal.text.Names;

/**
 * Reads values from a buffer that belongs to the caller, and never reads beyond the given
 * range. If a value is missing or invalid, the reader returns zero and marks itself as
 * failed. The caller checks {@link #isFailed} once, after the last read.
 */
public final class WireReader {

	private static final byte[] NO_BYTES = new byte[0];

	private byte[] buffer = NO_BYTES;

	private int position;

	private int end;

	private boolean failed;

	/**
	 * Starts to read a range of bytes.
	 * @param source the buffer, which is not copied
	 * @param offset the position of the first byte
	 * @param length the number of bytes
	 * @return this reader
	 */
	@SuppressWarnings("ReferenceEquality")
	public WireReader wrap(byte[] source, int offset, int length) {
		if (this.buffer != source) {
			// With some garbage collectors, it is costly to store a reference. Most calls
			// pass the same buffer as the call before.
			this.buffer = source;
		}
		this.position = offset;
		this.end = offset + length;
		this.failed = offset < 0 || length < 0 || offset > source.length - length;
		return this;
	}

	/** Releases the buffer. */
	public void release() {
		wrap(NO_BYTES, 0, 0);
	}

	/** Returns whether any read has failed. */
	public boolean isFailed() {
		return this.failed;
	}

	/** Marks this reader as failed and skips the remaining bytes. */
	public void fail() {
		this.failed = true;
		this.position = this.end;
	}

	/** Returns the number of remaining bytes. */
	public int remaining() {
		return this.end - this.position;
	}

	/** Returns the position of the next read in the buffer. */
	public int position() {
		return this.position;
	}

	/** Returns the buffer. */
	public byte[] buffer() {
		return this.buffer;
	}

	/** Reads one byte, 0 to 255. */
	public int readByte() {
		return (int) read(Byte.BYTES);
	}

	/** Reads two bytes, 0 to 65535. */
	public int readShort() {
		return (int) read(Short.BYTES);
	}

	/** Reads four bytes. */
	public int readInt() {
		return (int) read(Integer.BYTES);
	}

	/** Reads eight bytes. */
	public long readLong() {
		return read(Long.BYTES);
	}

	private long read(int bytes) {
		if (!require(bytes)) {
			return 0;
		}
		this.position += bytes;
		return BigEndian.get(this.buffer, this.position - bytes, bytes);
	}

	/**
	 * Reads a number of one to five bytes. Each byte contains seven bits of the number,
	 * the lowest bits first.
	 * @param max the maximum value; the reader fails if the number is higher
	 */
	public int readVarint(int max) {
		int value = 0;
		for (int shift = 0; shift < 35; shift += 7) {
			int next = readByte();
			if (shift == 28 && next > 0x07) {
				break;
			}
			value |= (next & 0x7F) << shift;
			if (next < 0x80) {
				// Accept only the shortest form of a number, so that equal records have
				// equal bytes.
				if (value > max || (next == 0 && shift > 0)) {
					break;
				}
				return value;
			}
		}
		fail();
		return 0;
	}

	/**
	 * Skips bytes.
	 * @param count the number of bytes
	 */
	public void skip(int count) {
		if (require(count)) {
			this.position += count;
		}
	}

	/**
	 * Checks and skips a text: a length byte, followed by UTF-8.
	 * @param minBytes the minimum number of bytes
	 * @param maxBytes the maximum number of bytes
	 * @return the number of bytes without the length byte
	 */
	public int skipText(int minBytes, int maxBytes) {
		return skipText(readByte(), minBytes, maxBytes);
	}

	/**
	 * Checks and skips UTF-8 of a known length.
	 * @return the number of bytes
	 */
	public int skipText(int length, int minBytes, int maxBytes) {
		if (length < minBytes || length > maxBytes || !require(length) || !isUtf8(length)) {
			fail();
			return 0;
		}
		this.position += length;
		return length;
	}

	/**
	 * Checks and skips a text like {@link #skipText(int, int)}, which must also be a
	 * valid name.
	 */
	public void skipName(int minBytes, int maxBytes) {
		String name = readCheckedText(minBytes, maxBytes);
		if (!name.isEmpty() && !Names.isValid(name)) {
			fail();
		}
	}

	/**
	 * Checks a text like {@link #skipText(int, int)}, and returns it.
	 * @return an empty text if the check fails
	 */
	public String readCheckedText(int minBytes, int maxBytes) {
		int length = skipText(minBytes, maxBytes);
		return (length > 0) ? new String(this.buffer, this.position - length, length, StandardCharsets.UTF_8) : "";
	}

	private boolean isUtf8(int length) {
		// The JDK replaces malformed bytes when it decodes a text. Encoding the text
		// again then gives other bytes.
		byte[] bytes = new String(this.buffer, this.position, length, StandardCharsets.UTF_8)
			.getBytes(StandardCharsets.UTF_8);
		return Arrays.equals(bytes, 0, bytes.length, this.buffer, this.position, this.position + length);
	}

	/** Reads a text that has been validated: a length byte, followed by UTF-8. */
	public String readText() {
		return readText(readByte());
	}

	String readText(int length) {
		if (!require(length)) {
			return "";
		}
		String text = new String(this.buffer, this.position, length, StandardCharsets.UTF_8);
		this.position += length;
		return text;
	}

	/** Returns a copy of all remaining bytes. */
	public byte[] readRest() {
		byte[] rest = Arrays.copyOfRange(this.buffer, this.position, this.end);
		this.position = this.end;
		return rest;
	}

	private boolean require(int count) {
		if (this.failed || count < 0 || count > this.end - this.position) {
			fail();
			return false;
		}
		return true;
	}

}
