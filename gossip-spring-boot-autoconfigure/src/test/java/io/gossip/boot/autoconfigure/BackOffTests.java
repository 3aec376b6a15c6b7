package io.gossip.boot.autoconfigure;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.context.reactive.StandardReactiveWebEnvironment;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that an application can replace every bean of a public type by one of its own,
 * and the health contributors and other named beans by one of the same name.
 */
class BackOffTests {

	/** This bean exists only if Curator is missing. */
	private static final String MISSING_STORE = "gossipMissingStore";

	/** The names of the default beans, by revocation store. */
	private static final Map<String, List<String>> DEFAULTS = new HashMap<>();

	static List<Method> beans() throws Exception {
		List<Method> beans = new ArrayList<>();
		for (Class<?> configuration : configurations()) {
			for (Class<?> type : withNested(configuration)) {
				Arrays.stream(type.getDeclaredMethods())
					.filter((method) -> AnnotatedElementUtils.hasAnnotation(method, Bean.class))
					.filter((method) -> !method.getName().equals(MISSING_STORE))
					.filter((method) -> isNamed(method) || Modifier.isPublic(replacingType(method).getModifiers()))
					.forEach(beans::add);
			}
		}
		return beans;
	}

	private static List<Class<?>> configurations() throws Exception {
		List<Class<?>> classes = new ArrayList<>();
		for (String name : imports()) {
			classes.add(ClassUtils.forName(name, BackOffTests.class.getClassLoader()));
		}
		return classes;
	}

	private static List<String> imports() throws IOException {
		URL resource = GossipAutoConfiguration.class
			.getResource("/META-INF/spring/org.springframework.boot.autoconfigure.AutoConfiguration.imports");
		assertThat(resource).isNotNull();
		String text = new String(resource.openStream().readAllBytes(), StandardCharsets.UTF_8);
		return text.lines().filter((line) -> line.startsWith("io.gossip.")).toList();
	}

	private static List<Class<?>> withNested(Class<?> configuration) {
		return Stream.concat(Stream.of(configuration), Arrays.stream(configuration.getDeclaredClasses())).toList();
	}

	@Test
	void allAutoConfigurationsAreLookedAt() throws Exception {
		assertThat(configurations()).hasSizeGreaterThanOrEqualTo(12);
		assertThat(beans()).extracting(Method::getName)
			.hasSizeGreaterThan(18)
			.contains("gossipNode", "gossipCluster", "gossipHealthContributor", "gossipRevocationHealthContributor");
	}

	@ParameterizedTest
	@MethodSource("beans")
	void aBeanGivesWayToOneOfTheApplication(Method bean) {
		assertThat(DEFAULTS.computeIfAbsent(storeOf(bean), (store) -> definitions(bean, null, "")))
			.as("the default bean")
			.contains(bean.getName());
		if (isNamed(bean)) {
			assertThat(typeOf(bean, Object.class, bean.getName())).isEqualTo(Object.class);
		}
		else {
			assertThat(definitions(bean, replacingType(bean), "own")).contains("own").doesNotContain(bean.getName());
		}
	}

	private static boolean isNamed(Method bean) {
		ConditionalOnMissingBean condition = bean.getAnnotation(ConditionalOnMissingBean.class);
		return condition != null && condition.name().length > 0;
	}

	private static Class<?> replacingType(Method bean) {
		ConditionalOnMissingBean condition = bean.getAnnotation(ConditionalOnMissingBean.class);
		return (condition != null && condition.value().length > 0) ? condition.value()[0] : bean.getReturnType();
	}

	private static String storeOf(Method bean) {
		return bean.getDeclaringClass().getName().contains("ZooKeeper") ? "zookeeper" : "jdbc";
	}

	private static List<String> definitions(Method bean, @Nullable Class<?> type, String name) {
		return List.of(new Definitions(bean, type, name).getBeanDefinitionNames());
	}

	private static Class<?> typeOf(Method bean, Class<?> type, String name) {
		return ((RootBeanDefinition) new Definitions(bean, type, name).getBeanFactory().getMergedBeanDefinition(name))
			.getBeanClass();
	}

	/** A context that creates no beans, so that it need not be closed. */
	private static final class Definitions extends AnnotationConfigApplicationContext {

		Definitions(Method bean, @Nullable Class<?> type, String name) {
			setEnvironment(new StandardReactiveWebEnvironment());
			TestPropertyValues
				.of("management.endpoints.web.exposure.include=*", "gossip.discovery.balancing=latency",
						"gossip.revocation.store=" + storeOf(bean), "gossip.gauges.meters=executor.queued",
						"gossip.cache.names=prices")
				.applyTo(this);
			// The context counts as both kinds of web application.
			getBeanFactory().registerScope("session", new SimpleThreadScope());
			registerBeanDefinition("healthEndpoint", new RootBeanDefinition(HealthEndpoint.class));
			registerBeanDefinition("healthEndpointGroups", new RootBeanDefinition(HealthEndpointGroups.class));
			registerBeanDefinition("meterRegistry", new RootBeanDefinition(SimpleMeterRegistry.class));
			if (type != null) {
				registerBeanDefinition(name, new RootBeanDefinition(type));
			}
			register(Configurations.getClasses(AutoConfigurations.of(classes())));
			refresh();
		}

		private static Class<?>[] classes() {
			try {
				return configurations().toArray(Class<?>[]::new);
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Override
		protected void finishBeanFactoryInitialization(ConfigurableListableBeanFactory beanFactory) {
		}

		@Override
		protected void finishRefresh() {
		}

	}

}
