package io.gossip.internal.security;

import java.time.Clock;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.gossip.GossipException;
import io.gossip.config.NodeSettings;

/**
 * The current certificate of a node. The application may replace it while the node runs.
 * A new certificate that other members would refuse is not used. Any thread may call the
 * methods.
 */
public final class CertificateSource implements Supplier<NodeCertificate> {

	private final Supplier<SSLContext> contexts;

	private final NodeSettings node;

	private final Clock clock;

	private volatile NodeCertificate current;

	/**
	 * The context that was checked last, even if its certificate was refused. So a
	 * refused certificate is checked only once.
	 */
	private volatile SSLContext checked;

	/**
	 * Reads the certificate. This may take a second.
	 * @param contexts returns the certificate with its key and the trusted authorities
	 * @param node the settings of the node, which contain its name
	 * @param clock returns the current time
	 * @throws GossipException.InvalidSetting if other members would refuse the
	 * certificate
	 */
	public CertificateSource(Supplier<SSLContext> contexts, NodeSettings node, Clock clock) {
		this.contexts = contexts;
		this.node = node;
		this.clock = clock;
		this.checked = contexts.get();
		this.current = NodeCertificate.of(this.checked, node, clock.instant());
	}

	@Override
	public NodeCertificate get() {
		return this.current;
	}

	/**
	 * Returns whether the application has replaced the certificate since the last check.
	 */
	public boolean isReplaced() {
		return !this.checked.equals(this.contexts.get());
	}

	/**
	 * Checks the new certificate, and uses it from now on.
	 * @throws GossipException.InvalidSetting if other members would refuse it. This node
	 * then keeps the old one.
	 */
	public void refresh() {
		this.checked = this.contexts.get();
		this.current = NodeCertificate.of(this.checked, this.node, this.clock.instant());
	}

}
