package io.gossip.boot.discovery;

import java.net.URI;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.core.env.Environment;

/**
 * Describes this node to Spring Cloud as an instance of its service. While the node does
 * not run, the service name comes from the settings. The port does too if they contain
 * one, and otherwise comes from the web server. Unless they are configured, the host is
 * then {@code localhost}, and the instance id is the service name.
 */
class GossipRegistration implements Registration {

	private static final String LOCALHOST = "localhost";

	private final GossipNode node;

	private final Environment environment;

	GossipRegistration(GossipNode node, Environment environment) {
		this.node = node;
		this.environment = environment;
	}

	@Override
	public String getInstanceId() {
		if (isStarted()) {
			return this.node.cluster().localMember().name();
		}
		return this.node.config().find(Settings.NODE_NAME).orElseGet(this::getServiceId);
	}

	@Override
	public String getServiceId() {
		return metadata().getOrDefault(ServiceMetadata.SERVICE, "application");
	}

	@Override
	public String getHost() {
		String given = metadata().get(ServiceMetadata.HTTP_HOST);
		if (given != null) {
			return given;
		}
		return (isStarted()) ? MemberInstance.host(this.node.cluster().localMember()) : LOCALHOST;
	}

	@Override
	public int getPort() {
		String text = ServiceMetadata.portOf(metadata());
		return (text != null) ? Integer.parseInt(text)
				: this.environment.getProperty("local.server.port", Integer.class, 0);
	}

	@Override
	public boolean isSecure() {
		return Boolean.parseBoolean(metadata().get(ServiceMetadata.SECURE));
	}

	@Override
	public URI getUri() {
		return ServiceInstance.createUri(this);
	}

	/** Returns a view whose {@code put} and {@code remove} change the node's labels. */
	@Override
	public Map<String, String> getMetadata() {
		return new AbstractMap<>() {

			@Override
			public Set<Entry<String, String>> entrySet() {
				return Collections.unmodifiableMap(metadata()).entrySet();
			}

			@Override
			public @Nullable String put(String key, String value) {
				String old = get(key);
				GossipRegistration.this.node.cluster().putMetadata(key, value);
				return old;
			}

			@Override
			public @Nullable String remove(Object key) {
				String old = get(key);
				GossipRegistration.this.node.cluster().updateMetadata((labels) -> labels.remove(key));
				return old;
			}

		};
	}

	private Map<String, String> metadata() {
		if (isStarted()) {
			Member self = this.node.cluster().localMember();
			return MemberInstance.metadata(self.metadata(), self.zone());
		}
		Map<String, String> metadata = new TreeMap<>(this.node.services().labels());
		metadata.putAll(this.node.services().libraryMetadata());
		return MemberInstance.metadata(metadata, new Zone(this.node.config().get(Settings.ZONE)));
	}

	private boolean isStarted() {
		return this.node.phase() == NodePhase.JOINING || this.node.phase() == NodePhase.JOINED;
	}

}
