package io.gossip.boot.autoconfigure.endpoint;

import io.gossip.config.GossipConfig;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.endpoint.GossipKeySanitizer;

import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/** Hides the shared keys of the cluster in all actuator endpoints. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({ GossipConfig.class, SanitizingFunction.class })
@ConditionalOnBean(GossipConfig.class)
public final class GossipSanitizerAutoConfiguration {

	GossipSanitizerAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	GossipKeySanitizer gossipKeySanitizer(GossipConfig config) {
		return new GossipKeySanitizer(config);
	}

}
