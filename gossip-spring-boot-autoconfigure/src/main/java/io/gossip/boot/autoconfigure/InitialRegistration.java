package io.gossip.boot.autoconfigure;

import io.gossip.ServiceMetadata;
import io.gossip.boot.lifecycle.NodeParticipant;
import io.gossip.node.GossipNode;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.core.env.Environment;

/**
 * Hides an instance that must not register itself. It is not part of discovery, because
 * others can call an instance that does not use that. It is a participant, so that the
 * node cannot join before it is hidden.
 */
record InitialRegistration(GossipNode node, Environment environment) implements NodeParticipant, InitializingBean {

	private static final String REGISTERS = "spring.cloud.service-registry.auto-registration.enabled";

	@Override
	public void afterPropertiesSet() {
		if (!this.environment.getProperty(REGISTERS, Boolean.class, true)) {
			this.node.services().putLibraryMetadata(ServiceMetadata.UNREGISTERED, "true");
		}
	}

}
