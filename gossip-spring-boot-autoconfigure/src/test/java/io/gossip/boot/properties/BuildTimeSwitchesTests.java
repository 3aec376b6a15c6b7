package io.gossip.boot.properties;

import java.util.HashMap;
import java.util.Map;

import io.gossip.config.InvalidSettingException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

class BuildTimeSwitchesTests {

	private static void start(String property) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		MockEnvironment environment = new MockEnvironment();
		TestPropertyValues.of(property).applyTo(environment);
		beans.registerSingleton("environment", environment);
		Map<String, String> built = new HashMap<>(BuildTimeSwitches.DEFAULTS);
		built.put("cache.names", "empty");
		new BuildTimeSwitches(built).postProcessBeanFactory(beans);
	}

	@ParameterizedTest
	@ValueSource(strings = { "gossip.cache.names=prices", "gossip.cache.cross-service[0]=prices",
			"gossip.revocation.store=jdbc", "gossip.endpoint.page=false" })
	void aPropertyThatWouldBeIgnoredFailsTheStart(String property) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> start(property))
			.withMessageContaining("Set the same value during the build");
	}

	@ParameterizedTest
	@ValueSource(strings = { "gossip.enabled=false", "gossip.discovery.balancing=ROUND_ROBIN", "gossip.seeds=a",
			"gossip.enabled=off", "gossip.endpoint.page=yes", "gossip.discovery.balancing=roundRobin",
			"gossip.revocation.store=" })
	void aPropertyThatTakesEffectIsAccepted(String property) {
		assertThatNoException().isThrownBy(() -> start(property));
	}

}
