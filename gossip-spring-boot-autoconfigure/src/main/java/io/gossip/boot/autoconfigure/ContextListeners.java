package io.gossip.boot.autoconfigure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.List;

import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Multicasts events to the listeners of one application context and reports their
 * exceptions, so that one failing listener does not hide an event from the others. The
 * multicaster caches which listeners accept which events, so it is kept until the
 * listeners change.
 */
final class ContextListeners {

	private final ApplicationContext context;

	private final String[] beanNames;

	private final NodeServices services;

	private @Nullable SimpleApplicationEventMulticaster multicaster;

	/** The registered listeners from which the multicaster was created. */
	private List<ApplicationListener<?>> known = List.of();

	ContextListeners(ApplicationContext context, NodeServices services) {
		this.services = services;
		this.context = context;
		this.beanNames = context.getBeanNamesForType(ApplicationListener.class, true, false);
	}

	/** Passes an event to all listeners that accept its type. */
	void publish(ApplicationEvent event) {
		multicaster().multicastEvent(event);
	}

	private synchronized SimpleApplicationEventMulticaster multicaster() {
		Collection<ApplicationListener<?>> registered = (this.context instanceof AbstractApplicationContext listening)
				? listening.getApplicationListeners() : List.of();
		SimpleApplicationEventMulticaster current = this.multicaster;
		if (current == null || this.known.size() != registered.size() || !registered.containsAll(this.known)) {
			current = new IsolatingMulticaster();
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

	private final class IsolatingMulticaster extends SimpleApplicationEventMulticaster {

		IsolatingMulticaster() {
			super(ContextListeners.this.context.getAutowireCapableBeanFactory());
		}

		@Override
		protected void invokeListener(ApplicationListener<?> listener, ApplicationEvent event) {
			try {
				super.invokeListener(listener, event);
			}
			catch (Throwable ex) {
				Object subject = (event instanceof PayloadApplicationEvent<?> wrapper) ? wrapper.getPayload() : event;
				ContextListeners.this.services.reportFailure(subject, ex);
			}
			// An interrupt flag that one listener leaves must not reach the next.
			Thread.interrupted();
		}

	}

}
