package io.gossip.boot.autoconfigure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Multicasts events to the listeners of one application context and collects their
 * exceptions, so that one failing listener does not hide an event from the others. The
 * multicaster caches which listeners accept which events, so it is kept until the
 * listeners change.
 */
final class ContextListeners {

	private final ApplicationContext context;

	private final String[] beanNames;

	/**
	 * The exceptions that listeners threw at the last event that the current thread
	 * published.
	 */
	private final ThreadLocal<List<Throwable>> errors = ThreadLocal.withInitial(ArrayList::new);

	private @Nullable SimpleApplicationEventMulticaster multicaster;

	/** The registered listeners from which the multicaster was created. */
	private List<ApplicationListener<?>> known = List.of();

	ContextListeners(ApplicationContext context) {
		this.context = context;
		this.beanNames = context.getBeanNamesForType(ApplicationListener.class, true, false);
	}

	/**
	 * Passes an event to all listeners that accept its type.
	 * @return the exceptions that listeners threw, empty if there were none
	 */
	List<Throwable> publish(ApplicationEvent event) {
		this.errors.remove();
		multicaster().multicastEvent(event);
		return this.errors.get();
	}

	private synchronized SimpleApplicationEventMulticaster multicaster() {
		Collection<ApplicationListener<?>> registered = (this.context instanceof AbstractApplicationContext listening)
				? listening.getApplicationListeners() : List.of();
		SimpleApplicationEventMulticaster current = this.multicaster;
		if (current == null || this.known.size() != registered.size() || !registered.containsAll(this.known)) {
			current = new SimpleApplicationEventMulticaster(this.context.getAutowireCapableBeanFactory()) {

				@Override
				protected void invokeListener(ApplicationListener<?> listener, ApplicationEvent event) {
					super.invokeListener(listener, event);
					// An interrupt flag that one listener leaves must not reach the next.
					Thread.interrupted();
				}

			};
			current.setErrorHandler((error) -> this.errors.get().add(error));
			this.known = copyOf(registered);
			this.known.forEach(current::addApplicationListener);
			for (String name : this.beanNames) {
				current.addApplicationListenerBean(name);
			}
			this.multicaster = current;
		}
		return current;
	}

	/**
	 * Copies the context's set, which has no lock and grows when a lazy bean is created.
	 */
	private static List<ApplicationListener<?>> copyOf(Collection<ApplicationListener<?>> registered) {
		while (true) {
			try {
				List<ApplicationListener<?>> copy = new ArrayList<>();
				registered.forEach(copy::add);
				return copy;
			}
			catch (ConcurrentModificationException ex) {
				Thread.onSpinWait();
			}
		}
	}

}
