package io.gossip.boot.diagnostics;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.NestedExceptionUtils;

/**
 * Explains a failed start: Spring Cloud Config is told to find its server through a
 * discovery client, and gossip has none to offer that early.
 */
final class DiscoveryFirstFailureAnalyzer extends AbstractFailureAnalyzer<IllegalStateException> {

	/** The messages of Spring Cloud Config with and without a bootstrap context. */
	private static final Pattern MESSAGE = Pattern
		.compile("ConfigServerInstanceProvider(\\$Function has not been registered| requires a DiscoveryClient)");

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, IllegalStateException cause) {
		Throwable root = NestedExceptionUtils.getMostSpecificCause(cause);
		if (!MESSAGE.matcher(String.valueOf(root.getMessage())).find()) {
			return null;
		}
		return new FailureAnalysis(
				"'spring.cloud.config.discovery.enabled' is true, but gossip cannot find the config"
						+ " server, because the node joins its cluster only after the configuration has been loaded.",
				"Remove that property, and name the config servers instead, as in"
						+ " 'spring.config.import=configserver:http://config-1:8888,http://config-2:8888'.",
				cause);
	}

}
