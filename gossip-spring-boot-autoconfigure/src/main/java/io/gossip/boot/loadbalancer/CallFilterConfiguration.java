package io.gossip.boot.loadbalancer;

import io.gossip.boot.CallFilter;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.annotation.Bean;

/**
 * Leaves out the instances that this application must not call, as the {@link CallFilter}
 * beans decide. This works with every {@link ServiceInstanceListSupplier}, also with one
 * that the application defines. Spring Cloud creates one application context for each
 * service, and registers this class in it. The class must not be a
 * {@code @Configuration}, because a component scan would then register it in the
 * application context as well.
 */
class CallFilterConfiguration {

	@Bean
	static BeanPostProcessor gossipCallFilterPostProcessor(ObjectProvider<CallFilter> filters) {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String beanName) {
				return (bean instanceof ServiceInstanceListSupplier supplier)
						? new FilteredInstances(supplier, CallFilter.allOf(filters)) : bean;
			}

		};
	}

}
