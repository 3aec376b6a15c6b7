package io.gossip.boot.diagnostics;

import java.lang.annotation.Annotation;
import java.util.List;

import io.gossip.boot.lifecycle.MissingRequirementException;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Reports that an application needs the load balancer that it lacks. Eureka's starter
 * brings one along, so replacing that starter removes it, and the application would start
 * and then fail every call.
 */
record LoadBalancerCheck(ApplicationContext context) implements InitializingBean {

	static final String LOAD_BALANCED = "org.springframework.cloud.client.loadbalancer.LoadBalanced";

	private static final String ENABLED = "spring.cloud.loadbalancer.enabled";

	private static final List<String> GATEWAYS = List.of("org.springframework.cloud.gateway.route.RouteLocator",
			"org.springframework.cloud.gateway.server.mvc.common.MvcUtils");

	private static final String ACTION = "Add org.springframework.cloud:spring-cloud-starter-loadbalancer to the"
			+ " dependencies. Eureka's starter includes it, but the gossip starter does not.";

	@Override
	public void afterPropertiesSet() throws ClassNotFoundException {
		ClassLoader loader = this.context.getClassLoader();
		String[] clients = this.context
			.getBeanNamesForAnnotation(ClassUtils.forName(LOAD_BALANCED, loader).asSubclass(Annotation.class));
		if (clients.length > 0) {
			throw missing("The bean '" + clients[0] + "' is @LoadBalanced");
		}
		if (GATEWAYS.stream().anyMatch((type) -> ClassUtils.isPresent(type, loader))
				&& this.context.getEnvironment().getProperty(ENABLED, Boolean.class, true)) {
			Binder.get(this.context.getEnvironment())
				.bind("spring.cloud.gateway", Bindable.mapOf(String.class, String.class))
				.ifBound((properties) -> properties.forEach(LoadBalancerCheck::checkGatewayProperty));
		}
	}

	private static void checkGatewayProperty(String name, String value) {
		if (value.startsWith("lb:") || (name.endsWith("discovery.locator.enabled") && Boolean.parseBoolean(value))) {
			throw missing("The property 'spring.cloud.gateway." + name + "' is '" + value + "'");
		}
	}

	private static MissingRequirementException missing(String evidence) {
		return new MissingRequirementException(
				evidence + ", but there is no load balancer, so every call to a service by its name would fail.",
				ACTION);
	}

}
