package io.gossip.internal.transport;

import java.io.IOException;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import io.gossip.Address;
import io.gossip.internal.runtime.RefusedCertificates;
import io.gossip.internal.security.NodeCertificate;
import io.gossip.internal.security.PeerIdentity;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.support.FairExecutor;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.channel.PreferHeapByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Begins the connections of a node with a TLS handshake, in which both sides show their
 * certificates. Only this class uses the library netty-handler, so that nodes without
 * certificates do not need it.
 */
final class TlsConnections {

	/** Beyond this many waiting handshake steps, those of the busiest host time out. */
	private static final int MAX_HANDSHAKES = 1024;

	/** The record of the fatal alert "unexpected_message" (RFC 8446, section 6). */
	private static final byte[] UNEXPECTED_MESSAGE = { 21, 3, 3, 0, 2, 2, 10 };

	private final Supplier<NodeCertificate> certificate;

	private final String cluster;

	private final FairExecutor<Address> executor;

	private final Supplier<RefusedCertificates> refused;

	private final RejectedPeers rejected;

	/**
	 * Prepares the handshakes.
	 * @param certificate returns the current certificate of this node
	 * @param cluster the name of the cluster
	 * @param executor checks certificates and computes signatures, which takes
	 * milliseconds and would delay probes on the event loop
	 * @param refused returns the certificates that give no access
	 * @param rejected reports the peers with which a handshake fails
	 */
	TlsConnections(Supplier<NodeCertificate> certificate, String cluster, Executor executor,
			Supplier<RefusedCertificates> refused, RejectedPeers rejected) {
		this.certificate = certificate;
		this.cluster = cluster;
		this.executor = new FairExecutor<>(executor, MAX_HANDSHAKES);
		this.refused = refused;
		this.rejected = rejected;
	}

	/**
	 * Begins the TLS handshake of a connection that was just connected.
	 * @return tells whether the bundle has been replaced since
	 */
	BooleanSupplier begin(Channel channel, TcpConnection connection) {
		NodeCertificate own = this.certificate.get();
		SSLEngine engine = own.engine(!connection.isInbound());
		SslHandler tls = new SslHandler(engine, false, (step) -> this.executor.execute(connection.host(), () -> {
			if (channel.isOpen()) {
				preventResumption(engine);
				step.run();
			}
		}));
		// The handler collects records in buffers that Netty may not pool, which is cheap
		// only on the heap. The JDK's ciphers work on arrays anyway.
		channel.config().setAllocator(new PreferHeapByteBufAllocator(channel.alloc()));
		channel.pipeline().addFirst(tls, new Handshake(tls, connection));
		return () -> !own.equals(this.certificate.get());
	}

	/**
	 * A resumed session would skip the check of the certificates. The JDK has no switch
	 * for a single engine, but issues no ticket for a session that is invalid by the last
	 * step of its handshake.
	 */
	private static void preventResumption(SSLEngine engine) {
		SSLSession session = engine.getHandshakeSession();
		if (session != null) {
			session.invalidate();
		}
	}

	/**
	 * The other end of a connection, whose access may end while the connection is open.
	 */
	final class Peer {

		private final PeerIdentity identity;

		private final SslHandler tls;

		private Peer(PeerIdentity identity, SslHandler tls) {
			this.tls = tls;
			this.identity = identity;
		}

		PeerIdentity identity() {
			return this.identity;
		}

		/** Returns why the peer has no access, or null. */
		@Nullable String findProblem() {
			RefusedCertificates current = TlsConnections.this.refused.get();
			return current.isAll() ? "cannot be checked until this node has read the revocation store"
					: this.identity.findProblem(Instant.now(), current.revoked());
		}

		/** Tells the peer that no further frames follow, which a crash cannot do. */
		void closeOutbound() {
			var _ = this.tls.closeOutbound();
		}

	}

	/** Tells a connection how its handshake has ended, and when the peer closes. */
	private final class Handshake extends ChannelInboundHandlerAdapter {

		private final SslHandler tls;

		private final TcpConnection connection;

		Handshake(SslHandler tls, TcpConnection connection) {
			this.tls = tls;
			this.connection = connection;
		}

		@Override
		public void userEventTriggered(ChannelHandlerContext context, Object event) throws SSLPeerUnverifiedException {
			if (event instanceof SslHandshakeCompletionEvent end && end.isSuccess()) {
				Certificate[] chain = this.tls.engine().getSession().getPeerCertificates();
				this.connection.identified(new Peer(PeerIdentity.of(chain, TlsConnections.this.cluster), this.tls));
			}
			else if (event instanceof SslHandshakeCompletionEvent end && isHangUp(end.cause())) {
				// That says nothing about a certificate or a crash: a proxy does the same
				// if nothing runs behind it.
				this.connection.end(CloseReason.SILENT);
			}
			else if (event instanceof SslHandshakeCompletionEvent end) {
				if (end.cause() instanceof NotSslRecordException && this.connection.isInbound()) {
					// Without an answer, the peer would think that nothing runs here.
					var _ = context.pipeline()
						.context(this.tls)
						.writeAndFlush(Unpooled.wrappedBuffer(UNEXPECTED_MESSAGE));
				}
				refuse(problem(end.cause()), end.cause());
			}
			else if (event instanceof SslCloseCompletionEvent closure && closure.isSuccess()) {
				this.connection.onPeerDrained();
			}
		}

		private void refuse(RejectedPeers.Problem problem, Throwable cause) {
			if (this.connection.state() != TcpConnection.State.CLOSED) {
				TlsConnections.this.rejected.notTrusted(this.connection.remote(), problem, cause,
						!this.connection.isInbound());
				this.connection.end(CloseReason.NOT_TRUSTED);
			}
		}

		/**
		 * Handles a peer that refuses the certificate of this node. The side that has
		 * opened the connection learns of this only after its own handshake has
		 * succeeded.
		 */
		@Override
		public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
			if (cause.getCause() instanceof SSLException refusal) {
				refuse(RejectedPeers.Problem.NOT_TRUSTED_THERE, refusal);
			}
			else {
				context.fireExceptionCaught(cause);
			}
		}

	}

	/** Netty wraps a write that fails on a reset connection in an SSLException. */
	private static boolean isHangUp(Throwable cause) {
		Throwable reason = (cause instanceof SSLException && cause.getCause() != null) ? cause.getCause() : cause;
		return cause instanceof SslHandshakeTimeoutException
				|| (reason instanceof IOException && !(reason instanceof SSLException));
	}

	private static RejectedPeers.Problem problem(Throwable cause) {
		if (cause instanceof NotSslRecordException) {
			return RejectedPeers.Problem.NO_CERTIFICATE;
		}
		boolean isTold = cause.getMessage() != null && cause.getMessage().contains("fatal alert");
		return isTold ? RejectedPeers.Problem.NOT_TRUSTED_THERE : RejectedPeers.Problem.NOT_TRUSTED_HERE;
	}

}
