package io.gossip.boot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests applications whose nodes have certificates from an SSL bundle. */
@ExtendWith(OutputCaptureExtension.class)
class CertificateIT {

	private static final String PASSWORD = "password";

	private static final String AUTHORITY = "authority";

	@TempDir
	private static Path directory;

	/** The arguments that {@link #certificate} has returned, because keytool is slow. */
	private static final Map<List<Object>, String[]> ISSUED = new HashMap<>();

	/** Creates a key pair with the keytool of the running JDK. */
	private void keytool(String file, String alias, String... options) throws IOException, InterruptedException {
		String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
		List<String> command = new ArrayList<>();
		command.addAll(List.of(keytool, "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-alias", alias));
		command.addAll(List.of("-keystore", directory.resolve(file).toString(), "-storetype", "PKCS12"));
		command.addAll(List.of("-storepass", PASSWORD, "-dname", "CN=" + alias));
		command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
		command.addAll(Arrays.asList(options));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
	}

	/**
	 * Returns the arguments of a node with a certificate.
	 * @param authority the name of the authority that issues and is trusted
	 * @param name the name in the certificate, and of the node
	 * @param options further options of keytool for the certificate
	 */
	private String[] certificate(String authority, String name, String... options) throws Exception {
		List<Object> request = List.of(authority, name, List.of(options));
		if (!ISSUED.containsKey(request)) {
			ISSUED.put(request, issue(authority, name, options));
		}
		return ISSUED.get(request);
	}

	private String[] issue(String authority, String name, String... options) throws Exception {
		if (!Files.exists(directory.resolve(authority))) {
			keytool(authority, AUTHORITY, "-ext", "bc:c");
		}
		List<String> all = new ArrayList<>(List.of("-signer", AUTHORITY, "-ext", "san=dns:" + name));
		all.addAll(Arrays.asList(options));
		Path file = Files.copy(directory.resolve(authority), directory.resolve("store-" + ISSUED.size()));
		keytool(file.toString(), name, all.toArray(String[]::new));
		KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
		Key key = store.getKey(name, PASSWORD.toCharArray());
		String prefix = "--spring.ssl.bundle.pem.gossip.";
		return new String[] { "--gossip.security.ssl.bundle=gossip", "--gossip.node.name=" + name,
				prefix + "keystore.certificate=" + pem("CERTIFICATE", store.getCertificate(name).getEncoded()),
				prefix + "keystore.private-key=" + pem("PRIVATE KEY", key.getEncoded()),
				prefix + "truststore.certificate=" + pem("CERTIFICATE", store.getCertificate(AUTHORITY).getEncoded()) };
	}

	private static String pem(String type, byte[] content) {
		return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + type
				+ "-----\n";
	}

	/** Adds arguments. One for the same property is replaced. */
	private static String[] with(String[] arguments, String... further) {
		List<String> all = new ArrayList<>(Arrays.asList(arguments));
		all.removeIf((old) -> Arrays.stream(further).anyMatch((other) -> property(old).equals(property(other))));
		all.addAll(Arrays.asList(further));
		return all.toArray(String[]::new);
	}

	private static String property(String argument) {
		return argument.substring(0, argument.indexOf('='));
	}

	private static void assertThatTheStartFails(CapturedOutput output, String[] arguments, String... expected) {
		assertThatException().isThrownBy(() -> TestNode.run(WithBundles.class, arguments).close());
		assertThat(output).contains("APPLICATION FAILED TO START").contains(expected);
	}

	@Test
	void applicationsWithCertificatesJoinAndANewBundleIsUsed(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext one = TestNode.run(WithBundles.class, certificate("ca", "one"));
				ConfigurableApplicationContext two = TestNode.run(WithBundles.class,
						with(certificate("ca", "two"), TestNode.seed(one), "--gossip.join.required=true"))) {
			TestNode.awaitAlive(one, 2);
			TestNode.awaitAlive(two, 2);
			assertThat(TestNode.node(one).diagnostics().security().encrypted()).isTrue();
			one.getBean(SslBundleRegistry.class)
				.updateBundle("gossip", one.getBean(SslBundles.class).getBundle("gossip"));
			TestNode.await("the new certificate", () -> output.getAll().contains("'one' uses a new certificate"));
		}
	}

	@Test
	void aCertificateNearTheEndOfItsLifetimeIsAWarning(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext one = TestNode.run(WithBundles.class,
				certificate("ca", "one", "-startdate", "-77d", "-validity", "90"))) {
			TestNode.await("the warning",
					() -> TestNode.status(one)
						.warnings()
						.stream()
						.anyMatch((warning) -> warning.startsWith("The certificate of this node expires on ")));
			assertThat(output).contains("WARN").contains("The certificate of this node expires on ");
		}
	}

	@Test
	void aKeyBesideABundleFailsTheStart(CapturedOutput output) throws Exception {
		assertThatTheStartFails(output,
				with(certificate("ca", "one"), "--gossip.security.key=AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw="),
				"The property 'gossip.security.ssl.bundle' is set, which is not valid: it must not be set together with"
						+ " security.key");
	}

	@Test
	void aNodeWithoutANameFailsTheStart(CapturedOutput output) throws Exception {
		assertThatTheStartFails(output, with(certificate("ca", "one"), "--gossip.node.name="),
				"The property 'gossip.node.name' is not set, which is not valid: it must be set if security.ssl.bundle"
						+ " is");
	}

	@Test
	void aBundleWithoutATruststoreFailsTheStart(CapturedOutput output) throws Exception {
		String[] arguments = Arrays.stream(certificate("ca", "one"))
			.filter((argument) -> !argument.contains(".truststore."))
			.toArray(String[]::new);
		assertThatTheStartFails(output, arguments, "is a bundle without a truststore");
	}

	@Test
	void anUnknownBundleFailsTheStart(CapturedOutput output) throws Exception {
		assertThatTheStartFails(output, with(certificate("ca", "one"), "--gossip.security.ssl.bundle=gosip"),
				"The property 'gossip.security.ssl.bundle' is 'gosip', which is not valid: it must be the name of an"
						+ " SSL bundle",
				"there is gossip");
	}

	@Test
	void anExpiredCertificateFailsTheStart(CapturedOutput output) throws Exception {
		assertThatTheStartFails(output, certificate("ca", "one", "-startdate", "-10d", "-validity", "5"),
				"The property 'gossip.security.ssl.bundle' is a bundle with an expired certificate (NotAfter: ",
				"renew it, or correct the clock of this host");
	}

	@Test
	void aCertificateForAnotherNameFailsTheStart(CapturedOutput output) throws Exception {
		assertThatTheStartFails(output, with(certificate("ca", "one"), "--gossip.node.name=two"),
				"The property 'gossip.security.ssl.bundle' is a bundle with a certificate for one, which is not valid:"
						+ " it must have one for gossip.node.name, which is 'two'");
	}

	@Test
	void aSeedOfAnotherAuthorityFailsTheStartOfANodeThatHasToJoin(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext seed = TestNode.run(WithBundles.class, certificate("ca", "one"))) {
			assertThatTheStartFails(output,
					with(certificate("other", "two"), TestNode.seed(seed), "--gossip.join.required=true",
							"--gossip.join.timeout=1h"),
					"The gossip node could not join, because its seeds do not trust it. 127.0.0.1:",
					" has a certificate that this node does not trust (");
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(SslAutoConfiguration.class)
	static class WithBundles {

	}

}
