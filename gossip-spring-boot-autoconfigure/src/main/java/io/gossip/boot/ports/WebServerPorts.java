package io.gossip.boot.ports;

import java.util.List;

import io.gossip.ServiceMetadata;
import io.gossip.node.GossipNode;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Publishes {@code http.port}, {@code http.secure} and {@code management.port}. Both web
 * servers start before the node, so it has these entries when it joins.
 */
final class WebServerPorts extends PublishedPorts implements ApplicationListener<WebServerInitializedEvent> {

	private static final List<String> SSL_PROPERTIES = List.of("server.ssl.bundle", "server.ssl.key-store",
			"server.ssl.certificate");

	private final Environment environment;

	WebServerPorts(GossipNode node, Environment environment) {
		super(node);
		this.environment = environment;
	}

	@Override
	public void onApplicationEvent(WebServerInitializedEvent event) {
		int port = event.getWebServer().getPort();
		if (WebServerApplicationContext.hasServerNamespace(event.getApplicationContext(), "management")) {
			publish(ServiceMetadata.MANAGEMENT_PORT, port);
			return;
		}
		if (port > 0 && isSecure()) {
			publish(ServiceMetadata.SECURE, "true");
		}
		publish(ServiceMetadata.HTTP_PORT, port);
	}

	private boolean isSecure() {
		return this.environment.getProperty("server.ssl.enabled", Boolean.class, true)
				&& SSL_PROPERTIES.stream().anyMatch(this.environment::containsProperty);
	}

}
