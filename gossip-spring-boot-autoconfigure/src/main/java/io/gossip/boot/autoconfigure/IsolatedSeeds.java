package io.gossip.boot.autoconfigure;

import java.util.List;

import io.gossip.boot.GossipConnectionDetails;
import io.gossip.boot.properties.PropertyCheck;
import io.gossip.boot.properties.TestIsolation;
import io.gossip.config.SeedProvider;
import io.gossip.node.GossipNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.env.Environment;

/**
 * Decides which seeds the node uses. Tests are isolated unless
 * {@code gossip.test.isolated} is false. The node of an isolated test uses only the seeds
 * that the test sets as properties. Beans of the application may provide seeds of a real
 * cluster, and a test must not contact a real cluster.
 */
final class IsolatedSeeds {

	static final String SEED_BEANS_PROPERTY = "gossip.test.seed-beans";

	private static final Logger LOGGER = LoggerFactory.getLogger(IsolatedSeeds.class);

	private IsolatedSeeds() {
	}

	/**
	 * Gives the node the seeds of the bean. In an isolated test, it gets the seeds of the
	 * properties instead, unless {@code gossip.test.seed-beans} is true.
	 */
	static void apply(SeedProvider seeds, GossipProperties properties, Environment environment,
			GossipNode.Builder builder) {
		if (!usesProperties(seeds, environment)) {
			builder.seedProvider(seeds);
			return;
		}
		new PropertyCheck(environment).check("seeds", List.class);
		if (!isOfProperties(seeds)) {
			LOGGER
				.info("This test is isolated, so its node ignores the seeds of SeedProvider and GossipConnectionDetails"
						+ " beans. Set {}=true to use them.", SEED_BEANS_PROPERTY);
		}
		// Unlike a provider, a list can be checked, so that loopback seeds need no key.
		builder.seeds(new PropertiesGossipConnectionDetails(properties).getSeeds().toArray(String[]::new));
	}

	/**
	 * Returns whether the node uses {@code gossip.seeds}, given the application's bean.
	 */
	static boolean usesProperties(SeedProvider seeds, Environment environment) {
		return isOfProperties(seeds) || (TestIsolation.isActive(environment)
				&& !environment.getProperty(SEED_BEANS_PROPERTY, Boolean.class, false));
	}

	private static boolean isOfProperties(SeedProvider seeds) {
		return seeds instanceof OfDetails details
				&& details.connectionDetails() instanceof PropertiesGossipConnectionDetails;
	}

	/**
	 * Provides the seeds of a {@link GossipConnectionDetails} bean. This is a class and
	 * not a lambda, so that {@link #apply} can see where the seeds come from.
	 *
	 * @param connectionDetails the bean, which the library or the application has defined
	 */
	record OfDetails(GossipConnectionDetails connectionDetails) implements SeedProvider {

		@Override
		public List<String> seeds() {
			return this.connectionDetails.getSeeds();
		}

	}

}
