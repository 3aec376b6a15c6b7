package io.gossip.boot.revocation;

import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.boot.GossipEventPublisher;
import io.gossip.boot.Readiness;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.RevocationSettings;
import io.gossip.revocation.Revocations;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.annotation.Bean;

/**
 * Enforces revocations: a revoked instance refuses requests, and the other members do not
 * call it. An {@link RevocationStore}, such as a database, decides which nodes are
 * revoked. Without such a bean, which {@code gossip.revocation.store} or the application
 * defines, there are no revocations.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class, before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnClass(GossipCluster.class)
@ConditionalOnSingleCandidate(GossipCluster.class)
@ConditionalOnBean({ RevocationStore.class, GossipConfig.class, GossipProperties.class })
public final class GossipRevocationAutoConfiguration {

	GossipRevocationAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	Revocations gossipRevocations(GossipCluster cluster, GossipConfig config, RevocationStore store,
			GossipProperties properties, ObjectProvider<GossipEventPublisher> publisher) {
		GossipProperties.Revocation revocation = properties.revocation();
		RevocationSettings settings = new RevocationSettings(revocation.interval(), revocation.maxAge(),
				revocation.whenUnconfirmed());
		Revocations revocations = new Revocations(cluster, config.node(), store, settings);
		revocations.subscribe((event) -> publisher.ifAvailable((each) -> each.publish(event)));
		return revocations;
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipRevocationLifecycle")
	RevocationLifecycle gossipRevocationLifecycle(Revocations revocations, ObjectProvider<Readiness> readiness) {
		readiness.ifAvailable((each) -> {
			each.refuseWhile(revocations::isRefusing);
			revocations.observe(each::publish);
		});
		return new RevocationLifecycle(revocations);
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipRevocationCallFilter")
	RevocationCallFilter gossipRevocationCallFilter(Revocations revocations) {
		return new RevocationCallFilter(revocations);
	}

	@Bean
	@ConditionalOnMissingBean(ApplicationAvailability.class)
	RevocableAvailability gossipRevocableAvailability(Revocations revocations) {
		return new RevocableAvailability(revocations);
	}

	@Bean
	static LazyInitializationExcludeFilter gossipRevocationLazyInitializationExcludeFilter() {
		return LazyInitializationExcludeFilter.forBeanTypes(RevocationLifecycle.class);
	}

}
