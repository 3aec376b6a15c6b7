package io.gossip.boot.diagnostics;

import io.gossip.boot.lifecycle.MissingRequirementException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Rejects Spring Boot 3 before the auto-configurations are read, which would end in a
 * {@link NoClassDefFoundError}. It uses only types that both generations have.
 */
final class SpringBootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		check(SpringBootVersion.getVersion());
	}

	static void check(@Nullable String version) {
		if (version != null && version.matches("[1-3]\\..*")) {
			throw new MissingRequirementException(
					"The gossip starter needs Spring Boot 4.0 or later, but this application runs on " + version + ".",
					"Upgrade Spring Boot, or replace the starter with gossip-core and the configuration class in the"
							+ " guide \"A Spring Boot 3.5 service in the cluster\".");
		}
	}

}
