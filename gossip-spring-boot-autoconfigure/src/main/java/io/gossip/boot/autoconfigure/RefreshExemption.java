package io.gossip.boot.autoconfigure;

import java.util.Map;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Exempts the properties from {@code /actuator/refresh}. A node cannot change its
 * settings, and some versions of Spring Cloud log a stack trace when they try to reset a
 * record.
 */
record RefreshExemption(ConfigurableEnvironment environment) implements InitializingBean {

	private static final String NEVER_REFRESHABLE = "spring.cloud.refresh.never-refreshable";

	@Override
	public void afterPropertiesSet() {
		// Setting the property replaces Spring Cloud's default.
		String others = this.environment.getProperty(NEVER_REFRESHABLE, "com.zaxxer.hikari.HikariDataSource");
		this.environment.getPropertySources()
			.addFirst(new MapPropertySource("gossipRefresh",
					Map.of(NEVER_REFRESHABLE, others + "," + GossipProperties.class.getName())));
	}

}
