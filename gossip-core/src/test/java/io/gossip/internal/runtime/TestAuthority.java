package io.gossip.internal.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * An authority that issues certificates for tests. It runs the keytool of the running
 * JDK, because Java itself has no method for that.
 */
final class TestAuthority {

	private static final String PASSWORD = "password";

	private static final String AUTHORITY = "authority";

	private final Path file;

	private int issued;

	/** Creates an authority that keeps its keys in a new file of the given directory. */
	TestAuthority(Path directory, String name) throws IOException, InterruptedException {
		this.file = directory.resolve(name + ".p12");
		keytool(AUTHORITY, "-ext", "bc:c", "-validity", "30");
	}

	private void keytool(String alias, String... options) throws IOException, InterruptedException {
		String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
		List<String> command = new ArrayList<>();
		command.addAll(List.of(keytool, "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-alias", alias));
		command.addAll(List.of("-keystore", this.file.toString(), "-storetype", "PKCS12", "-storepass", PASSWORD));
		command.addAll(List.of("-dname", "CN=" + alias, "-keyalg", "EC", "-groupname", "secp256r1"));
		command.addAll(Arrays.asList(options));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
		if (process.waitFor() != 0) {
			throw new IOException(command + ": " + output);
		}
	}

	/** Issues a certificate that is valid for 30 days. */
	SSLContext issue(String name) throws Exception {
		return issue(name, "-0d", 30);
	}

	/**
	 * Issues a certificate.
	 * @param name the DNS name in it
	 * @param start when it begins, as an offset from now, such as {@code -10d}
	 * @param days for how long it is valid
	 */
	SSLContext issue(String name, String start, int days) throws Exception {
		String alias = "node-" + ++this.issued;
		keytool(alias, "-signer", AUTHORITY, "-ext", "san=dns:" + name, "-startdate", start, "-validity",
				String.valueOf(days));
		return context(alias, this);
	}

	/** Returns the last certificate, with the trust in another authority. */
	SSLContext lastTrusting(TestAuthority other) throws GeneralSecurityException, IOException {
		return context("node-" + this.issued, other);
	}

	private SSLContext context(String alias, TestAuthority trusted) throws GeneralSecurityException, IOException {
		KeyStore all = KeyStore.getInstance(this.file.toFile(), PASSWORD.toCharArray());
		KeyStore own = KeyStore.getInstance("PKCS12");
		own.load(null, null);
		own.setKeyEntry(alias, (PrivateKey) all.getKey(alias, PASSWORD.toCharArray()), PASSWORD.toCharArray(),
				all.getCertificateChain(alias));
		KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		keys.init(own, PASSWORD.toCharArray());
		KeyStore authorities = KeyStore.getInstance("PKCS12");
		authorities.load(null, null);
		authorities.setCertificateEntry(AUTHORITY,
				KeyStore.getInstance(trusted.file.toFile(), PASSWORD.toCharArray()).getCertificate(AUTHORITY));
		TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		trust.init(authorities);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
		return context;
	}

}
