package io.gossip.internal.security;

import java.security.cert.CertificateException;

import javax.net.ssl.SSLException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class NodeCertificateTests {

	/** The JDK repeats parts of a peer's certificate in its messages. */
	@Test
	void theCauseOfAFailedHandshakeIsOneLineOfLimitedLength() {
		String name = "x\r\nINFO forged\u2028line " + "x".repeat(10_000);
		assertThat(NodeCertificate.rootOf(new SSLException(new CertificateException("invalid name: " + name))))
			.startsWith("invalid name: x INFO forged line x")
			.hasSizeLessThan(400);
	}

}
