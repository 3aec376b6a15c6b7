package io.gossip.internal.security;

import java.nio.ByteBuffer;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * A TLS handshake between two TLS engines of this process, without a network. A node
 * tests its own certificate with it.
 */
final class MemoryHandshake {

	/** The maximum number of steps of a handshake. A successful one needs about ten. */
	private static final int MAX_STEPS = 200;

	private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

	private final ByteBuffer read;

	private final ByteBuffer toOpener;

	private final ByteBuffer toAcceptor;

	private MemoryHandshake(SSLEngine engine) {
		int packetBytes = 4 * engine.getSession().getPacketBufferSize();
		this.read = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
		this.toOpener = ByteBuffer.allocate(packetBytes);
		this.toAcceptor = ByteBuffer.allocate(packetBytes);
	}

	/**
	 * Runs a handshake.
	 * @throws SSLException if one side refuses the certificate of the other
	 */
	static void run(SSLEngine opener, SSLEngine acceptor) throws SSLException {
		MemoryHandshake memory = new MemoryHandshake(opener);
		opener.beginHandshake();
		acceptor.beginHandshake();
		for (int i = 0; i < MAX_STEPS; i++) {
			memory.step(opener, memory.toOpener, memory.toAcceptor);
			memory.step(acceptor, memory.toAcceptor, memory.toOpener);
			if (isDone(opener) && isDone(acceptor)) {
				return;
			}
		}
		throw new SSLException("the handshake does not end");
	}

	private static boolean isDone(SSLEngine engine) {
		return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
	}

	private void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
		switch (engine.getHandshakeStatus()) {
			case NEED_TASK -> {
				for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
					task.run();
				}
			}
			case NEED_WRAP -> engine.wrap(NOTHING, out);
			default -> {
				in.flip();
				engine.unwrap(in, this.read);
				in.compact();
			}
		}
	}

}
