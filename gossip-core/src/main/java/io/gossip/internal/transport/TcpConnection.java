package io.gossip.internal.transport;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.gossip.Address;
import io.gossip.internal.crypto.ConnectionCipher;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection between this node and a peer. Either side may have opened it. It
 * begins with an exchange of hellos or a TLS handshake, during which frames wait in the
 * order in which they were sent, and it ends in {@link TcpEndpoint#end}.
 *
 * <p>
 * A write succeeds even if a middlebox has forgotten the connection, so only received
 * bytes prove that it is alive. A side that has received frames and has nothing to send
 * therefore acknowledges them with an empty frame.
 */
final class TcpConnection extends ChannelInboundHandlerAdapter {

	private final TcpEndpoint endpoint;

	private final ConnectionSecurity security;

	private final Address remote;

	private final boolean isInbound;

	private final ConnectionHandshake handshake;

	private final FrameAssembler assembler;

	private final WriteQueue writes;

	private @Nullable Channel channel;

	private State state = State.HANDSHAKE;

	private LastFrame lastFrame = LastFrame.SENT;

	/** The peer, once it has shown a certificate. */
	private TlsConnections.@Nullable Peer peer;

	private BooleanSupplier isOutdated = () -> false;

	private int outdatedSweeps;

	private long lastUsedNanos = System.nanoTime();

	/** The number of sweeps since the first frame that nothing has followed, or -1. */
	private int unacknowledgedSweeps = -1;

	/** The states of a connection, in the order in which it passes through them. */
	enum State {

		/** The connection is being opened, or the peer has not proven itself yet. */
		HANDSHAKE,

		/** Frames pass in both directions. */
		OPEN,

		/** This side sends no further frames, but still reads those of the peer. */
		DRAINING,

		CLOSED

	}

	/** What became of the last frame, in either direction. */
	private enum LastFrame {

		SENT, RECEIVED, ACKNOWLEDGED

	}

	TcpConnection(TcpEndpoint endpoint, ConnectionSecurity security, Address remote, boolean isInbound,
			int maxFrameSize) {
		this.endpoint = endpoint;
		this.security = security;
		this.remote = remote;
		this.isInbound = isInbound;
		this.handshake = new ConnectionHandshake(security, remote, !isInbound, this::writeUnframed);
		this.assembler = new FrameAssembler(maxFrameSize);
		this.writes = new WriteQueue(this, endpoint, security.overheadBytes());
	}

	State state() {
		return this.state;
	}

	Address remote() {
		return this.remote;
	}

	/** Returns the address of the peer without its port. */
	Address host() {
		return new Address(this.remote.high(), this.remote.low(), 0);
	}

	/** Returns whether the peer has opened the connection. */
	boolean isInbound() {
		return this.isInbound;
	}

	int unsentBytes() {
		return this.writes.unsentBytes();
	}

	void markUsed() {
		this.lastUsedNanos = System.nanoTime();
	}

	long idleNanos(long nowNanos) {
		return nowNanos - this.lastUsedNanos;
	}

	/**
	 * Returns whether no frame waits or is partly sent or received, so that closing the
	 * connection loses nothing.
	 */
	boolean isQuiet() {
		return this.state == State.OPEN && this.writes.unsentBytes() == 0 && this.assembler.bytesHeld() == 0;
	}

	/**
	 * Returns whether the side that opened the connection received the last frame, which
	 * is probably the answer to its request.
	 */
	boolean isAnswered() {
		return this.isInbound == (this.lastFrame == LastFrame.SENT);
	}

	/** Returns whether neither side owes an acknowledgement. */
	boolean isSettled() {
		return this.state == State.OPEN && this.unacknowledgedSweeps < 0 && this.lastFrame != LastFrame.RECEIVED;
	}

	void attach(Channel newChannel) {
		this.channel = newChannel;
	}

	/** Begins the handshake, once the channel is connected. */
	void begin(Channel connected) {
		TlsConnections tls = this.security.tls();
		if (tls != null) {
			this.isOutdated = tls.begin(connected, this);
		}
		else {
			connected.config().setRecvByteBufAllocator(LoopLocal.current().readBuffer());
			this.handshake.begin();
		}
	}

	/** Ends the TLS handshake, in which the peer has shown a trusted certificate. */
	void identified(TlsConnections.Peer identified) {
		this.peer = identified;
		if (checkAccess()) {
			open();
		}
	}

	private void open() {
		this.state = State.OPEN;
		markUsed();
		flush();
	}

	/**
	 * Ends the connection if the certificate of the peer gives no access, or no longer.
	 * @return whether the connection goes on
	 */
	boolean checkAccess() {
		String problem = (this.peer != null && this.state != State.CLOSED) ? this.peer.findProblem() : null;
		if (problem != null) {
			this.security.rejected().notAdmitted(this.remote, problem);
			end(CloseReason.NOT_TRUSTED);
		}
		return this.state != State.CLOSED;
	}

	/**
	 * Returns the number of sweeps since the bundle of the handshake was replaced.
	 */
	int outdatedSweeps() {
		return this.outdatedSweeps;
	}

	/**
	 * Sends a frame, which begins with its length. The buffer is released when the frame
	 * is sent or lost.
	 */
	void send(ByteBuf bytes, @Nullable CompletableFuture<Void> result) {
		this.writes.add(bytes, result);
	}

	/**
	 * Encrypts a frame in place, just before its first byte is written.
	 * @return false if the frame must be dropped, because it is not meant for the peer
	 */
	boolean prepare(ByteBuf frame) {
		if (!isForPeer(frame)) {
			return false;
		}
		this.lastFrame = LastFrame.SENT;
		this.unacknowledgedSweeps = Math.max(this.unacknowledgedSweeps, 0);
		ConnectionCipher cipher = this.handshake.cipher();
		if (cipher != null) {
			encrypt(cipher, frame);
		}
		return true;
	}

	private boolean isForPeer(ByteBuf frame) {
		return this.peer == null
				|| this.peer.identity().isReceiver(frame.nioBuffer().position(FrameAssembler.LENGTH_BYTES).slice());
	}

	/** Replaces the content of a frame with its encrypted form. */
	private void encrypt(ConnectionCipher cipher, ByteBuf bytes) {
		int length = bytes.readableBytes() - FrameAssembler.LENGTH_BYTES;
		byte[] target = LoopLocal.current().encryptScratch(length + ConnectionCipher.OVERHEAD_BYTES);
		int encrypted = cipher.encrypt(bytes.array(),
				bytes.arrayOffset() + bytes.readerIndex() + FrameAssembler.LENGTH_BYTES, length, target);
		bytes.clear().writeInt(encrypted).writeBytes(target, 0, encrypted);
	}

	void flush() {
		if ((this.state == State.OPEN || this.state == State.DRAINING) && this.channel != null) {
			this.writes.writeTo(this.channel);
			this.channel.flush();
		}
	}

	/**
	 * Acknowledges what has arrived since the last sweep.
	 * @return for how many sweeps the peer has owed an acknowledgement. Unlike a
	 * duration, that does not grow while this process is paused.
	 */
	int sweep() {
		this.outdatedSweeps += this.isOutdated.getAsBoolean() ? 1 : 0;
		if (this.lastFrame == LastFrame.RECEIVED && this.state == State.OPEN) {
			this.lastFrame = LastFrame.ACKNOWLEDGED;
			writeUnframed(new byte[FrameAssembler.LENGTH_BYTES]);
		}
		return (this.unacknowledgedSweeps < 0) ? 0 : ++this.unacknowledgedSweeps;
	}

	/** Sends an empty frame, which keeps the connection from being idle. */
	void keepAlive() {
		markUsed();
		writeUnframed(new byte[FrameAssembler.LENGTH_BYTES]);
	}

	private void writeUnframed(byte[] bytes) {
		// Within a frame, the rest of that frame has to serve as the sign of life.
		if (this.channel != null && !this.writes.isWithinFrame()) {
			var _ = this.channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
		}
	}

	/** Ends this side of an open connection once all frames are written. */
	void drain() {
		this.state = State.DRAINING;
		afterWrites(() -> {
			if (this.peer != null) {
				this.peer.closeOutbound();
			}
			else if (this.channel instanceof DuplexChannel duplex) {
				var _ = duplex.shutdownOutput();
			}
		});
	}

	/** Handles a peer that has said over TLS that it sends no further frames. */
	void onPeerDrained() {
		this.endpoint.renew(this);
		afterWrites(() -> end(CloseReason.UNUSED));
	}

	private void afterWrites(Runnable action) {
		this.writes.afterWrites(action);
		if (this.channel != null) {
			if (this.state != State.HANDSHAKE) {
				this.writes.writeTo(this.channel);
			}
			this.channel.flush();
		}
	}

	void end(CloseReason closeReason) {
		this.endpoint.end(this, closeReason);
	}

	/**
	 * Releases the channel and the waiting frames. Only {@link TcpEndpoint#end} calls
	 * this method.
	 * @param isAbrupt whether to close the socket without the closure alert of TLS, as
	 * the kernel does for a process that has ended
	 */
	void close(boolean isAbrupt) {
		this.state = State.CLOSED;
		this.writes.close();
		if (this.channel != null) {
			ChannelHandlerContext first = this.channel.pipeline().firstContext();
			ClosedQuietly.close((isAbrupt && first != null) ? first : this.channel);
		}
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		ByteBuf bytes = (ByteBuf) message;
		this.unacknowledgedSweeps = -1;
		try {
			if (this.state == State.HANDSHAKE && this.security.tls() == null) {
				readHello(bytes);
			}
			if (this.state == State.OPEN || this.state == State.DRAINING) {
				readFrames(bytes);
			}
		}
		finally {
			bytes.release();
		}
	}

	private void readHello(ByteBuf bytes) {
		CloseReason failure = this.handshake.read(bytes);
		if (failure != null) {
			end(failure);
		}
		else if (this.handshake.isComplete()) {
			open();
		}
	}

	private void readFrames(ByteBuf bytes) {
		if (this.peer != null) {
			// Only TLS authenticates empty frames, which may therefore count as use.
			markUsed();
		}
		if (!this.assembler.feed(bytes, this.endpoint.receiveScratch(), this::onFrame)) {
			end(CloseReason.OVERSIZE);
		}
	}

	private boolean onFrame(byte[] buffer, int offset, int length) {
		ConnectionCipher cipher = this.handshake.cipher();
		if (cipher == null) {
			return onPacket(buffer, offset, length);
		}
		byte[] target = LoopLocal.current().decryptScratch(length);
		int decrypted = cipher.decrypt(buffer, offset, length, target);
		if (decrypted < 0) {
			this.security.rejected().forged(this.remote);
			end(CloseReason.FORGED);
			return false;
		}
		return onPacket(target, 0, decrypted);
	}

	private boolean onPacket(byte[] buffer, int offset, int length) {
		if (!checkAccess()) {
			return false;
		}
		if (this.peer != null && !this.peer.identity().isSender(buffer, offset, length)) {
			this.security.rejected().misnamed(this.remote, this.peer.identity());
			end(CloseReason.NOT_TRUSTED);
			return false;
		}
		this.lastFrame = LastFrame.RECEIVED;
		markUsed();
		this.endpoint.received(this, buffer, offset, length);
		return this.state != State.CLOSED;
	}

	/**
	 * An unfinished exchange of hellos makes no difference, because a paused process that
	 * is then killed leaves one behind.
	 */
	@Override
	public void channelInactive(ChannelHandlerContext context) {
		end((this.security.tls() != null && this.peer == null) ? CloseReason.SILENT : CloseReason.HUNG_UP);
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		channelInactive(context);
	}

}
