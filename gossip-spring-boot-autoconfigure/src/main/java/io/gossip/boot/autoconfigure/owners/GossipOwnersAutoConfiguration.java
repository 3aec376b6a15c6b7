package io.gossip.boot.autoconfigure.owners;

import io.gossip.GossipCluster;
import io.gossip.boot.GossipEventPublisher;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.OwnerChanged;
import io.gossip.internal.ownership.Owners;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Provides the {@link Owners} bean. It finds out when a key, such as the name of a job,
 * gets another member as its owner. Each {@link OwnerChanged} is published as an
 * application event.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipCluster.class)
@ConditionalOnSingleCandidate(GossipCluster.class)
public final class GossipOwnersAutoConfiguration {

	GossipOwnersAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	Owners gossipOwners(GossipCluster cluster, ObjectProvider<GossipEventPublisher> publisher) {
		Owners owners = new Owners(cluster);
		owners.subscribe((event) -> publisher.ifAvailable((each) -> each.publish(event)));
		return owners;
	}

}
