package io.gossip.sample;

import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.web.client.RestClient;

/**
 * Service discovery: a load-balanced HTTP client. This is plain Spring Cloud LoadBalancer
 * configuration, for which the starter supplies the instances from the cluster's
 * membership.
 */
@Configuration(proxyBeanMethods = false)
class QuoteClientConfiguration {

	/**
	 * Only clients that ask for {@code @LoadBalanced} get this builder, and each gets its
	 * own.
	 */
	@Bean(defaultCandidate = false)
	@Scope("prototype")
	@LoadBalanced
	RestClient.Builder loadBalancedRestClientBuilder(RestClientBuilderConfigurer configurer) {
		return configurer.configure(RestClient.builder());
	}

}
