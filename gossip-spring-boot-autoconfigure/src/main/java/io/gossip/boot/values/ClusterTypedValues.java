package io.gossip.boot.values;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.NodeStarter;
import io.gossip.node.GossipNode;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;

/** The {@link TypedValues} of a node. Equal requests share one binding. */
final class ClusterTypedValues implements TypedValues, SmartApplicationListener {

	/** Spring Cloud is optional, so its event is known only by name. */
	private static final String REFRESH = "org.springframework.cloud.context.environment.EnvironmentChangeEvent";

	private final GossipNode node;

	private final NodeStarter starter;

	private final ConfigurableEnvironment environment;

	private final Map<Request, Binding<?>> bindings = new ConcurrentHashMap<>();

	ClusterTypedValues(GossipNode node, NodeStarter starter, ConfigurableEnvironment environment) {
		this.node = node;
		this.starter = starter;
		this.environment = environment;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T extends Record> Supplier<T> bind(String prefix, Class<T> type) {
		if (prefix.isEmpty() || !ConfigurationPropertyName.isValid(prefix) || !type.isRecord()) {
			throw new IllegalArgumentException("Cannot bind '" + prefix + "' to " + type.getName()
					+ ": use a prefix in kebab case, such as 'order-limits', and a record");
		}
		Request request = new Request(prefix, type);
		Binding<?> binding = this.bindings.get(request);
		if (binding == null) {
			// Binding calls the record's constructor, so it must not happen under a lock.
			Binding<T> created = new Binding<>(this.node, new RecordBinder<>(this.environment, prefix, type));
			binding = Objects.requireNonNullElse(this.bindings.putIfAbsent(request, created), created);
		}
		Binding<T> shared = (Binding<T>) binding;
		shared.follow();
		return () -> {
			this.starter.startOnDemand();
			return shared.settings();
		};
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return type == ApplicationReadyEvent.class || type.getName().equals(REFRESH);
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (!(event instanceof ApplicationReadyEvent)) {
			this.bindings.values().forEach(Binding::refresh);
		}
		else if (!this.bindings.isEmpty()) {
			// Spring Boot accepts traffic when this returns. Doing so with the defaults
			// could undo a kill switch.
			this.starter.awaitValues();
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	private record Request(String prefix, Class<?> type) {
	}

}
