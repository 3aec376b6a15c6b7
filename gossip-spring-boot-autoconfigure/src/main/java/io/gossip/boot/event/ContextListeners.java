package io.gossip.boot.event;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;

import io.gossip.Internal;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * Multicasts events to the listeners of one application context and reports their
 * exceptions, so that one failing listener does not hide an event from the others. The
 * multicaster caches which listeners accept which events, so it is kept until the
 * listeners change.
 *
 * @hidden
 */
@Internal
public final class ContextListeners {

	private final ApplicationContext context;

	private final String[] beanNames;

	private final NodeServices services;

	private volatile @Nullable IsolatingMulticaster multicaster;

	ContextListeners(ApplicationContext context, NodeServices services) {
		this.services = services;
		this.context = context;
		this.beanNames = context.getBeanNamesForType(ApplicationListener.class, true, false);
	}

	/**
	 * Warns of the listeners that expect events of the node, but will get none.
	 * @param payloads the payload types of the {@code Topic} beans in this context or a
	 * child
	 * @param arePartial whether this context publishes the messages of further beans
	 * itself
	 */
	void warnOfUnreachable(List<ResolvableType> payloads, boolean arePartial) {
		if (this.context instanceof AbstractApplicationContext listening) {
			new UnreachableListeners(this.services, payloads, arePartial).check(listening.getBeanFactory(),
					this.beanNames, registeredIn(listening));
		}
	}

	/** Passes an event to all listeners that accept its type. */
	void publish(ApplicationEvent event) {
		IsolatingMulticaster current = this.multicaster;
		List<ApplicationListener<?>> registered = (this.context instanceof AbstractApplicationContext listening)
				? registeredIn(listening) : List.of();
		if (current == null || !current.known.equals(registered)) {
			current = new IsolatingMulticaster(registered);
			this.multicaster = current;
		}
		current.multicastEvent(event);
	}

	/** Returns a complete copy of the listeners that have been added to a context. */
	public static List<ApplicationListener<?>> registeredIn(AbstractApplicationContext context) {
		while (true) {
			try {
				List<ApplicationListener<?>> registered = new ArrayList<>();
				context.getApplicationListeners().forEach(registered::add);
				return registered;
			}
			catch (ConcurrentModificationException ex) {
				// The context's set has no lock, and another thread has added a listener.
			}
		}
	}

	private final class IsolatingMulticaster extends SimpleApplicationEventMulticaster {

		/** The listeners that were registered when the multicaster was created. */
		private final List<ApplicationListener<?>> known;

		IsolatingMulticaster(List<ApplicationListener<?>> known) {
			super(ContextListeners.this.context.getAutowireCapableBeanFactory());
			this.known = known;
			known.forEach(this::addApplicationListener);
			for (String name : ContextListeners.this.beanNames) {
				addApplicationListenerBean(name);
			}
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
