package io.gossip.internal.transport;

import java.time.Clock;
import java.util.concurrent.Executor;

import io.gossip.internal.monitor.NodeLog;
import io.gossip.internal.security.CertificateSource;
import io.gossip.internal.security.NodeCertificate;

/**
 * Checks the certificate of a running node regularly. If the application has renewed it,
 * the node uses the new one. If it expires soon, the node warns.
 */
final class CertificateWatch {

	private final CertificateSource certificate;

	private final Executor executor;

	private final Clock clock;

	private final NodeLog log;

	private NodeCertificate current;

	/**
	 * @param executor checks new certificates, which would block the event loop for too
	 * long
	 */
	CertificateWatch(CertificateSource certificate, Executor executor, Clock clock, NodeLog log) {
		this.certificate = certificate;
		this.executor = executor;
		this.clock = clock;
		this.log = log;
		this.current = certificate.get();
	}

	/**
	 * Checks whether the certificate was renewed or expires soon. A timer calls this
	 * method at short intervals.
	 */
	void onTimer() {
		if (this.certificate.isReplaced()) {
			this.executor.execute(this::refresh);
		}
		NodeCertificate previous = this.current;
		this.current = this.certificate.get();
		if (!this.current.equals(previous)) {
			this.log.certificateReplaced(this.current.end());
		}
		this.current.findExpiring(this.clock.instant())
			.ifPresent((expiring) -> this.log.certificateExpiring(expiring,
					!expiring.equals(this.current.chain().getFirst())));
	}

	private void refresh() {
		try {
			if (this.certificate.isReplaced()) {
				this.certificate.refresh();
			}
		}
		catch (RuntimeException ex) {
			this.log.certificateRefused(ex);
		}
	}

}
