package io.gossip.boot.discovery;

import org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationProperties;
import org.springframework.context.ApplicationContext;

/**
 * Registers this node as an instance of its service when the web server has started. The
 * node itself starts later, and publishes the registration when it joins. The management
 * server is not registered as a service.
 */
class GossipAutoServiceRegistration extends AbstractAutoServiceRegistration<GossipRegistration> {

	private final AutoServiceRegistrationProperties properties;

	private final GossipRegistration registration;

	GossipAutoServiceRegistration(ApplicationContext context, GossipServiceRegistry registry,
			AutoServiceRegistrationProperties properties, GossipRegistration registration) {
		super(context, registry, properties);
		this.properties = properties;
		this.registration = registration;
	}

	@Override
	@SuppressWarnings("deprecation") // abstract in the superclass
	protected Object getConfiguration() {
		return this.properties;
	}

	@Override
	protected boolean isEnabled() {
		return this.properties.isEnabled();
	}

	@Override
	protected GossipRegistration getRegistration() {
		return this.registration;
	}

	@Override
	protected GossipRegistration getManagementRegistration() {
		return this.registration;
	}

	@Override
	protected void registerManagement() {
	}

	@Override
	protected void deregisterManagement() {
	}

}
