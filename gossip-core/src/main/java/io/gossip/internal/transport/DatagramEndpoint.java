package io.gossip.internal.transport;

import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;

import io.gossip.Address;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.runtime.Inbound;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;

/**
 * The UDP socket of a node, with a queue for datagrams that the socket cannot send yet.
 * The queue has three limits. Beyond the first, the engine is told to slow down, and
 * packets for joins and anti-entropy are dropped. Beyond the second, packets with
 * membership updates or broadcasts are dropped as well. Beyond the third, probes are
 * dropped, too.
 */
public final class DatagramEndpoint extends ChannelInboundHandlerAdapter {

	/**
	 * The maximum size of a received datagram in bytes. Larger ones are dropped. The
	 * settings allow no peer to send them.
	 */
	static final int MAX_DATAGRAM_BYTES = 8192;

	private static final int RECEIVE_BUFFER_BYTES = 10_240;

	/**
	 * Netty would read only one per turn of the event loop. A busy node would then answer
	 * over TCP long before it answers by UDP, which looks like a firewall.
	 */
	private static final int DATAGRAMS_PER_READ = 256;

	private static final int SOCKET_BUFFER_BYTES = 1 << 20;

	private static final int QUEUE_BYTES_LOW = 1 << 16;

	private static final int QUEUE_BYTES_HIGH = 1 << 18;

	private static final int MAX_NEWS_QUEUE_BYTES = 1 << 19;

	private static final int MAX_QUEUE_BYTES = 1 << 20;

	private final NioDatagramChannel channel;

	private final LoopLocal local;

	private final Inbound inbound;

	private boolean unflushed;

	private DatagramEndpoint(NioDatagramChannel channel, LoopLocal local, Inbound inbound) {
		this.channel = channel;
		this.local = local;
		this.inbound = inbound;
	}

	/**
	 * Creates an endpoint for a bound socket. Closing the endpoint closes the socket as
	 * well.
	 */
	public static DatagramEndpoint open(DatagramChannel socket, EventLoop loop, LoopLocal local, Inbound inbound) {
		NioDatagramChannel channel = new NioDatagramChannel(socket);
		channel.config()
			.setRecvByteBufAllocator(
					new FixedRecvByteBufAllocator(RECEIVE_BUFFER_BYTES).maxMessagesPerRead(DATAGRAMS_PER_READ));
		channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(QUEUE_BYTES_LOW, QUEUE_BYTES_HIGH));
		channel.config().setOption(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES);
		channel.config().setOption(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES);
		DatagramEndpoint endpoint = new DatagramEndpoint(channel, local, inbound);
		channel.pipeline().addLast(endpoint);
		loop.register(channel).syncUninterruptibly();
		return endpoint;
	}

	public void send(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		if (!hasRoom(trafficClass)) {
			this.inbound.onDropped(DropReason.SEND_QUEUE_FULL);
			return;
		}
		ByteBuf payload;
		try {
			payload = this.channel.alloc().directBuffer(length);
		}
		catch (OutOfMemoryError ex) {
			this.inbound.onDropped(DropReason.SEND_QUEUE_FULL);
			return;
		}
		payload.writeBytes(buffer, offset, length);
		InetSocketAddress recipient = this.local.addresses().toSocketAddress(to);
		// With a void promise, Netty reports a failure to exceptionCaught().
		var _ = this.channel.write(new DatagramPacket(payload, recipient), this.channel.voidPromise());
		this.unflushed = true;
	}

	private boolean hasRoom(TrafficClass trafficClass) {
		if (this.channel.isWritable()) {
			return true;
		}
		long excessBytes = this.channel.bytesBeforeWritable();
		return switch (trafficClass) {
			case PROBE -> excessBytes < MAX_QUEUE_BYTES;
			case RUMOR -> excessBytes < MAX_NEWS_QUEUE_BYTES;
			case BULK -> false;
		};
	}

	public void flush() {
		if (this.unflushed) {
			this.unflushed = false;
			this.channel.flush();
		}
	}

	public void close() {
		ClosedQuietly.close(this.channel);
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		DatagramPacket packet = (DatagramPacket) message;
		try {
			ByteBuf content = packet.content();
			int length = content.readableBytes();
			if (length > MAX_DATAGRAM_BYTES) {
				this.inbound.onDropped(DropReason.OVERSIZE);
				return;
			}
			byte[] bytes = this.local.receiveScratch(RECEIVE_BUFFER_BYTES);
			content.readBytes(bytes, 0, length);
			Address from = this.local.addresses().toAddress(packet.sender());
			this.inbound.onDatagram(from, bytes, 0, length);
		}
		finally {
			packet.release();
		}
	}

	@Override
	public void channelWritabilityChanged(ChannelHandlerContext context) {
		this.inbound.onWritable(this.channel.isWritable());
	}

	/**
	 * Counts a datagram that could not be sent, for example because there is no route to
	 * its receiver.
	 */
	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		this.inbound.onDropped(DropReason.SEND_FAILED);
	}

}
