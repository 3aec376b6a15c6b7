package io.gossip.boot.autoconfigure;

import java.util.HashMap;
import java.util.Map;

import io.gossip.boot.GossipStartedEvent;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * Sets the property {@code local.gossip.port} to the port on which the node listens.
 * Tests read it, and so do applications that let the node choose a free port. The
 * property is also set in the parents of the application context, as Spring Boot does
 * with {@code local.server.port}.
 */
final class GossipPortInfoApplicationContextInitializer
		implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	private static final String PROPERTY_NAME = "local.gossip.port";

	/**
	 * The name of the property source in which Spring Boot keeps the ports of its web
	 * servers.
	 */
	private static final String PROPERTY_SOURCE_NAME = "server.ports";

	@Override
	public void initialize(ConfigurableApplicationContext applicationContext) {
		applicationContext.addApplicationListener(new PortListener(applicationContext));
	}

	private record PortListener(
			ConfigurableApplicationContext context) implements ApplicationListener<GossipStartedEvent> {

		@Override
		public void onApplicationEvent(GossipStartedEvent event) {
			for (ApplicationContext each = this.context; each != null; each = each.getParent()) {
				if (each.getEnvironment() instanceof ConfigurableEnvironment environment) {
					publish(environment.getPropertySources(), event.getPort());
				}
			}
		}

		private static void publish(MutablePropertySources sources, int port) {
			Map<String, Object> ports = new HashMap<>();
			PropertySource<?> present = sources.get(PROPERTY_SOURCE_NAME);
			if (present != null && present.getSource() instanceof Map<?, ?> others) {
				others.forEach((name, value) -> ports.put(String.valueOf(name), value));
			}
			ports.put(PROPERTY_NAME, port);
			MapPropertySource source = new MapPropertySource(PROPERTY_SOURCE_NAME, ports);
			if (present != null) {
				sources.replace(PROPERTY_SOURCE_NAME, source);
			}
			else {
				sources.addFirst(source);
			}
		}

	}

}
