package io.gossip.internal.transport;

import java.nio.ByteBuffer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;

/**
 * The one direct buffer into which the connections of an event loop read, so that a read
 * allocates nothing. The next read overwrites it, so it only suits a channel whose first
 * handler consumes all bytes at once.
 */
@SuppressWarnings("deprecation") // Netty's interface still returns a Handle
final class ReadBuffer implements RecvByteBufAllocator {

	/** Like the most that Netty reads by default. */
	private static final int BYTES = 64 * 1024;

	private static final int READS_PER_TURN = 16;

	private static final RecvByteBufAllocator READS = new FixedRecvByteBufAllocator(BYTES)
		.maxMessagesPerRead(READS_PER_TURN);

	/** The garbage collector frees it, when the event loop has ended. */
	private final ByteBuf buffer = Unpooled
		.unreleasableBuffer(Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(BYTES)));

	@Override
	public Handle newHandle() {
		return new DelegatingHandle(READS.newHandle()) {

			@Override
			public ByteBuf allocate(ByteBufAllocator unused) {
				return ReadBuffer.this.buffer.clear();
			}

		};
	}

}
