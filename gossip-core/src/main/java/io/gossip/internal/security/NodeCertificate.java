package io.gossip.internal.security;

import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.text.Names;

/**
 * The certificate with which a node opens and accepts connections.
 *
 * @param context creates the TLS engines
 * @param cipherSuites those to which the engines are limited, or none for the defaults
 * @param chain the certificate itself, followed by those of its issuers
 */
public record NodeCertificate(SSLContext context, List<String> cipherSuites, List<X509Certificate> chain) {

	private static final String SETTING = "security.ssl.bundle";

	private static final String[] PROTOCOLS = { "TLSv1.3" };

	private static final int MAX_CAUSE_CHARS = 300;

	/**
	 * Checks a certificate as the other members will do. For this, the node opens a
	 * connection to itself in memory. This may take a second if it is the first TLS
	 * connection of the process.
	 * @param context creates the TLS engines
	 * @param node the settings of the node, which contain its name
	 * @param now the current time
	 * @throws InvalidSettingException if other members would refuse the certificate
	 */
	public static NodeCertificate of(SSLContext context, GossipConfig node, Instant now) {
		List<String> cipherSuites = node.cipherSuites();
		List<X509Certificate> chain = ownChain(context, cipherSuites);
		try {
			chain.getFirst().checkValidity(Date.from(now));
		}
		catch (CertificateExpiredException | CertificateNotYetValidException ex) {
			throw notValidNow(ex);
		}
		PeerIdentity identity = PeerIdentity.of(chain.toArray(Certificate[]::new), node.get(Settings.CLUSTER));
		if (!identity.names().contains(node.find(Settings.NODE_NAME).orElse(null))) {
			throw new InvalidSettingException(SETTING,
					"a bundle with a certificate for "
							+ (identity.names().isEmpty() ? "no name" : String.join(", ", identity.names())),
					"must have one for gossip.node.name, which is '" + node.find(Settings.NODE_NAME).orElse(null)
							+ "': as a subject alternative name of type DNS or URI, without a wildcard");
		}
		return new NodeCertificate(context, cipherSuites, chain);
	}

	private static List<X509Certificate> ownChain(SSLContext context, List<String> cipherSuites) {
		SSLEngine opener = engine(context, cipherSuites, true);
		try {
			MemoryHandshake.run(opener, engine(context, cipherSuites, false));
			Certificate[] chain = opener.getSession().getLocalCertificates();
			if (chain != null && chain[0] instanceof X509Certificate) {
				return Stream.of(chain).map(X509Certificate.class::cast).toList();
			}
			throw new SSLException("there is no certificate for clients");
		}
		catch (SSLException ex) {
			for (Throwable cause = ex; cause != null; cause = cause.getCause()) {
				if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
					throw notValidNow(cause);
				}
			}
			throw new InvalidSettingException(SETTING,
					"a bundle that does not trust its own certificate (" + rootOf(ex) + ")",
					"must have a keystore with the certificate of this node and its private key, and a truststore"
							+ " with the authority that has issued the certificates of all members");
		}
	}

	private static InvalidSettingException notValidNow(Throwable reason) {
		return new InvalidSettingException(SETTING,
				((reason instanceof CertificateExpiredException) ? "a bundle with an expired certificate"
						: "a bundle with a certificate that is not valid yet") + " (" + reason.getMessage() + ")",
				"must have a certificate that is valid now: renew it, or correct the clock of this host");
	}

	/**
	 * Returns the message of the original exception, which is the last in the chain of
	 * causes, as one short line. It may quote the certificate of any stranger.
	 */
	static String rootOf(Throwable failure) {
		Throwable root = failure;
		while (root.getCause() != null) {
			root = root.getCause();
		}
		String text = Names.clean((root.getMessage() != null) ? root.getMessage() : root.toString());
		return (text.length() > MAX_CAUSE_CHARS) ? text.substring(0, MAX_CAUSE_CHARS) + "..." : text;
	}

	/**
	 * Creates the TLS engine of a new connection.
	 * @param isOpener whether this node opens the connection
	 */
	public SSLEngine engine(boolean isOpener) {
		return engine(this.context, this.cipherSuites, isOpener);
	}

	private static SSLEngine engine(SSLContext context, List<String> cipherSuites, boolean isOpener) {
		// An engine without the address of the peer never asks to resume a session.
		SSLEngine engine = context.createSSLEngine();
		engine.setUseClientMode(isOpener);
		engine.setNeedClientAuth(!isOpener);
		engine.setEnabledProtocols(PROTOCOLS);
		if (!cipherSuites.isEmpty()) {
			engine.setEnabledCipherSuites(cipherSuites.toArray(String[]::new));
		}
		return engine;
	}

	/** Returns when the certificate expires. */
	public Instant end() {
		return this.chain.getFirst().getNotAfter().toInstant();
	}

	/** Returns the first to expire of the certificates in the chain that do so soon. */
	public Optional<X509Certificate> findExpiring(Instant now) {
		return this.chain.stream()
			.filter((each) -> expiresSoon(each, now))
			.min(Comparator.comparing(X509Certificate::getNotAfter));
	}

	/**
	 * Returns whether less than a fifth of the lifetime is left, and less than 14 days.
	 */
	private static boolean expiresSoon(X509Certificate certificate, Instant now) {
		Instant end = certificate.getNotAfter().toInstant();
		Duration left = Duration.between(now, end);
		Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), end);
		return left.compareTo(lifetime.dividedBy(5)) < 0 && left.toDays() < 14;
	}

}
