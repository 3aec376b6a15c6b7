package io.gossip.internal.transport;

import java.io.IOException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

import io.gossip.Address;
import io.gossip.internal.security.NodeCertificate;
import io.gossip.internal.security.PeerIdentity;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.support.FairExecutor;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Begins the connections of a node with a TLS handshake, in which both sides show their
 * certificates. Only this class uses the library netty-handler, so that nodes without
 * certificates do not need it.
 */
public final class TlsConnections {

	/** Beyond this many waiting handshake steps, those of the busiest host time out. */
	private static final int HANDSHAKES_MAX = 1024;

	private final Supplier<NodeCertificate> certificate;

	private final String cluster;

	private final FairExecutor<Address> executor;

	private final Supplier<Set<String>> revoked;

	/**
	 * The first expiry among the peers that have had access, even if they are not
	 * connected.
	 */
	private Instant firstEnd = Instant.MAX;

	/**
	 * Prepares the handshakes.
	 * @param certificate returns the current certificate of this node
	 * @param cluster the name of the cluster
	 * @param executor checks certificates and computes signatures, which takes
	 * milliseconds and would delay probes on the event loop
	 * @param revoked returns the names whose certificates are refused
	 */
	public TlsConnections(Supplier<NodeCertificate> certificate, String cluster, Executor executor,
			Supplier<Set<String>> revoked) {
		this.certificate = certificate;
		this.cluster = cluster;
		this.executor = new FairExecutor<>(executor, HANDSHAKES_MAX);
		this.revoked = revoked;
	}

	/** Begins the TLS handshake of a connection that was just connected. */
	void begin(Channel channel, TcpConnection connection) {
		NodeCertificate own = this.certificate.get();
		SslHandler tls = new SslHandler(own.engine(!connection.isInbound()), false,
				(step) -> this.executor.execute(connection.host(), () -> {
					if (channel.isOpen()) {
						step.run();
					}
				}));
		channel.pipeline().addFirst(tls, new Handshake(tls, connection, own));
	}

	/**
	 * Returns whether the certificate of a peer has expired since this method last
	 * returned true.
	 */
	boolean takeExpiry() {
		boolean hasExpired = Instant.now().isAfter(this.firstEnd);
		if (hasExpired) {
			this.firstEnd = Instant.MAX;
		}
		return hasExpired;
	}

	/**
	 * The other end of a connection, whose access may end while the connection is open.
	 */
	final class Peer {

		private final PeerIdentity identity;

		private final NodeCertificate own;

		private Peer(PeerIdentity identity, NodeCertificate own) {
			this.identity = identity;
			this.own = own;
		}

		PeerIdentity identity() {
			return this.identity;
		}

		/** Returns why the peer has no access, or null. */
		@Nullable String findProblem() {
			String problem = this.identity.findProblem(Instant.now(), TlsConnections.this.revoked.get());
			if (problem == null && this.identity.end().isBefore(TlsConnections.this.firstEnd)) {
				TlsConnections.this.firstEnd = this.identity.end();
			}
			return problem;
		}

		/**
		 * Returns whether the peer was checked with a bundle that has been replaced
		 * since.
		 */
		boolean isOutdated() {
			return !this.own.equals(TlsConnections.this.certificate.get());
		}

	}

	/** Tells a connection how its handshake has ended. */
	private final class Handshake extends ChannelInboundHandlerAdapter {

		private final SslHandler tls;

		private final TcpConnection connection;

		private final NodeCertificate own;

		Handshake(SslHandler tls, TcpConnection connection, NodeCertificate own) {
			this.own = own;
			this.tls = tls;
			this.connection = connection;
		}

		@Override
		public void userEventTriggered(ChannelHandlerContext context, Object event) throws SSLPeerUnverifiedException {
			if (event instanceof SslHandshakeCompletionEvent end && end.isSuccess()) {
				Certificate[] chain = this.tls.engine().getSession().getPeerCertificates();
				this.connection.identified(
						new Peer(PeerIdentity.of((X509Certificate) chain[0], TlsConnections.this.cluster), this.own));
			}
			else if (event instanceof SslHandshakeCompletionEvent end && isHangUp(end.cause())) {
				this.connection.hungUp();
			}
			else if (event instanceof SslHandshakeCompletionEvent end) {
				this.connection.refused(problem(end.cause()), end.cause());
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
				this.connection.refused(RejectedPeers.Problem.NOT_TRUSTED_THERE, refusal);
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
