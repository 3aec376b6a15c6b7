package io.gossip.boot.discovery;

import java.net.URI;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.core.env.Environment;

/**
 * Describes this node to Spring Cloud as an instance of its service. While the node does
 * not run, the service name comes from the settings. The port does too if they contain
 * one, and otherwise comes from the web server.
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
		return getMetadata().getOrDefault(ServiceMetadata.SERVICE, "application");
	}

	@Override
	public String getHost() {
		String given = getMetadata().get(ServiceMetadata.HTTP_HOST);
		if (given != null) {
			return given;
		}
		return (isStarted()) ? MemberInstance.host(this.node.cluster().localMember()) : LOCALHOST;
	}

	@Override
	public int getPort() {
		String text = getMetadata().get(ServiceMetadata.HTTP_PORT);
		return (text != null) ? Integer.parseInt(text)
				: this.environment.getProperty("local.server.port", Integer.class, 0);
	}

	@Override
	public boolean isSecure() {
		return Boolean.parseBoolean(getMetadata().get(ServiceMetadata.SECURE));
	}

	@Override
	public URI getUri() {
		return ServiceInstance.createUri(this);
	}

	@Override
	public Map<String, String> getMetadata() {
		if (isStarted()) {
			Member self = this.node.cluster().localMember();
			return MemberInstance.metadata(self.metadata(), self.zone());
		}
		Map<String, String> metadata = new TreeMap<>(this.node.config().get(Settings.METADATA));
		metadata.putAll(this.node.services().libraryMetadata());
		return MemberInstance.metadata(metadata, new Zone(this.node.config().get(Settings.ZONE)));
	}

	private boolean isStarted() {
		return this.node.phase() == NodePhase.JOINING || this.node.phase() == NodePhase.JOINED;
	}

}
