package io.gossip.boot.autoconfigure;

import java.util.List;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.gossip.config.InvalidSettingException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * Provides the certificate and the trusted authorities of an SSL bundle to the node. When
 * Spring Boot reloads the bundle, the node uses the new certificate for new TCP streams.
 */
final class SslBundleContext implements Supplier<SSLContext> {

	private volatile SSLContext current;

	private SslBundleContext(SslBundle bundle) {
		this.current = bundle.createSslContext();
	}

	/**
	 * Returns the context of a bundle.
	 * @param name the name of the bundle
	 * @param bundles all bundles, null if the application has none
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
		bundles.addBundleUpdateHandler(name, (updated) -> context.current = updated.createSslContext());
		return context;
	}

	@Override
	public SSLContext get() {
		return this.current;
	}

}
