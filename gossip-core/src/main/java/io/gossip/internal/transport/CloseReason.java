package io.gossip.internal.transport;

import java.net.ConnectException;
import java.util.concurrent.TimeUnit;

import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.UnreachableReason;
import io.netty.channel.ChannelException;
import io.netty.channel.ConnectTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The reasons for which a connection ends, each with the drop that is counted and with
 * what the engine is told. Only {@link #HUNG_UP} and {@link #REFUSED} can be evidence of
 * a crash.
 */
enum CloseReason {

	/** The connection is idle or has been drained, or this node stops. */
	UNUSED(null, null),

	/** Another connection needs the place of one whose peer has not spoken yet. */
	DISPLACED(DropReason.CONNECTIONS_LIMIT, null),

	/** The other host has refused the connection. */
	REFUSED(null, UnreachableReason.REFUSED),

	/** The other host has not answered. */
	NOT_CONNECTED(null, UnreachableReason.TIMEOUT),

	/** This process could not create a socket. */
	NO_SOCKET(DropReason.NO_FILE_DESCRIPTOR, UnreachableReason.OVERLOAD),

	/** This process has no direct memory for the frames, whose senders repeat them. */
	NO_MEMORY(DropReason.SEND_QUEUE_FULL, UnreachableReason.OVERLOAD),

	/** The socket of the peer was closed or reset without notice. */
	HUNG_UP(null, UnreachableReason.CLOSED),

	/** The peer has stopped acknowledging frames, or has abandoned the TLS handshake. */
	SILENT(null, UnreachableReason.BROKEN),

	/** The peer has announced a frame that is too long. */
	OVERSIZE(DropReason.OVERSIZE, null),

	/** A frame was not encrypted with the agreed key. */
	FORGED(DropReason.FORGED, null),

	/** The peer has not begun with a hello. */
	NO_HELLO(DropReason.MALFORMED, UnreachableReason.TIMEOUT),

	/** The peer belongs to a cluster with another name. */
	OTHER_CLUSTER(DropReason.WRONG_CLUSTER, UnreachableReason.TIMEOUT),

	/** This node has a key, but the peer has none. */
	NOT_ENCRYPTED(DropReason.NOT_ENCRYPTED, UnreachableReason.TIMEOUT),

	/** The peer has a key that this node lacks. */
	UNKNOWN_KEY(DropReason.UNKNOWN_KEY, UnreachableReason.TIMEOUT),

	/** One side does not accept the certificate of the other, or no longer. */
	NOT_TRUSTED(DropReason.NOT_TRUSTED, UnreachableReason.TIMEOUT);

	/**
	 * The time within which a failed connection counts as refused by the other host. If
	 * connecting fails later, the kernel of this host gave up waiting for an answer.
	 */
	private static final long MAX_REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(10);

	final @Nullable DropReason drop;

	final @Nullable UnreachableReason reason;

	CloseReason(@Nullable DropReason drop, @Nullable UnreachableReason reason) {
		this.drop = drop;
		this.reason = reason;
	}

	/**
	 * Returns why connecting has failed. The kernel reports a refusal and its own timeout
	 * with the same type of exception, so the duration tells them apart.
	 */
	static CloseReason ofConnecting(@Nullable Throwable cause, long tookNanos) {
		if (cause instanceof ChannelException) {
			return NO_SOCKET;
		}
		boolean isRefused = cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException)
				&& tookNanos < MAX_REFUSAL_NANOS;
		return isRefused ? REFUSED : NOT_CONNECTED;
	}

}
