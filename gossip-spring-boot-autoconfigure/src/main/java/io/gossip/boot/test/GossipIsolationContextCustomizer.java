package io.gossip.boot.test;

import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Adds the properties that isolate the node of a test from real clusters. They override
 * the configuration files, environment variables, system properties and
 * {@code spring.application.json} of the application. Properties that the test itself
 * sets, for example with {@code @TestPropertySource}, override the isolation.
 */
final class GossipIsolationContextCustomizer implements ContextCustomizer {

	private static final String ISOLATED_PROPERTY = "gossip.test.isolated";

	private static final String STORE_PROPERTY = "gossip.values.store";

	/**
	 * The name of the property source that this class adds. The auto-configuration
	 * detects an isolated test by this name.
	 */
	private static final String SOURCE_NAME = "gossipTestIsolation";

	private static final Map<String, Object> ISOLATION = Map.of("gossip.transport.port", "0",
			"gossip.transport.bind-address", "127.0.0.1", "gossip.transport.advertise-address", "",
			"gossip.transport.advertise-port", "0", "gossip.seeds", "", "gossip.jdbc-seeds.enabled", "false",
			"gossip.node.state-directory", "", "gossip.ownership.quorum", "1", "gossip.security.allow-unencrypted",
			"true");

	@Override
	public void customizeContext(ConfigurableApplicationContext context,
			MergedContextConfiguration mergedContextConfiguration) {
		ConfigurableEnvironment environment = context.getEnvironment();
		MutablePropertySources sources = environment.getPropertySources();
		if (!environment.getProperty(ISOLATED_PROPERTY, Boolean.class, true)) {
			// Saved flags would reach the next test, and the developer's next run.
			if (!environment.containsProperty(STORE_PROPERTY)) {
				sources.addLast(new MapPropertySource("gossipTestDefaults", Map.of(STORE_PROPERTY, "memory")));
			}
			return;
		}
		MapPropertySource isolation = new MapPropertySource(SOURCE_NAME, ISOLATION);
		// The properties that the test itself sets come before the first of these
		// sources, so that they still override the isolation.
		Stream.of("spring.application.json", StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)
			.filter(sources::contains)
			.findFirst()
			.ifPresentOrElse((first) -> sources.addBefore(first, isolation), () -> sources.addLast(isolation));
	}

	// All instances are equal. Otherwise, Spring would create a new application context
	// for each test class.
	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof GossipIsolationContextCustomizer;
	}

	@Override
	public int hashCode() {
		return GossipIsolationContextCustomizer.class.hashCode();
	}

}
