package io.gossip.boot.diagnostics;

import java.util.Map;

import io.gossip.config.InvalidSettingException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * Explains a failed start: a setting is invalid. The text names the property, where it is
 * set, and the rule that its value breaks.
 */
final class GossipInvalidSettingFailureAnalyzer extends AbstractFailureAnalyzer<InvalidSettingException> {

	private static final String PREFIX = "gossip.";

	private static final String SAME_KEY = " All members of the cluster need the same key. Keep it out of the"
			+ " configuration files: the environment variable GOSSIP_SECURITY_KEY sets it, too.";

	private static final Map<String, String> ADVICE = Map.of("transport.advertise-address",
			" Other members send to this address. In a container, it is the address of the pod or host. Kubernetes"
					+ " provides it by the downward API (gossip.transport.advertise-address=${POD_IP}). If it is unset,"
					+ " the node detects its address.",
			"seeds", " Name members by host and gossip port, such as host-a:7946, or [2001:db8::1]:7946 for IPv6.",
			"node.state-directory",
			" In a container, use a volume that outlives the container. If it is unset, the node saves only the cluster"
					+ " values, in ~/.gossip.",
			"security.key", SAME_KEY, "security.previous-key",
			" It is needed only while the key is rotated. Otherwise, remove it.", "security.accept-plaintext",
			" It is needed only while a running cluster gets its first key. Otherwise, remove it.", "node.metadata",
			" Labels have no effect on the library. To change the service or its address, set"
					+ " gossip.node.service or gossip.discovery.*.",
			"security.ssl.bundle", " Each instance needs a certificate of its own.");

	private final @Nullable Environment environment;

	GossipInvalidSettingFailureAnalyzer(@Nullable Environment environment) {
		this.environment = environment;
	}

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InvalidSettingException cause) {
		String property = PREFIX + cause.setting();
		String advice = ADVICE.getOrDefault(cause.setting(), "");
		String problem = "The property '" + property + "' is " + cause.value() + ", which is not valid: it "
				+ cause.rule() + ".";
		if (cause.value().equals("not set")) {
			// A value that is missing has no origin.
			return new FailureAnalysis(problem, "Set '" + property + "'." + advice, cause);
		}
		String origin = findOrigin(property);
		String description = problem + System.lineSeparator() + System.lineSeparator()
				+ ((origin != null) ? "    Origin: " + origin
						: "    Origin: no property of this name is set; the value is a default or comes from a"
								+ " GossipConfigCustomizer bean");
		String action = "Set '" + property + "' to a valid value"
				+ ((origin != null) ? "." : ", or correct the customizer.") + advice;
		return new FailureAnalysis(description, action, cause);
	}

	private @Nullable String findOrigin(String property) {
		if (this.environment == null || !ConfigurationPropertyName.isValid(property)) {
			return null;
		}
		ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			ConfigurationProperty found = source.getConfigurationProperty(name);
			if (found != null) {
				return (found.getOrigin() != null) ? found.getOrigin().toString() : nameOf(source);
			}
			if (source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT) {
				return "properties below this name in " + nameOf(source);
			}
		}
		return null;
	}

	/**
	 * Returns the name of a property source. Its {@code toString()} is not used, because
	 * the text contains all values, such as passwords, if debug logging is enabled.
	 */
	private static String nameOf(ConfigurationPropertySource source) {
		return (source.getUnderlyingSource() instanceof PropertySource<?> named)
				? "property source \"" + named.getName() + "\"" : "an unnamed property source";
	}

}
