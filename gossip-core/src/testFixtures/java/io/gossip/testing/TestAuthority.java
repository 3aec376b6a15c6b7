package io.gossip.testing;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;

/** An authority that issues certificates for tests. */
public final class TestAuthority {

	private static final char[] PASSWORD = "password".toCharArray();

	/** The age of a new certificate, which allows for a clock that steps back. */
	private static final Duration FRESH = Duration.ofMinutes(1);

	private final X509Bundle own;

	public TestAuthority(String name) {
		this.own = build(authority(name, FRESH, Duration.ofDays(30))::buildSelfSigned);
	}

	/** Creates an intermediate authority that has been valid for a year. */
	public TestAuthority(String name, TestAuthority issuer, Duration validity) {
		this.own = issuer.sign(authority(name, Duration.ofDays(365), validity));
	}

	/** Issues a certificate that becomes valid after a delay. */
	public SSLContext issueEarly(String dnsName, Duration delay) throws GeneralSecurityException, IOException {
		return issue(node(dnsName, delay.negated(), Duration.ofDays(30)));
	}

	/** Issues a certificate that is valid for 30 days. */
	public SSLContext issue(String dnsName) throws GeneralSecurityException, IOException {
		return issue(dnsName, Duration.ofDays(30));
	}

	/** Issues a certificate, and returns a context with it that trusts this authority. */
	public SSLContext issue(String dnsName, Duration validity) throws GeneralSecurityException, IOException {
		return issue(node(dnsName, FRESH, validity));
	}

	/** Issues a certificate that has been valid for a day, and expires in an hour. */
	public SSLContext issueNearlyExpired(String dnsName) throws GeneralSecurityException, IOException {
		return issue(node(dnsName, Duration.ofDays(1), Duration.ofHours(1)));
	}

	/** Issues a certificate that a web server could have. */
	public SSLContext issueForServer(String dnsName) throws GeneralSecurityException, IOException {
		return issue(node(dnsName, FRESH, Duration.ofDays(30)).addExtendedKeyUsageServerAuth());
	}

	private SSLContext issue(CertificateBuilder certificate) throws GeneralSecurityException, IOException {
		X509Bundle issued = sign(certificate);
		KeyStore store = KeyStore.getInstance("JKS");
		store.load(null, null);
		store.setKeyEntry("node", issued.getKeyPair().getPrivate(), PASSWORD, issued.getCertificatePathWithRoot());
		KeyManagerFactory key = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		key.init(store, PASSWORD);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(key.getKeyManagers(), issued.toTrustManagerFactory().getTrustManagers(), null);
		return context;
	}

	/**
	 * Issues a certificate as the texts of PEM files.
	 * @param age how long ago the certificate became valid
	 * @param validity how long it remains valid, negative if it has expired
	 */
	public Pem issuePem(String dnsName, Duration age, Duration validity) {
		X509Bundle issued = sign(node(dnsName, age, validity));
		return new Pem(issued.getCertificatePEM(), issued.getPrivateKeyPEM(), issued.getRootCertificatePEM());
	}

	private static CertificateBuilder authority(String name, Duration age, Duration validity) {
		return certificate(name + "-authority", age, validity).setIsCertificateAuthority(true);
	}

	private static CertificateBuilder node(String dnsName, Duration age, Duration validity) {
		// The builder's own method for DNS names refuses wildcards.
		GeneralNames names = new GeneralNames(new GeneralName(GeneralName.dNSName, dnsName));
		return certificate("node", age, validity).addExtensionOctetString(Extension.subjectAlternativeName.getId(),
				false, build(names::getEncoded));
	}

	private static CertificateBuilder certificate(String commonName, Duration age, Duration validity) {
		Instant now = Instant.now();
		return new CertificateBuilder().ecp256()
			.subject("CN=" + commonName)
			.notBefore(now.minus(age))
			.notAfter(now.plus(validity));
	}

	private X509Bundle sign(CertificateBuilder certificate) {
		return build(() -> certificate.buildIssuedBy(this.own));
	}

	private static <T> T build(Callable<T> builder) {
		try {
			return builder.call();
		}
		catch (Exception ex) {
			throw new IllegalStateException("Cannot build the certificate", ex);
		}
	}

	/** A certificate, its private key, and the certificate of its authority. */
	public record Pem(String certificate, String privateKey, String authority) {
	}

}
