package io.gossip.boot.autoconfigure;

import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * Provides the certificate and the trusted authorities of an SSL bundle to the node. When
 * Spring Boot reloads the bundle, the node uses the new certificate for new TCP streams.
 */
final class SslBundleContext {

	/** These suites, unlike earlier ones, name no key exchange. */
	private static final Pattern TLS_1_3_SUITE = Pattern.compile("TLS_(?!.*_WITH_).*_SHA[0-9]+");

	private volatile Supplier<Loaded> current;

	private SslBundleContext(SslBundle bundle) {
		this.current = contextOf(bundle);
	}

	/**
	 * Returns the context of a bundle.
	 * @param name the name of the bundle
	 * @param bundles all bundles, or null if the application has none
	 * @throws InvalidSettingException if there is no such bundle
	 */
	static SslBundleContext of(String name, @Nullable SslBundles bundles) {
		List<String> names = (bundles != null) ? bundles.getBundleNames().stream().sorted().toList() : List.of();
		if (bundles == null || !names.contains(name)) {
			throw new InvalidSettingException("security.ssl.bundle", "'" + name + "'",
					"must be the name of an SSL bundle, which spring.ssl.bundle.pem or spring.ssl.bundle.jks defines; "
							+ (names.isEmpty() ? "there is none" : "there is " + String.join(", ", names)));
		}
		SslBundleContext context = new SslBundleContext(bundles.getBundle(name));
		bundles.addBundleUpdateHandler(name, (updated) -> context.current = contextOf(updated));
		return context;
	}

	/** The node keeps its old bundle if the result throws, and at its start it fails. */
	private static Supplier<Loaded> contextOf(SslBundle bundle) {
		if (bundle.getStores().getTrustStore() == null && issuers(bundle).equals(issuers(SslBundle.of(null)))) {
			return () -> {
				throw new InvalidSettingException("security.ssl.bundle", "a bundle without a truststore",
						"must have a truststore with the authority of the members. Otherwise, every authority"
								+ " that the JVM trusts could admit a member");
			};
		}
		SSLContext context = AliasKeyManager.contextOf(bundle);
		String[] ciphers = bundle.getOptions().getCiphers();
		return (ciphers != null && ciphers.length > 0) ? restricted(context, List.of(ciphers))
				: () -> new Loaded(context, List.of());
	}

	/** The bundle may also serve HTTPS, and name suites of TLS 1.2 for that. */
	private static Supplier<Loaded> restricted(SSLContext context, List<String> ciphers) {
		List<String> available = Arrays.stream(context.getSupportedSSLParameters().getCipherSuites())
			.filter(TLS_1_3_SUITE.asMatchPredicate())
			.toList();
		List<String> usable = ciphers.stream().map(String::strip).filter(available::contains).toList();
		if (usable.isEmpty()) {
			return () -> {
				throw new InvalidSettingException("security.ssl.bundle", "a bundle with the ciphers " + ciphers,
						"must have one of TLS 1.3 in options.ciphers, because gossip uses no other version: "
								+ String.join(", ", available));
			};
		}
		return () -> new Loaded(context, usable);
	}

	/** A bundle without stores may have trust managers of its own. */
	private static Set<X509Certificate> issuers(SslBundle bundle) {
		return Arrays.stream(bundle.getManagers().getTrustManagers())
			.filter(X509TrustManager.class::isInstance)
			.flatMap((manager) -> Arrays.stream(((X509TrustManager) manager).getAcceptedIssuers()))
			.collect(Collectors.toSet());
	}

	void applyTo(GossipConfig.Builder builder) {
		builder.sslContext(() -> this.current.get().context(), () -> this.current.get().cipherSuites());
	}

	private record Loaded(SSLContext context, List<String> cipherSuites) {
	}

}
