package io.gossip.guarantees;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.MemberEvent;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import org.jspecify.annotations.Nullable;

/**
 * Starts, graceful stops and rolling deployments in a sound network cause no warning, as
 * long as each new node can reach a seed within the join timeout and any quorum is kept.
 */
final class NoFalseAlarm implements Guarantee {

	/** A seed must be up this long before the join timeout to count as reachable. */
	private static final Duration MARGIN = Duration.ofSeconds(1);

	private final Experiment experiment;

	private final Set<String> servicesWithoutQuorum = new TreeSet<>();

	private boolean applies;

	private @Nullable String loggedWarning;

	NoFalseAlarm(Experiment experiment) {
		this.experiment = experiment;
		this.applies = !experiment.plan.hasFaults();
	}

	/** A failure is no warning in health, but is one in the log. */
	@Override
	public void observe(Instance instance) {
		instance.cluster.subscribe(MemberEvent.Failed.class,
				(event) -> this.loggedWarning = instance + " logs " + event);
	}

	@Override
	public @Nullable String violation() {
		List<Instance> running = this.experiment.running();
		if (this.applies && running.stream().anyMatch((each) -> cannotReachSeed(each, running))) {
			this.experiment.history.log("network", "has no seed for a new node, so warnings are allowed");
			this.applies = false;
		}
		if (!this.applies) {
			return null;
		}
		for (Instance instance : running) {
			List<Instance> peers = this.experiment.running(instance.service);
			if (instance.uptime().toSeconds() > 3 && peers.stream()
				.filter((each) -> each.isMember() && !each.isStopping())
				.count() < this.experiment.plan.quorum(instance.service)) {
				this.servicesWithoutQuorum.add(instance.service);
			}
			for (String warning : instance.warnings()) {
				if (!warning.contains("quorum") || !this.servicesWithoutQuorum.contains(instance.service)) {
					return instance + " warns: " + warning;
				}
			}
		}
		return this.loggedWarning;
	}

	private boolean cannotReachSeed(Instance instance, List<Instance> running) {
		Duration timeout = this.experiment.plan.config().get(Settings.JOIN_TIMEOUT);
		return instance.node.phase() == NodePhase.JOINING && instance.uptime().plus(MARGIN).compareTo(timeout) > 0
				&& running.stream()
					.noneMatch((seed) -> seed != instance && seed.node.index() < this.experiment.plan.seeds()
							&& !seed.isStopping());
	}

}
