package io.gossip.internal.transport;

import java.util.Arrays;

import io.netty.buffer.ByteBuf;

/**
 * Assembles the frames of one connection from the pieces in which they arrive. Each frame
 * begins with its length, a big-endian number of four bytes. A length over the limit is
 * rejected, and an empty frame, which is an acknowledgement, is skipped. Memory is
 * reserved only for bytes that have arrived, so a peer cannot exhaust it by announcing
 * long frames.
 */
final class FrameAssembler {

	static final int LENGTH_BYTES = 4;

	private static final byte[] EMPTY = {};

	private static final int MIN_GROWTH = 512;

	private final int maxFrameSize;

	private byte[] partial = EMPTY;

	private int filled;

	private int header;

	private int headerBytes;

	FrameAssembler(int maxFrameSize) {
		this.maxFrameSize = maxFrameSize;
	}

	/** Receives complete frames. The buffer is valid only during the call. */
	interface FrameSink {

		/**
		 * Handles a frame.
		 * @return whether to continue with the next frame
		 */
		boolean onFrame(byte[] buffer, int offset, int length);

	}

	/**
	 * Reads bytes that have arrived, and passes on each frame that is now complete.
	 * @param in the bytes, which are consumed
	 * @param whole a buffer for complete frames, at least as long as the longest frame
	 * @param sink receives each complete frame
	 * @return false if a frame has an invalid length, so that the rest of the connection
	 * cannot be read
	 */
	boolean feed(ByteBuf in, byte[] whole, FrameSink sink) {
		while (in.isReadable()) {
			if (this.headerBytes < LENGTH_BYTES) {
				this.header = (this.header << 8) | in.readUnsignedByte();
				this.headerBytes++;
				if (this.headerBytes == LENGTH_BYTES && (this.header < 0 || this.header > this.maxFrameSize)) {
					return false;
				}
				if (this.headerBytes == LENGTH_BYTES && this.header == 0) {
					next();
				}
			}
			else if (!payload(in, whole, sink)) {
				return true;
			}
		}
		return true;
	}

	private boolean payload(ByteBuf in, byte[] whole, FrameSink sink) {
		int length = this.header;
		if (in.readableBytes() >= length - this.filled) {
			System.arraycopy(this.partial, 0, whole, 0, this.filled);
			in.readBytes(whole, this.filled, length - this.filled);
			next();
			return sink.onFrame(whole, 0, length);
		}
		int chunk = in.readableBytes();
		reserve(this.filled + chunk);
		in.readBytes(this.partial, this.filled, chunk);
		this.filled += chunk;
		return true;
	}

	private void reserve(int bytes) {
		if (this.partial.length < bytes) {
			int doubled = Math.max(MIN_GROWTH, this.partial.length * 2);
			this.partial = Arrays.copyOf(this.partial, Math.min(this.maxFrameSize, Math.max(bytes, doubled)));
		}
	}

	private void next() {
		this.partial = EMPTY;
		this.filled = 0;
		this.header = 0;
		this.headerBytes = 0;
	}

	/** Returns the size of the memory that an incomplete frame uses, in bytes. */
	int bytesHeld() {
		return this.partial.length;
	}

}
