package io.gossip.boot.diagnostics;

import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.properties.ConditionalOnSwitch;
import io.gossip.node.GossipNode;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that checks whether an application
 * that uses Spring Cloud needs Spring Cloud LoadBalancer but does not have it on the
 * classpath.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(value = GossipNode.class, name = LoadBalancerCheck.LOAD_BALANCED)
@ConditionalOnMissingClass("org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory")
@ConditionalOnMissingBean(type = "org.springframework.cloud.client.loadbalancer.LoadBalancerClient")
@ConditionalOnSingleCandidate(GossipNode.class)
@ConditionalOnSwitch({ "enabled", "discovery.enabled" })
public final class GossipLoadBalancerCheckAutoConfiguration {

	GossipLoadBalancerCheckAutoConfiguration() {
	}

	@Bean
	@Lazy(false)
	LoadBalancerCheck gossipLoadBalancerCheck(ApplicationContext context) {
		return new LoadBalancerCheck(context);
	}

}
