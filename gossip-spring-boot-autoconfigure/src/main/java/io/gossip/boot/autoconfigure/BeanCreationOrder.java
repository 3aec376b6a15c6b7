package io.gossip.boot.autoconfigure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Notes the order in which beans become complete, because Spring destroys them in the
 * reverse order. Its own list of singletons has the order in which their creation began
 * if circular references are allowed.
 */
final class BeanCreationOrder implements BeanPostProcessor {

	private final ConfigurableListableBeanFactory beans;

	private final Map<String, Integer> positions = new ConcurrentHashMap<>();

	BeanCreationOrder(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (beanName != null && this.beans.containsBeanDefinition(beanName)) {
			// The product of a FactoryBean comes later, under the same name.
			this.positions.putIfAbsent(beanName, this.positions.size());
		}
		return bean;
	}

	/** Returns the names of all singletons. Those older than this bean come last. */
	List<String> youngestFirst() {
		List<String> names = new ArrayList<>(List.of(this.beans.getSingletonNames()));
		names.sort(Comparator.comparing((name) -> this.positions.getOrDefault(name, -1)));
		Collections.reverse(names);
		return names;
	}

}
