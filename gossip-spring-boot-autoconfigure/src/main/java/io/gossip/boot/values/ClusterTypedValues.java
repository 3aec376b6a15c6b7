package io.gossip.boot.values;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.gossip.boot.TypedValues;
import io.gossip.node.GossipNode;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;

/** The {@link TypedValues} of a node. Equal requests share one binding. */
final class ClusterTypedValues implements TypedValues {

	private final GossipNode node;

	private final ConfigurableEnvironment environment;

	private final Map<Request, Binding<?>> bindings = new ConcurrentHashMap<>();

	ClusterTypedValues(GossipNode node, ConfigurableEnvironment environment) {
		this.node = node;
		this.environment = environment;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T extends Record> Supplier<T> bind(String prefix, Class<T> type) {
		if (prefix.isEmpty() || !ConfigurationPropertyName.isValid(prefix) || !type.isRecord()) {
			throw new IllegalArgumentException("Cannot bind '" + prefix + "' to " + type.getName()
					+ ": use a prefix in kebab case, such as 'order-limits', and a record");
		}
		return (Supplier<T>) this.bindings.computeIfAbsent(new Request(prefix, type), (request) -> {
			Binding<T> binding = new Binding<>(this.node, new RecordBinder<>(this.environment, prefix, type));
			// A typo is reported even if nobody reads the settings.
			this.node.cluster().values().subscribe((change) -> binding.get());
			binding.get();
			return binding;
		});
	}

	private record Request(String prefix, Class<?> type) {
	}

}
