package io.gossip.internal.transport;

import java.io.IOException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

import io.gossip.internal.security.NodeCertificate;
import io.gossip.internal.security.PeerIdentity;
import io.gossip.internal.security.RejectedPeers;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.ssl.SslHandshakeTimeoutException;

/**
 * Begins the streams of a node with a TLS handshake, in which both sides show their
 * certificates. Only this class uses the library netty-handler, so that nodes without
 * certificates do not need it.
 */
public final class TlsStreams {

	private final Supplier<NodeCertificate> certificate;

	private final String cluster;

	private final Executor executor;

	/**
	 * Prepares the handshakes.
	 * @param certificate returns the current certificate of this node
	 * @param cluster the name of the cluster
	 * @param executor checks certificates and computes signatures, which takes
	 * milliseconds and would delay probes on the event loop
	 */
	public TlsStreams(Supplier<NodeCertificate> certificate, String cluster, Executor executor) {
		this.certificate = certificate;
		this.cluster = cluster;
		this.executor = executor;
	}

	/** Begins the TLS handshake of a stream that was just connected. */
	void begin(Channel channel, StreamConnection connection) {
		SslHandler tls = new SslHandler(this.certificate.get().engine(!connection.isInbound()), false, this.executor);
		channel.pipeline().addFirst(tls, new Handshake(tls, connection));
	}

	/** Tells a stream how its handshake has ended. */
	private final class Handshake extends ChannelInboundHandlerAdapter {

		private final SslHandler tls;

		private final StreamConnection connection;

		Handshake(SslHandler tls, StreamConnection connection) {
			this.tls = tls;
			this.connection = connection;
		}

		@Override
		public void userEventTriggered(ChannelHandlerContext context, Object event) throws SSLPeerUnverifiedException {
			if (event instanceof SslHandshakeCompletionEvent end && end.isSuccess()) {
				Certificate[] chain = this.tls.engine().getSession().getPeerCertificates();
				this.connection.identified(PeerIdentity.of((X509Certificate) chain[0], TlsStreams.this.cluster));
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
		 * opened the stream learns of this only after its own handshake has succeeded.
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
