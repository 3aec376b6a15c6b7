package io.gossip.boot.properties;

import java.util.Set;

import io.gossip.testing.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.Configuration;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.web.context.support.GenericWebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** The conditions read each of the {@link BuildTimeSwitches} as the binder does. */
class SwitchSpellingIT {

	/** A space before a comma belongs to the value. */
	@ParameterizedTest
	@Sweep(sample = { "enabled, true , gossipSeedProvider", "discovery.enabled, on, gossipServiceRegistry",
			"revocation.store, zoo-keeper , gossipZooKeeperStore" },
			rest = { "enabled, yes, gossipDiscoveryClient", "discovery.readiness, true , gossipReadinessBean",
					"discovery.balancing, latency , gossipCallLatencies", "endpoint.page, 1, gossipPage",
					"revocation.store, jdbc , gossipJdbcStore", "jdbc-seeds.enabled, TRUE , gossipJdbcSeeds" })
	void everySpellingThatTheBinderAcceptsTurnsAFeatureOn(String name, String value, String bean) {
		assertThat(beansWith(name, value)).contains(bean);
	}

	@ParameterizedTest
	@Sweep(sample = "discovery.readiness, no, gossipReadinessBean",
			rest = { "enabled, false , gossipSeedProvider", "revocation.store, , gossipJdbcStore" })
	void everySpellingThatTheBinderAcceptsTurnsAFeatureOff(String name, String value, String bean) {
		assertThat(beansWith(name, value)).contains("gossipNode").doesNotContain(bean);
	}

	static Set<String> switches() {
		return BuildTimeSwitches.DEFAULTS.keySet();
	}

	@ParameterizedTest
	@MethodSource("switches")
	void anyOtherValueFailsWithTheNameOfTheProperty(String name) {
		assertThatException().isThrownBy(() -> beansWith(name, "maybe"))
			.withStackTraceContaining("'gossip." + name + "'");
	}

	/** Evaluates the conditions without creating beans, which would need servers. */
	private static String[] beansWith(String name, String value) {
		try (GenericWebApplicationContext context = new GenericWebApplicationContext()) {
			context.setEnvironment(new MockEnvironment().withProperty("gossip." + name, value)
				.withProperty("management.endpoints.web.exposure.include", "gossip"));
			new AnnotatedBeanDefinitionReader(context).register(Application.class);
			context.refreshForAotProcessing(new RuntimeHints());
			return context.getBeanDefinitionNames();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
