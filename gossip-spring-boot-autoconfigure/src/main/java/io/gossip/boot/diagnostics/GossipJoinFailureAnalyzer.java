package io.gossip.boot.diagnostics;

import java.util.List;

import io.gossip.boot.GossipJoinFailedException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.env.Environment;

/**
 * Explains a failed start: the node is required to join, but no seed has answered. If
 * packets of another cluster arrived during that time, {@code gossip.cluster} probably
 * differs between this node and its seeds.
 */
final class GossipJoinFailureAnalyzer extends AbstractFailureAnalyzer<GossipJoinFailedException> {

	private final @Nullable Environment environment;

	GossipJoinFailureAnalyzer(@Nullable Environment environment) {
		this.environment = environment;
	}

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, GossipJoinFailedException cause) {
		String cluster = property("gossip.cluster", "default");
		String seeds = seeds();
		String separator = System.lineSeparator();
		String description = "The gossip node could not join cluster '" + cluster + "'. " + cause.getMessage() + "."
				+ separator + separator + "    Seeds: " + seeds;
		for (String warning : cause.warnings()) {
			description += separator + "    " + warning;
		}
		if (cause.foreignPackets() > 0) {
			description += separator + "    Packets of another cluster that arrived meanwhile: "
					+ cause.foreignPackets();
			return new FailureAnalysis(description,
					"The seeds run, but their cluster has another name. If they belong to this cluster, set"
							+ " 'gossip.cluster' (now '" + cluster + "') to the same name on all nodes."
							+ " Otherwise, correct 'gossip.seeds'.",
					cause);
		}
		String action = "Check that the seeds run, that 'gossip.cluster' is '" + cluster
				+ "' and 'gossip.security.key' the same there, and that UDP and TCP pass between the hosts."
				+ " Raise 'gossip.join.timeout' if they need longer to start, or set 'gossip.join.required' to false"
				+ " to start without them.";
		return new FailureAnalysis(description, action, cause);
	}

	/**
	 * Returns the configured seeds as text. They are read with a {@link Binder}, because
	 * a YAML list becomes several properties.
	 */
	private String seeds() {
		List<String> known = (this.environment != null)
				? Binder.get(this.environment).bind("gossip.seeds", Bindable.listOf(String.class)).orElseGet(List::of)
				: List.of();
		if (Boolean.parseBoolean(property("gossip.jdbc-seeds.enabled", "false"))) {
			return "from the table gossip_seeds";
		}
		return known.isEmpty() ? "defined by a bean" : String.join(", ", known);
	}

	private String property(String name, String otherwise) {
		String value = (this.environment != null) ? this.environment.getProperty(name) : null;
		return (value != null) ? value : otherwise;
	}

}
