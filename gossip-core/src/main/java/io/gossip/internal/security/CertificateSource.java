package io.gossip.internal.security;

import java.time.Instant;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;

/**
 * The current certificate of a node. The application may replace it while the node runs.
 * A new certificate that other members would refuse is not used. Any thread may call the
 * methods.
 */
public final class CertificateSource implements Supplier<NodeCertificate> {

	private final Supplier<SSLContext> contexts;

	private final GossipConfig node;

	private final Supplier<Instant> clock;

	private volatile NodeCertificate current;

	/**
	 * The context that was checked last, even if its certificate was refused, so that a
	 * refused certificate is checked only once.
	 */
	private volatile SSLContext checked;

	/**
	 * Reads the certificate. This may take a second.
	 * @param contexts returns the certificate with its key and the trusted authorities
	 * @param node the settings of the node, which contain its name
	 * @param clock returns the current time
	 * @throws InvalidSettingException if other members would refuse the certificate
	 */
	public CertificateSource(Supplier<SSLContext> contexts, GossipConfig node, Supplier<Instant> clock) {
		this.contexts = contexts;
		this.node = node;
		this.clock = clock;
		this.checked = contexts.get();
		this.current = NodeCertificate.of(this.checked, node, clock.get());
	}

	@Override
	public NodeCertificate get() {
		return this.current;
	}

	/**
	 * Returns whether the application has replaced the certificate since the last check.
	 */
	public boolean isReplaced() {
		try {
			return !this.checked.equals(this.contexts.get());
		}
		catch (RuntimeException ex) {
			// The refresh meets the same exception, and reports it.
			return true;
		}
	}

	/**
	 * Checks the new certificate, and uses it from now on.
	 * @throws InvalidSettingException if other members would refuse it. This node then
	 * keeps the old one.
	 */
	public void refresh() {
		this.checked = this.contexts.get();
		this.current = NodeCertificate.of(this.checked, this.node, this.clock.get());
	}

}
