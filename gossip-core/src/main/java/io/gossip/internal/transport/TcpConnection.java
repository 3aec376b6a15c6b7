package io.gossip.internal.transport;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;

import io.gossip.Address;
import io.gossip.internal.crypto.ConnectionCipher;
import io.gossip.internal.runtime.SendErrors;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.security.RingExchange;
import io.gossip.internal.transport.ConnectionHandshake.Progress;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection between this node and a peer. Either side may have opened it. In a
 * cluster with a shared key, both sides first agree on a key (the handshake). Nodes with
 * certificates begin with a TLS handshake instead. Until the connection can be used,
 * frames wait in the order in which they were sent.
 *
 * <p>
 * A write succeeds even if a middlebox has forgotten the connection, so only received
 * bytes prove that it is alive. A side that has received frames and has nothing to send
 * therefore acknowledges them with an empty frame.
 */
final class TcpConnection extends ChannelInboundHandlerAdapter {

	private final TcpEndpoint endpoint;

	private final Address remote;

	private final ConnectionHandshake handshake;

	private final FrameAssembler assembler;

	private final ArrayDeque<Frame> waiting = new ArrayDeque<>();

	private @Nullable Channel channel;

	private boolean connected;

	private boolean closed;

	private int unsentBytes;

	private long lastUsedNanos;

	/** The number of sweeps since the first frame that nothing has followed, or -1. */
	private int unacknowledgedSweeps = -1;

	private boolean owesAcknowledgement;

	private boolean isRetired;

	private int retiredSweeps;

	/** Whether the peer opened the connection. */
	private final boolean isInbound;

	/**
	 * Whether the peer opened the connection and has not sent a whole frame yet. Anybody
	 * can open such connections, so their number is limited.
	 */
	private boolean isStranger;

	/** Whether this node, not the peer, sent the last frame. */
	private boolean isLastOutbound;

	/** The peer, or null if it has shown no certificate. */
	private TlsConnections.@Nullable Peer peer;

	/**
	 * A frame to send. If it carries a direct message, the result is completed when the
	 * frame is sent.
	 */
	private record Frame(ByteBuf bytes, @Nullable CompletableFuture<Void> result) {

		void lose() {
			this.bytes.release();
			loseResult();
		}

		void loseResult() {
			SendErrors.lose(this.result, "the receiver cannot be reached, or the connection to it broke");
		}

	}

	TcpConnection(TcpEndpoint endpoint, Address remote, boolean isInbound, ConnectionHandshake handshake,
			int maxFrameSize, long nowNanos) {
		this.endpoint = endpoint;
		this.isInbound = isInbound;
		this.isStranger = isInbound;
		this.handshake = handshake;
		this.isLastOutbound = !isInbound;
		this.remote = remote;
		this.assembler = new FrameAssembler(maxFrameSize);
		this.lastUsedNanos = nowNanos;
	}

	Address remote() {
		return this.remote;
	}

	/** Returns the address of the peer without its port. */
	Address host() {
		return new Address(this.remote.high(), this.remote.low(), 0);
	}

	int unsentBytes() {
		return this.unsentBytes;
	}

	long idleNanos(long nowNanos) {
		return nowNanos - this.lastUsedNanos;
	}

	/**
	 * Returns whether no frame waits or is partly sent or received, so that closing the
	 * connection loses nothing.
	 */
	boolean isQuiet() {
		return this.connected && this.unsentBytes == 0 && this.assembler.bytesHeld() == 0;
	}

	/**
	 * Returns whether the side that opened the connection received the last frame, which
	 * is probably the answer to its request.
	 */
	boolean isAnswered() {
		return this.isInbound == this.isLastOutbound;
	}

	/**
	 * Returns whether the peer opened the connection and has not sent a whole frame yet.
	 */
	boolean isStranger() {
		return this.isStranger;
	}

	boolean isInbound() {
		return this.isInbound;
	}

	/** Returns whether the handshake has ended, so that frames are sent at once. */
	boolean isEstablished() {
		return this.connected;
	}

	/**
	 * Acknowledges what has arrived since the last sweep.
	 * @return for how many sweeps the peer has owed an acknowledgement. Unlike a
	 * duration, that does not grow while this process is paused.
	 */
	int sweep() {
		if (this.owesAcknowledgement) {
			this.owesAcknowledgement = false;
			writeEmptyFrames(1);
		}
		return (this.unacknowledgedSweeps < 0) ? 0 : ++this.unacknowledgedSweeps;
	}

	/**
	 * Shows a peer whose handshake this node cannot read that there is a node here. A
	 * proxy with nothing behind it just hangs up. Two frames are sent, because a TLS
	 * client waits for five bytes.
	 */
	void decline() {
		writeEmptyFrames(2);
	}

	/** Ends this side of the connection once all frames are written. */
	void retire() {
		this.isRetired = true;
		if (this.channel instanceof DuplexChannel duplex) {
			duplex.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener((written) -> {
				ChannelFuture unused = duplex.shutdownOutput();
			});
		}
	}

	/** Counts a sweep since {@link #retire}, and returns how many there were. */
	int countRetiredSweep() {
		return ++this.retiredSweeps;
	}

	private void writeEmptyFrames(int count) {
		if (this.channel != null && !this.isRetired) {
			ChannelFuture unused = this.channel
				.writeAndFlush(Unpooled.wrappedBuffer(new byte[count * FrameAssembler.LENGTH_BYTES]));
		}
	}

	boolean isClosed() {
		return this.closed;
	}

	void attach(Channel newChannel) {
		this.channel = newChannel;
	}

	/**
	 * Sends a frame, which begins with its length. The buffer is released when the frame
	 * is sent or lost.
	 */
	void send(ByteBuf bytes, @Nullable CompletableFuture<Void> result) {
		Frame frame = new Frame(bytes, result);
		this.unsentBytes += bytes.readableBytes();
		if (this.connected) {
			write(frame);
		}
		else {
			this.waiting.add(frame);
		}
	}

	/** Begins the handshake after the peer has shown its certificate. */
	void identified(TlsConnections.Peer identified) {
		this.peer = identified;
		if (isAdmitted()) {
			greet();
		}
	}

	/**
	 * Ends the connection if the certificate of the peer gives no access, and returns
	 * whether it is open.
	 */
	boolean isAdmitted() {
		String problem = (this.peer != null && !this.closed) ? this.peer.findProblem() : null;
		if (problem != null) {
			this.endpoint.notAdmitted(this, problem);
		}
		return !this.closed;
	}

	/**
	 * Returns whether the peer must show its certificate again, because the bundle has
	 * been replaced.
	 */
	boolean isOutdated() {
		return this.peer != null && this.peer.isOutdated();
	}

	/** Ends the connection because its TLS handshake has failed. */
	void refused(RejectedPeers.Problem problem, Throwable cause) {
		if (!this.closed) {
			this.endpoint.refused(this, problem, cause);
		}
	}

	/**
	 * Ends the connection because the peer has abandoned the TLS handshake. That says
	 * nothing about its certificate: a proxy does the same if nothing runs behind it.
	 */
	void hungUp() {
		this.endpoint.ended(this, false);
	}

	/**
	 * Begins the handshake, in which both sides agree on a key. The side that opened the
	 * connection is the first to send its hello, which lists the ids of its keys. If this
	 * node sends no hello, the connection can be used at once.
	 */
	void greet() {
		if (this.handshake.own() == null) {
			greeted();
		}
		else if (!this.isInbound) {
			sayHello();
		}
	}

	private void sayHello() {
		byte[] hello = this.handshake.own();
		if (this.channel != null && hello != null) {
			ChannelFuture unused = this.channel.writeAndFlush(Unpooled.wrappedBuffer(hello));
		}
	}

	/** Moves the waiting frames to another connection, and closes this one. */
	void replaceBy(TcpConnection other) {
		other.waiting.addAll(this.waiting);
		other.unsentBytes += this.unsentBytes;
		this.waiting.clear();
		this.unsentBytes = 0;
		close();
	}

	/** Ends the handshake, and sends the frames that have waited for it. */
	private void greeted() {
		this.connected = true;
		this.lastUsedNanos = this.endpoint.nowNanos();
		while (!this.waiting.isEmpty()) {
			write(this.waiting.remove());
		}
		flush();
	}

	private void write(Frame frame) {
		Channel open = this.channel;
		if (open == null || this.closed) {
			frame.lose();
			return;
		}
		int bytes = frame.bytes.readableBytes();
		if (this.peer != null && !this.peer.identity()
			.isReceiver(frame.bytes.nioBuffer().position(FrameAssembler.LENGTH_BYTES).slice())) {
			this.unsentBytes -= bytes;
			this.endpoint.sent(bytes);
			frame.lose();
			return;
		}
		this.owesAcknowledgement = false;
		this.unacknowledgedSweeps = Math.max(this.unacknowledgedSweeps, 0);
		ConnectionCipher cipher = this.handshake.encrypt();
		if (cipher != null) {
			encrypt(cipher, frame.bytes);
		}
		open.write(frame.bytes).addListener((future) -> {
			if (!future.isSuccess()) {
				frame.loseResult();
			}
			else if (frame.result != null) {
				frame.result.complete(null);
			}
			if (future.isSuccess() && !this.closed) {
				this.unsentBytes -= bytes;
				this.isLastOutbound = true;
				this.lastUsedNanos = this.endpoint.nowNanos();
				this.endpoint.sent(bytes);
			}
		});
	}

	/** Replaces the content of a frame with its encrypted form. */
	private void encrypt(ConnectionCipher cipher, ByteBuf bytes) {
		int length = bytes.readableBytes() - FrameAssembler.LENGTH_BYTES;
		byte[] target = this.endpoint.encryptScratch(length + ConnectionCipher.OVERHEAD_BYTES);
		int encrypted = cipher.encrypt(bytes.array(),
				bytes.arrayOffset() + bytes.readerIndex() + FrameAssembler.LENGTH_BYTES, length, target);
		bytes.clear().writeInt(encrypted).writeBytes(target, 0, encrypted);
	}

	void flush() {
		if (this.connected && this.channel != null) {
			this.channel.flush();
		}
	}

	/**
	 * Closes the connection.
	 * @return how many bytes were not sent
	 */
	int close() {
		int lost = this.unsentBytes;
		this.closed = true;
		this.unsentBytes = 0;
		this.waiting.forEach(Frame::lose);
		this.waiting.clear();
		if (this.channel != null) {
			ClosedQuietly.close(this.channel);
		}
		return lost;
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		ByteBuf bytes = (ByteBuf) message;
		this.unacknowledgedSweeps = -1;
		try {
			if (!this.closed && (this.connected || isGreeted(bytes))
					&& !this.assembler.feed(bytes, this.endpoint.receiveScratch(), this::onFrame)) {
				this.endpoint.unintelligible(this);
			}
		}
		finally {
			bytes.release();
		}
	}

	/** Reads the hello of the peer. Returns whether the connection can now be used. */
	private boolean isGreeted(ByteBuf bytes) {
		Progress progress = this.handshake.read(bytes);
		// Answer even if the two sides have no common key. The peer then learns the key
		// ids of this node, and can log them.
		if (this.isInbound && (progress == Progress.AGREED || progress == Progress.UNKNOWN_KEY)) {
			sayHello();
		}
		switch (progress) {
			case AGREED, OPEN -> greeted();
			case NOT_ENCRYPTED, UNKNOWN_KEY -> this.endpoint.refused(this, this.handshake, progress);
			default -> {
				// The rest of the hello is still on its way.
			}
		}
		return this.connected && !this.closed;
	}

	private boolean onFrame(byte[] buffer, int offset, int length) {
		ConnectionCipher cipher = this.handshake.encrypt();
		if (cipher == null) {
			return onDecryptedFrame(buffer, offset, length);
		}
		byte[] target = this.endpoint.decryptScratch(length);
		int decrypted = cipher.decrypt(buffer, offset, length, target);
		if (decrypted < 0) {
			this.endpoint.forged(this);
			return false;
		}
		return onDecryptedFrame(target, 0, decrypted);
	}

	private boolean onDecryptedFrame(byte[] buffer, int offset, int length) {
		if (!isAdmitted()) {
			return true;
		}
		if (this.peer != null && !this.peer.identity().isSender(buffer, offset, length)) {
			this.endpoint.misnamed(this, this.peer.identity());
			return false;
		}
		if (isOutdated() && RingExchange.isAboutKeys(buffer, offset)) {
			return true;
		}
		if (this.isStranger) {
			this.isStranger = false;
			this.endpoint.introduced(this);
		}
		this.isLastOutbound = false;
		this.owesAcknowledgement = true;
		this.lastUsedNanos = this.endpoint.nowNanos();
		this.endpoint.received(this, buffer, offset, length);
		return !this.closed;
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		this.endpoint.ended(this, false);
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		this.endpoint.ended(this, true);
	}

}
