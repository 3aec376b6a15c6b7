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
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/** The {@link TypedValues} of a node. Equal requests share one binding. */
final class ClusterTypedValues implements TypedValues, ApplicationListener<ApplicationReadyEvent>, Ordered {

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

	/**
	 * Keeps the application from becoming ready with the defaults, which could undo a
	 * kill switch. Spring Boot accepts traffic when the listeners of this event have
	 * returned.
	 */
	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		if (!this.bindings.isEmpty()) {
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
