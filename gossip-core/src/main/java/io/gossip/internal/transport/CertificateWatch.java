package io.gossip.internal.transport;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.gossip.internal.runtime.NodeLog;
import io.gossip.internal.security.CertificateSource;

/**
 * Checks the certificate of a running node regularly. If the application has renewed it,
 * the node uses the new one. If it expires soon, the node warns.
 */
final class CertificateWatch {

	/** The time before a certificate expires at which the warnings begin. */
	private static final Duration NOTICE = Duration.ofDays(14);

	private static final long PAUSE_NANOS = TimeUnit.HOURS.toNanos(1);

	private final CertificateSource certificate;

	private final Executor executor;

	private final Clock clock;

	private final NodeLog log;

	private boolean isChecked;

	private long checkedNanos;

	/**
	 * Creates the watch.
	 * @param certificate the source of this node's current certificate
	 * @param executor checks new certificates, which would block the event loop for too
	 * long
	 * @param clock returns the current time
	 * @param log logs new certificates and warnings
	 */
	CertificateWatch(CertificateSource certificate, Executor executor, Clock clock, NodeLog log) {
		this.certificate = certificate;
		this.executor = executor;
		this.clock = clock;
		this.log = log;
	}

	/**
	 * Checks whether the certificate was renewed or expires soon. A timer calls this
	 * method at short intervals.
	 */
	void onTimer(long nowNanos) {
		if (this.certificate.isReplaced()) {
			this.executor.execute(this::refresh);
			this.isChecked = false;
		}
		else if (!this.isChecked || nowNanos - this.checkedNanos >= PAUSE_NANOS) {
			this.isChecked = true;
			this.checkedNanos = nowNanos;
			Instant end = this.certificate.get().end();
			this.log.certificateEnds(end, this.clock.instant().plus(NOTICE).isAfter(end));
		}
	}

	private void refresh() {
		if (!this.certificate.isReplaced()) {
			return;
		}
		try {
			this.certificate.refresh();
			this.log.certificateReplaced(this.certificate.get().end());
		}
		catch (RuntimeException ex) {
			this.log.certificateRefused(ex);
		}
	}

}
