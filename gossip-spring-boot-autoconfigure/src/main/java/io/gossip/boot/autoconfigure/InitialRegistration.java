package io.gossip.boot.autoconfigure;

import io.gossip.ServiceMetadata;
import io.gossip.boot.lifecycle.NodeParticipant;
import io.gossip.node.GossipNode;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.core.env.Environment;

/**
 * Hides this instance from service discovery if Spring Cloud's automatic registration is
 * turned off. It has no state, and acts once, when the bean is initialized: it marks the
 * member as {@link ServiceMetadata#UNREGISTERED}, so that callers leave it out.
 *
 * <p>
 * It is not part of the discovery auto-configuration, because other instances can call
 * this one even if it does not use discovery itself. It implements
 * {@link NodeParticipant} only because such beans are created before the node joins, so
 * that the instance is hidden from the beginning.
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
