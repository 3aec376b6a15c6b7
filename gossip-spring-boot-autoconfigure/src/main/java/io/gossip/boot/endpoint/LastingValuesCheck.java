package io.gossip.boot.endpoint;

import io.gossip.boot.GossipStartedEvent;
import io.gossip.boot.autoconfigure.Deployment;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Fails the start of a container whose endpoint would accept a kill switch that the next
 * full stop loses. If the endpoint accepts changes, a missing table is a warning from the
 * start.
 */
final class LastingValuesCheck implements ApplicationListener<GossipStartedEvent> {

	private final GossipNode node;

	private final boolean isWritable;

	LastingValuesCheck(GossipNode node, EndpointAccessResolver access, Environment environment) {
		this.node = node;
		this.isWritable = access.accessFor(EndpointId.of("gossipvalues"), Access.READ_ONLY) == Access.UNRESTRICTED;
		if (this.isWritable && node.savesValuesInHome() && Deployment.isCertain(environment)) {
			throw new InvalidSettingException(Settings.VALUES_STORE.name(), "'file' without a state directory",
					"must name a place that outlasts this container, because the endpoint gossipvalues accepts changes."
							+ " Set gossip.values.store=jdbc to save them in the database, or put"
							+ " gossip.node.state-directory on a persistent volume. If"
							+ " another service saves the values,"
							+ " or they need not last, set gossip.values.store=memory");
		}
	}

	@Override
	public void onApplicationEvent(GossipStartedEvent event) {
		if (this.isWritable) {
			this.node.services().requireValueTable();
		}
	}

}
