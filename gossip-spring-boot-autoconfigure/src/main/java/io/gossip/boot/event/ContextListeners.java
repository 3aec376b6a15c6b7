package io.gossip.boot.event;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;

import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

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
			List<ApplicationListener<?>> registered = new ArrayList<>();
			try {
				listening.getApplicationListeners().forEach(registered::add);
			}
			catch (ConcurrentModificationException ex) {
				// Another thread is adding a listener. The beans are still found by name.
			}
			new UnreachableListeners(this.services, payloads, arePartial).check(listening.getBeanFactory(),
					this.beanNames, registered);
		}
	}

	/** Passes an event to all listeners that accept its type. */
	void publish(ApplicationEvent event) {
		IsolatingMulticaster current = this.multicaster;
		try {
			List<ApplicationListener<?>> registered = new ArrayList<>();
			if (this.context instanceof AbstractApplicationContext listening) {
				listening.getApplicationListeners().forEach(registered::add);
			}
			if (current == null || !current.known.equals(registered)) {
				current = new IsolatingMulticaster(registered);
				this.multicaster = current;
			}
		}
		catch (ConcurrentModificationException ex) {
			// The context's set has no lock, and another thread is adding a listener. Its
			// own multicaster knows all listeners, but stops at the first that fails.
			publishWithoutIsolation(event);
			return;
		}
		current.multicastEvent(event);
	}

	private void publishWithoutIsolation(ApplicationEvent event) {
		try {
			this.context
				.getBean(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME,
						ApplicationEventMulticaster.class)
				.multicastEvent(event);
		}
		catch (RuntimeException | Error ex) {
			this.services.reportFailure(event, ex);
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
