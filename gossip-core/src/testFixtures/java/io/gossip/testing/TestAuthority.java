package io.gossip.testing;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.HexFormat;
import java.util.stream.Stream;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * An authority that issues certificates for tests. It encodes them itself (RFC 5280),
 * because Java has no method for that and the keytool takes a second for each.
 */
public final class TestAuthority {

	private static final char[] PASSWORD = "password".toCharArray();

	private static final int SEQUENCE = 0x30;

	private static final byte[] ECDSA_WITH_SHA_256 = der(SEQUENCE, oid("2a8648ce3d040302"));

	private static final byte[] IS_AUTHORITY = extension("551d13", der(0x01, new byte[] { -1 }));

	/** The age of a new certificate, which allows for a clock that steps back. */
	private static final Duration FRESH = Duration.ofMinutes(1);

	private final String name;

	private final KeyPair keys = newKeys();

	/** The certificate of this authority, followed by those of its issuers. */
	private final Deque<Certificate> chain = new ArrayDeque<>();

	private byte serialNumber;

	public TestAuthority(String name) {
		this.name = name + "-authority";
		this.chain.add(sign(this.name, this.keys, FRESH, Duration.ofDays(30), IS_AUTHORITY));
	}

	/** Creates an intermediate authority that has been valid for a year. */
	public TestAuthority(String name, TestAuthority issuer, Duration validity) {
		this.name = name + "-authority";
		this.chain.add(issuer.sign(this.name, this.keys, Duration.ofDays(365), validity, IS_AUTHORITY));
		this.chain.addAll(issuer.chain);
	}

	/** Issues a certificate that becomes valid after a delay. */
	public SSLContext issueEarly(String dnsName, Duration delay) throws GeneralSecurityException, IOException {
		return issue(dnsName, delay.negated(), Duration.ofDays(30), new byte[0]);
	}

	/** Issues a certificate that is valid for 30 days. */
	public SSLContext issue(String dnsName) throws GeneralSecurityException, IOException {
		return issue(dnsName, Duration.ofDays(30));
	}

	/** Issues a certificate, and returns a context with it that trusts this authority. */
	public SSLContext issue(String dnsName, Duration validity) throws GeneralSecurityException, IOException {
		return issue(dnsName, FRESH, validity, new byte[0]);
	}

	/** Issues a certificate that has been valid for a day, and expires in an hour. */
	public SSLContext issueNearlyExpired(String dnsName) throws GeneralSecurityException, IOException {
		return issue(dnsName, Duration.ofDays(1), Duration.ofHours(1), new byte[0]);
	}

	/** Issues a certificate that a web server could have. */
	public SSLContext issueForServer(String dnsName) throws GeneralSecurityException, IOException {
		return issue(dnsName, FRESH, Duration.ofDays(30), extension("551d25", oid("2b06010505070301")));
	}

	private SSLContext issue(String dnsName, Duration age, Duration validity, byte[] usage)
			throws GeneralSecurityException, IOException {
		KeyPair own = newKeys();
		Certificate issued = sign("node", own, age, validity, alternativeName(dnsName), usage);
		KeyStore store = KeyStore.getInstance("JKS");
		store.load(null, null);
		store.setCertificateEntry("authority", this.chain.getLast());
		TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		trust.init(store);
		store.setKeyEntry("node", own.getPrivate(), PASSWORD,
				Stream.concat(Stream.of(issued), this.chain.stream()).toArray(Certificate[]::new));
		KeyManagerFactory key = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		key.init(store, PASSWORD);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(key.getKeyManagers(), trust.getTrustManagers(), null);
		return context;
	}

	/**
	 * Issues a certificate as the texts of PEM files.
	 * @param age how long ago the certificate became valid
	 * @param validity how long it remains valid, negative if it has expired
	 */
	public Pem issuePem(String dnsName, Duration age, Duration validity) throws GeneralSecurityException {
		KeyPair own = newKeys();
		Certificate issued = sign("node", own, age, validity, alternativeName(dnsName));
		return new Pem(pem("CERTIFICATE", issued.getEncoded()), pem("PRIVATE KEY", own.getPrivate().getEncoded()),
				pem("CERTIFICATE", this.chain.getLast().getEncoded()));
	}

	private static String pem(String type, byte[] content) {
		return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n".formatted(type, Base64.getMimeEncoder().encodeToString(content));
	}

	private static KeyPair newKeys() {
		try {
			KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
			generator.initialize(256);
			return generator.generateKeyPair();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private Certificate sign(String subject, KeyPair subjectKeys, Duration age, Duration validity, byte[]... extension) {
		Instant now = Instant.now();
		byte[] version3 = der(0xA0, der(0x02, new byte[] { 2 }));
		byte[] content = der(SEQUENCE, version3, der(0x02, new byte[] { ++this.serialNumber }), ECDSA_WITH_SHA_256,
				commonName(this.name), der(SEQUENCE, time(now.minus(age)), time(now.plus(validity))),
				commonName(subject), subjectKeys.getPublic().getEncoded(), der(0xA3, der(SEQUENCE, extension)));
		try {
			Signature signature = Signature.getInstance("SHA256withECDSA");
			signature.initSign(this.keys.getPrivate());
			signature.update(content);
			byte[] signed = der(SEQUENCE, content, ECDSA_WITH_SHA_256, der(0x03, new byte[1], signature.sign()));
			return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static byte[] alternativeName(String dnsName) {
		return extension("551d11", der(0x82, ascii(dnsName)));
	}

	private static byte[] extension(String id, byte[] value) {
		return der(SEQUENCE, oid(id), der(0x04, der(SEQUENCE, value)));
	}

	private static byte[] commonName(String text) {
		return der(SEQUENCE, der(0x31, der(SEQUENCE, oid("550403"), der(0x0C, ascii(text)))));
	}

	private static byte[] time(Instant instant) {
		return der(0x18,
				ascii(DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'").format(instant.atZone(ZoneOffset.UTC))));
	}

	private static byte[] oid(String hex) {
		return der(0x06, HexFormat.of().parseHex(hex));
	}

	private static byte[] ascii(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

	/** Encodes a value of less than 64 KB as its tag, its length and its parts. */
	private static byte[] der(int tag, byte[]... parts) {
		int length = Arrays.stream(parts).mapToInt((part) -> part.length).sum();
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		out.write(tag);
		if (length > 0xFF) {
			out.write(0x82);
			out.write(length >> 8);
		}
		else if (length > 0x7F) {
			out.write(0x81);
		}
		out.write(length);
		Arrays.stream(parts).forEach(out::writeBytes);
		return out.toByteArray();
	}

	/** A certificate, its private key, and the certificate of its authority. */
	public record Pem(String certificate, String privateKey, String authority) {
	}

}
