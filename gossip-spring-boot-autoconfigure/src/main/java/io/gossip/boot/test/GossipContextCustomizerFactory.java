package io.gossip.boot.test;

import java.util.List;

import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;

/**
 * Isolates the nodes of tests. Each node gets a free port on the loopback interface, no
 * seeds, no key, no quorum and no state directory, even if {@code application.yml} sets
 * others, so that a test never joins a real cluster or the nodes of another build.
 * Properties that a test sets itself take precedence. {@code gossip.test.isolated=false}
 * turns the isolation off, but still makes {@code memory} the default store of cluster
 * values.
 *
 * <p>
 * Only the Spring TestContext Framework reads the entry in {@code spring.factories} that
 * names this class, so an application without {@code spring-test} never loads it.
 */
final class GossipContextCustomizerFactory implements ContextCustomizerFactory {

	@Override
	public ContextCustomizer createContextCustomizer(Class<?> testClass,
			List<ContextConfigurationAttributes> configAttributes) {
		return new GossipIsolationContextCustomizer();
	}

}
