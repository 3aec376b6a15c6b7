package io.gossip.boot;

import java.util.Set;

import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;

import static org.assertj.core.api.Assertions.assertThat;

class SpringCloudRefreshTests {

	/** Spring Cloud 5.0.2 resets such beans, so the guides must not recommend it. */
	@Test
	void aRefreshKeepsTheStateOfUnrelatedBeans() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(RefreshAutoConfiguration.class,
					ConfigurationPropertiesRebinderAutoConfiguration.class))
			.withUserConfiguration(Application.class)
			.run((context) -> {
				context.publishEvent(new EnvironmentChangeEvent(Set.of("another.property")));
				assertThat(context.getBean(Shop.class).getRegion()).isEqualTo("eu");
			});
	}

	@Test
	void aRefreshSkipsTheGossipPropertiesAndWhatTheApplicationHasExempted() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(RefreshAutoConfiguration.class,
					ConfigurationPropertiesRebinderAutoConfiguration.class, GossipAutoConfiguration.class))
			.withPropertyValues("gossip.enabled=false", "spring.cloud.refresh.never-refreshable=org.example.Pool")
			.run((context) -> {
				ConfigurationPropertiesRebinder rebinder = context.getBean(ConfigurationPropertiesRebinder.class);
				assertThat(rebinder.getNeverRefreshable()).containsExactly("org.example.Pool",
						GossipProperties.class.getName());
				assertThat(rebinder.rebind(GossipProperties.class)).isFalse();
			});
	}

	@EnableConfigurationProperties(Shop.class)
	static class Application {

	}

	@ConfigurationProperties("shop")
	public static class Shop {

		@Value("${region:eu}")
		private String region;

		public String getRegion() {
			return this.region;
		}

		public void setRegion(String region) {
			this.region = region;
		}

	}

}
