package io.gossip.boot.properties;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.gossip.Internal;
import io.gossip.config.InvalidSettingException;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Fails the start of an application that was processed ahead of time if a property that
 * decides which beans exist has changed since the build. Spring would ignore the change.
 *
 * @hidden
 */
@Internal
public final class BuildTimeSwitches implements BeanFactoryPostProcessor {

	/** The properties of all conditions but that of caches, with their defaults. */
	static final Map<String, String> DEFAULTS = Map.of("enabled", "true", "discovery.enabled", "true",
			"discovery.readiness", "true", "discovery.balancing", "round-robin", "endpoint.page", "true",
			"revocation.store", "none", "jdbc-seeds.enabled", "false");

	private final Map<String, String> built;

	BuildTimeSwitches(Map<String, String> built) {
		this.built = built;
	}

	private static Map<String, String> read(Environment environment) {
		Binder binder = Binder.get(environment);
		Map<String, String> values = new TreeMap<>();
		DEFAULTS.keySet().forEach((name) -> values.put(name, read(binder, name)));
		boolean hasCaches = Stream.of("gossip.cache.names", "gossip.cache.cross-service")
			.anyMatch((name) -> !binder.bind(name, Bindable.listOf(String.class)).orElse(List.of()).isEmpty());
		values.put("cache.names", hasCaches ? "set" : "empty");
		return values;
	}

	/** Binds a switch like {@code GossipProperties}, and returns its usual spelling. */
	private static String read(Binder binder, String name) {
		Class<?> type = switch (name) {
			case "discovery.balancing" -> Balancing.class;
			case "revocation.store" -> RevocationStoreType.class;
			default -> Boolean.class;
		};
		String usual = Objects.requireNonNull(DEFAULTS.get(name), name);
		return binder.bind("gossip." + name, type)
			.map(Object::toString)
			.orElse(usual)
			.toLowerCase(Locale.ROOT)
			.replace('_', '-');
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		read(beans.getBean(Environment.class)).forEach((name, value) -> {
			// These two also work if their beans exist, as in a training run for CDS.
			boolean isTurnedOff = (name.equals("enabled") && value.equals("false")) || value.equals("empty");
			if (!value.equals(this.built.get(name)) && !isTurnedOff) {
				throw new InvalidSettingException(name, value, "was " + this.built.get(name)
						+ " when the application was processed ahead of time. That step has decided which beans exist,"
						+ " so the value cannot change at run time. Set the same value during the build, for example"
						+ " in application.yml");
			}
		});
	}

	/** Evaluates {@link ConditionalOnSwitch}. */
	static final class OnSwitch extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			ConditionalOnSwitch wanted = metadata.getAnnotations().get(ConditionalOnSwitch.class).synthesize();
			for (String name : wanted.value()) {
				if (!read(Binder.get(context.getEnvironment()), name).equals(wanted.is())) {
					return ConditionOutcome.noMatch("gossip." + name + " is not " + wanted.is());
				}
			}
			return ConditionOutcome.match();
		}

	}

	/** Records the values during the build, as part of the generated code. */
	public static final class Registrar implements ImportBeanDefinitionRegistrar {

		private final Environment environment;

		Registrar(Environment environment) {
			this.environment = environment;
		}

		@Override
		public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
			if (SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)) {
				registry.registerBeanDefinition("gossipBuildTimeSwitches",
						BeanDefinitionBuilder.rootBeanDefinition(BuildTimeSwitches.class)
							.addConstructorArgValue(read(this.environment))
							.getBeanDefinition());
			}
		}

	}

}
