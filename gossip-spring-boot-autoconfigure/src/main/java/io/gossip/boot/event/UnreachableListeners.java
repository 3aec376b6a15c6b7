package io.gossip.boot.event;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.gossip.ClusterEvent;
import io.gossip.TopicMessage;
import io.gossip.revocation.RevocationEvent;
import io.gossip.spi.NodeServices;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.ResolvableType;

/**
 * Warns of listeners that Spring never calls because generics are invariant: those for a
 * family of events, such as {@code PayloadApplicationEvent<MemberEvent>}, and those for a
 * {@link TopicMessage} whose payload type no {@code Topic} bean has. It looks at the same
 * types as Spring's multicaster, and creates no bean.
 */
final class UnreachableListeners {

	private final NodeServices services;

	private final List<ResolvableType> payloads;

	private final boolean arePartial;

	/**
	 * Creates the check for the listeners of one context.
	 * @param payloads the payload types of the {@code Topic} beans
	 * @param arePartial whether those are only the beans of one child, which can withdraw
	 * a warning but not raise one
	 */
	UnreachableListeners(NodeServices services, List<ResolvableType> payloads, boolean arePartial) {
		this.services = services;
		this.payloads = payloads;
		this.arePartial = arePartial;
	}

	/**
	 * Checks the listeners of one context.
	 * @param beanNames the listener beans, including those that do not exist yet
	 * @param registered the listeners that exist, including those that are not beans
	 */
	void check(ConfigurableListableBeanFactory beans, String[] beanNames, List<ApplicationListener<?>> registered) {
		IdentityHashMap<Object, String> names = new IdentityHashMap<>();
		for (String beanName : beanNames) {
			String name = "bean '" + beanName + "'";
			names.put(beans.getSingleton(beanName), name);
			Class<?> type = beans.getType(beanName, /* allowFactoryBeanInit= */ false);
			// A smart listener chooses its events itself, and a scoped one gets them
			// through its proxy.
			if (type != null && !SmartApplicationListener.class.isAssignableFrom(type)
					&& !ScopedProxyUtils.isScopedTarget(beanName)) {
				checkType(name, ResolvableType.forClass(type));
				if (beans.containsBeanDefinition(beanName)) {
					// Only the definition knows the generics of a lambda.
					checkType(name, beans.getMergedBeanDefinition(beanName).getResolvableType());
				}
			}
		}
		for (ApplicationListener<?> listener : registered) {
			GenericApplicationListenerAdapter adapter = new GenericApplicationListenerAdapter(listener);
			String id = adapter.getListenerId().isEmpty() ? listener.getClass().getName() : adapter.getListenerId();
			checkFamilies(names.getOrDefault(listener, id), adapter::supportsEventType);
			if (listener instanceof ApplicationListenerMethodAdapter method
					&& method.getTargetMethod().getParameterCount() == 1) {
				checkMessages(id, ResolvableType.forMethodParameter(method.getTargetMethod(), 0),
						adapter::supportsEventType);
			}
		}
	}

	private void checkType(String name, ResolvableType listener) {
		ResolvableType event = listener.as(ApplicationListener.class).getGeneric();
		checkFamilies(name, event::isAssignableFrom);
		checkMessages(name, event, event::isAssignableFrom);
	}

	private void checkMessages(String name, ResolvableType event, Predicate<ResolvableType> supportsEvent) {
		ResolvableType message = (event.resolve() == PayloadApplicationEvent.class) ? event.getGeneric() : event;
		ResolvableType wanted = message.as(TopicMessage.class).getGeneric();
		if (wanted.resolve() == null) {
			return;
		}
		if (this.payloads.stream()
			.anyMatch((payload) -> payload.resolve() == null
					|| supportsEvent.test(ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class,
							ResolvableType.forClassWithGenerics(TopicMessage.class, payload))))) {
			this.services.warn(name + message, null);
		}
		else if (!this.arePartial) {
			String remedy = this.payloads.stream()
				.filter((payload) -> payload.isAssignableFrom(wanted))
				.findFirst()
				.map((payload) -> "Listen for TopicMessage<" + payload + ">, and switch over the payload.")
				.orElse("Make the topic a bean of that type, or call its subscribe method instead.");
			this.services.warn(name + message, "The listener " + name
					+ " is never called, because its context has no bean of the type Topic<" + wanted + ">. " + remedy);
		}
	}

	private void checkFamilies(String name, Predicate<ResolvableType> supportsEvent) {
		Stream.of(ClusterEvent.class, RevocationEvent.class).forEach((root) -> {
			List<Class<?>> accepted = withSubtypes(root)
				.filter((type) -> supportsEvent
					.test(ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, type)))
				.toList();
			if (!accepted.isEmpty() && accepted.stream().allMatch(Class::isInterface)) {
				warn(name, accepted.getFirst());
			}
		});
	}

	private static Stream<Class<?>> withSubtypes(Class<?> type) {
		Stream<Class<?>> subtypes = type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.empty();
		return Stream.concat(Stream.of(type), subtypes.flatMap(UnreachableListeners::withSubtypes));
	}

	private void warn(String name, Class<?> family) {
		String type = family.getCanonicalName().substring(family.getPackageName().length() + 1);
		String text = "The listener " + name + " is never called, because PayloadApplicationEvent<" + type
				+ "> does not match the subtypes that are published. Use an @EventListener method that takes a " + type
				+ ", or declare the listener with PayloadApplicationEvent<? extends " + type + ">.";
		this.services.warn(text, text);
	}

}
