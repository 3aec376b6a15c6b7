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
		this.current = NodeCertificate.of(contexts.get(), node, clock.get());
	}

	@Override
	public NodeCertificate get() {
		return this.current;
	}

	/**
	 * Returns whether the application has another certificate than the one in use. That
	 * includes a refused one, which may only have been early.
	 */
	public boolean isReplaced() {
		try {
			return !this.current.context().equals(this.contexts.get())
					|| !this.current.cipherSuites().equals(this.node.cipherSuites());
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
		this.current = NodeCertificate.of(this.contexts.get(), this.node, this.clock.get());
	}

}
