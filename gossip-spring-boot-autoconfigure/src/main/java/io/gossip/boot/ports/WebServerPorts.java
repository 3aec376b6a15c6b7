package io.gossip.boot.ports;

import java.net.InetAddress;
import java.util.stream.Stream;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.ServiceMetadata;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Publishes where the web server and the Actuator endpoints can be called. The servers
 * start before the instance becomes ready, so callers always see these entries.
 */
final class WebServerPorts extends PublishedPorts
		implements ApplicationListener<WebServerInitializedEvent>, SmartInitializingSingleton {

	private static final String WARNING = "http-address";

	private static final String USUAL_MANAGEMENT_PATH = "/actuator";

	private final GossipNode node;

	private final Environment environment;

	private final ApplicationContext context;

	/**
	 * The loopback address to which the web server is bound, if others are told of it.
	 */
	private volatile @Nullable String loopback;

	WebServerPorts(GossipNode node, ApplicationContext context) {
		super(node);
		this.node = node;
		this.environment = context.getEnvironment();
		this.context = context;
		node.services().subscribe((event) -> {
			if (event instanceof MemberEvent.Joined joined) {
				withdrawIfUnreachableFor(joined.member());
			}
		});
	}

	@Override
	public void onApplicationEvent(WebServerInitializedEvent event) {
		int port = event.getWebServer().getPort();
		ApplicationContext server = event.getApplicationContext();
		if (ActuatorPaths.isManagementServer(server)) {
			publishManagementServer(server, port);
		}
		else if (port > 0) {
			InetAddress bound = boundAddress("server.address");
			if (bound != null && this.node.config().find(Settings.HTTP_HOST).isEmpty()) {
				this.loopback = bound.isLoopbackAddress() ? bound.getHostAddress() : null;
				publish(ServiceMetadata.HTTP_HOST, property("server.address"));
			}
			publishServer(server, port, isSecure("server"));
			// The node may have joined before this bean existed.
			this.node.cluster().view().members().forEach(this::withdrawIfUnreachableFor);
		}
	}

	/** A WAR in an external container has no web server that would announce its port. */
	@Override
	public void afterSingletonsInstantiated() {
		if (!ExternalContainer.hosts(this.context)) {
			return;
		}
		ExternalContainer.Connector connector = ExternalContainer.connector();
		if (this.node.config().find(Settings.HTTP_PORT).isPresent()) {
			publishServer(this.context, 0, false);
		}
		else if (connector != null) {
			publishServer(this.context, connector.port(), connector.isSecure());
		}
		else {
			this.node.services()
				.warn(WARNING, "This instance gets no calls, because it runs in an external servlet container whose"
						+ " port it cannot tell. Set gossip.discovery.port, and gossip.discovery.secure for HTTPS.");
		}
	}

	private void publishServer(ApplicationContext server, int port, boolean isSecure) {
		if (isSecure) {
			publish(ServiceMetadata.SECURE, "true");
		}
		publishManagementPath(server);
		publish(ServiceMetadata.HTTP_PORT, port);
	}

	private void publishManagementServer(ApplicationContext server, int port) {
		if (boundAddress("management.server.address") != null) {
			publish(ServiceMetadata.MANAGEMENT_ADDRESS, property("management.server.address"));
		}
		boolean hasOwnSsl = Stream.of("enabled", "bundle", "key-store", "certificate")
			.anyMatch((name) -> this.environment.containsProperty("management.server.ssl." + name));
		boolean isSecure = isSecure(hasOwnSsl ? "management.server" : "server");
		if (isSecure || isSecure("server") || this.node.config().find(Settings.HTTP_SECURE).isPresent()) {
			publish(ServiceMetadata.MANAGEMENT_SCHEME, isSecure ? "https" : "http");
		}
		publishManagementPath(server);
		publish(ServiceMetadata.MANAGEMENT_PORT, port);
	}

	private void publishManagementPath(ApplicationContext server) {
		String path = ActuatorPaths.basePath(server);
		if (path != null && !path.equals(USUAL_MANAGEMENT_PATH)) {
			publish(ServiceMetadata.MANAGEMENT_PATH, path.isEmpty() ? "/" : path);
		}
	}

	/** On another host, a loopback address would lead the caller to its own host. */
	private void withdrawIfUnreachableFor(Member other) {
		String bound = this.loopback;
		Address own = this.node.cluster().localMember().address();
		if (bound != null && !own.isLoopback() && !other.address().isLoopback()
				&& !other.address().host().equals(own.host())) {
			this.loopback = null;
			withdraw(ServiceMetadata.HTTP_PORT);
			withdraw(ServiceMetadata.HTTP_HOST);
			this.node.services()
				.warn(WARNING,
						"This instance gets no calls, because server.address binds its web server to " + bound
								+ ", which " + other + " on another host cannot reach. Remove server.address, or set"
								+ " gossip.discovery.host and gossip.discovery.port to a proxy in front of it.");
		}
	}

	/** Returns the address in a property, or null if it is a wildcard or not set. */
	private @Nullable InetAddress boundAddress(String name) {
		InetAddress address = Binder.get(this.environment).bind(name, InetAddress.class).orElse(null);
		return (address != null && !address.isAnyLocalAddress()) ? address : null;
	}

	private boolean isSecure(String server) {
		return this.environment.getProperty(server + ".ssl.enabled", Boolean.class, true)
				&& Stream.of("bundle", "key-store", "certificate")
					.anyMatch((name) -> this.environment.containsProperty(server + ".ssl." + name));
	}

	private String property(String name) {
		return this.environment.getProperty(name, "").strip();
	}

}
