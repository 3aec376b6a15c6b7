package io.gossip.boot;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.testing.TestAuthority;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests applications whose nodes have certificates from an SSL bundle. */
@ExtendWith(OutputCaptureExtension.class)
class CertificateIT {

	private static final String CIPHERS = "--spring.ssl.bundle.pem.gossip.options.ciphers=";

	private final TestAuthority authority = new TestAuthority("ours");

	/** Returns the arguments of a node with a valid certificate for its name. */
	private String[] certificate(String name) throws Exception {
		return certificate(this.authority, name, 1, 90);
	}

	private static String[] certificate(TestAuthority issuer, String name, int ageDays, int remainingDays)
			throws Exception {
		TestAuthority.Pem pem = issuer.issuePem(name, Duration.ofDays(ageDays), Duration.ofDays(remainingDays));
		String prefix = "--spring.ssl.bundle.pem.gossip.";
		return new String[] { "--gossip.security.ssl.bundle=gossip", "--gossip.node.name=" + name,
				prefix + "keystore.certificate=" + pem.certificate(),
				prefix + "keystore.private-key=" + pem.privateKey(),
				prefix + "truststore.certificate=" + pem.authority() };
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
	void theAliasChoosesAKeyOfTheStoreInBothDirections(@TempDir Path folder) throws Exception {
		KeyStore store = KeyStore.getInstance("PKCS12");
		store.load(null, null);
		for (String name : List.of("one", "two", "three")) {
			TestAuthority.Pem pem = this.authority.issuePem(name, Duration.ofDays(1), Duration.ofDays(90));
			store.setKeyEntry(name, PemContent.of(pem.privateKey()).getPrivateKey(), "secret".toCharArray(),
					PemContent.of(pem.certificate()).getCertificates().toArray(Certificate[]::new));
			store.setCertificateEntry("ca", PemContent.of(pem.authority()).getCertificates().get(0));
		}
		Path file = folder.resolve("keys.p12");
		try (OutputStream out = Files.newOutputStream(file)) {
			store.store(out, "secret".toCharArray());
		}
		String jks = "--spring.ssl.bundle.jks.gossip.";
		Function<String, String[]> node = (name) -> new String[] { "--gossip.security.ssl.bundle=gossip",
				"--gossip.node.name=" + name, jks + "key.alias=" + name, jks + "keystore.location=" + file.toUri(),
				jks + "keystore.password=secret", jks + "truststore.location=" + file.toUri(),
				jks + "truststore.password=secret" };
		try (ConfigurableApplicationContext one = TestNode.run(WithBundles.class, node.apply("one"));
				ConfigurableApplicationContext two = TestNode.run(WithBundles.class,
						with(node.apply("two"), TestNode.seed(one)));
				ConfigurableApplicationContext three = TestNode.run(WithBundles.class,
						with(node.apply("three"), TestNode.seed(one)))) {
			TestNode.awaitAlive(two, 3);
			TestNode.awaitAlive(three, 3);
		}
	}

	@Test
	void applicationsWithCertificatesJoinAndANewBundleIsUsed(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext one = TestNode.run(WithBundles.class, certificate("one"));
				ConfigurableApplicationContext two = TestNode.run(WithBundles.class,
						with(certificate("two"), TestNode.seed(one), "--gossip.join.required=true"))) {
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
				certificate(this.authority, "one", 77, 13))) {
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
		assertThatTheStartFails(output, with(certificate("one"), "--gossip.security.key=" + TestKeys.KEY),
				"The property 'gossip.security.ssl.bundle' is set, which is not valid: it must not be set together with"
						+ " security.key");
	}

	@Test
	void aNodeWithoutANameFailsTheStart(CapturedOutput output) throws Exception {
		assertThatTheStartFails(output, with(certificate("one"), "--gossip.node.name="),
				"The property 'gossip.node.name' is not set, which is not valid: it must be set if security.ssl.bundle"
						+ " is");
	}

	@Test
	void aBundleWithoutATruststoreFailsTheStart(CapturedOutput output) throws Exception {
		String[] arguments = Arrays.stream(certificate("one"))
			.filter((argument) -> !argument.contains(".truststore."))
			.toArray(String[]::new);
		assertThatTheStartFails(output, arguments, "is a bundle without a truststore");
	}

	@Test
	void anUnknownBundleFailsTheStart(CapturedOutput output) throws Exception {
		assertThatTheStartFails(output, with(certificate("one"), "--gossip.security.ssl.bundle=gosip"),
				"The property 'gossip.security.ssl.bundle' is 'gosip', which is not valid: it must be the name of an"
						+ " SSL bundle",
				"there is gossip");
	}

	@Test
	void anExpiredCertificateFailsTheStart(CapturedOutput output) throws Exception {
		assertThatTheStartFails(output, certificate(this.authority, "one", 10, -5),
				"The property 'gossip.security.ssl.bundle' is a bundle with an expired certificate (NotAfter: ",
				"renew it, or correct the clock of this host");
	}

	@Test
	void aCertificateForAnotherNameFailsTheStart(CapturedOutput output) throws Exception {
		assertThatTheStartFails(output, with(certificate("one"), "--gossip.node.name=two"),
				"The property 'gossip.security.ssl.bundle' is a bundle with a certificate for one, which is not valid:"
						+ " it must have one for gossip.node.name, which is 'two'");
	}

	@Test
	void aSeedOfAnotherAuthorityFailsTheStart(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext seed = TestNode.run(WithBundles.class, certificate("one"))) {
			assertThatTheStartFails(output,
					with(certificate(new TestAuthority("other"), "two", 1, 90), TestNode.seed(seed)),
					"The gossip node could not join, because its seeds do not trust it. 127.0.0.1:",
					" has a certificate that this node does not trust (");
		}
	}

	@Test
	void onlyTheCiphersOfTheBundleAreUsedInBothDirections(CapturedOutput output) throws Exception {
		String aes = CIPHERS + "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,TLS_AES_256_GCM_SHA384";
		String chaCha = CIPHERS + "TLS_CHACHA20_POLY1305_SHA256";
		try (ConfigurableApplicationContext one = TestNode.run(WithBundles.class, with(certificate("one"), aes));
				ConfigurableApplicationContext two = TestNode.run(WithBundles.class,
						with(certificate("two"), TestNode.seed(one)))) {
			TestNode.awaitAlive(two, 2);
			assertThatTheStartFails(output, with(certificate("three"), chaCha, TestNode.seed(one)), "a common cipher");
		}
	}

	@Test
	void theCiphersOfTheBundleStayWithItsSourceOfCertificatesInAnotherConfiguration() throws Exception {
		try (ConfigurableApplicationContext one = TestNode.run(WithBundles.class,
				with(certificate("one"), CIPHERS + "TLS_AES_256_GCM_SHA384"))) {
			GossipConfig other = GossipConfig.builder()
				.set(Settings.NODE_NAME, "one")
				.sslContext(TestNode.node(one).config().sslContext().orElseThrow())
				.build();
			assertThat(other.cipherSuites()).containsExactly("TLS_AES_256_GCM_SHA384");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384", "TLS_AES_512_GCM_SHA384" })
	void aBundleWithoutAUsableCipherFailsTheStart(String cipher, CapturedOutput output) throws Exception {
		assertThatTheStartFails(output, with(certificate("one"), CIPHERS + cipher), cipher, "one of TLS 1.3",
				"TLS_AES_128_GCM_SHA256");
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(SslAutoConfiguration.class)
	static class WithBundles {

	}

}
