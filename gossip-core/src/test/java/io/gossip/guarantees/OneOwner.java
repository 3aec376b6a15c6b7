package io.gossip.guarantees;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A key never has two active owners, except in a partition, after a stall, after a start
 * that reached no seed, or after a shutdown that gave up. With a quorum, such a start is
 * no exception, and a clean partition only if a listener overruns the settling time.
 */
final class OneOwner implements Guarantee {

	/** The part of the settling time that the news of a move may need to arrive. */
	private static final Duration NEWS = Duration.ofSeconds(1);

	private final Experiment experiment;

	private final Plan plan;

	private final History history;

	OneOwner(Experiment experiment) {
		this.experiment = experiment;
		this.plan = experiment.plan;
		this.history = experiment.history;
	}

	@Override
	public @Nullable String violation() {
		for (String service : this.plan.sizes().keySet()) {
			List<Instance> instances = this.experiment.running(service);
			for (String key : Instance.KEYS) {
				List<Instance> owners = instances.stream()
					.filter((instance) -> instance.isActiveOwner(key) && !isExcused(instance))
					.toList();
				if (owners.size() > 1 && !isDivided(service)) {
					return key + " has several active owners: " + owners;
				}
			}
		}
		return null;
	}

	private boolean isExcused(Instance owner) {
		Duration timeToStop = this.plan.settlingTime().minus(NEWS);
		return this.history.isRecent(History.Kind.PAUSE, owner, this.plan.settlingTime())
				|| this.history.recent(History.Kind.STOPPING_WORK, Duration.ZERO)
					.anyMatch((stop) -> stop.instance() == owner && cannotConfirm(owner, stop.length())
							&& stop.length().compareTo(timeToStop) > 0);
	}

	private boolean cannotConfirm(Instance owner, Duration within) {
		return this.history.isRecent(History.Kind.PAUSE, owner, within.plus(NEWS))
				|| this.history.isRecent(History.Kind.PARTITION, within.plus(this.plan.healing()))
				|| this.history.isRecent(History.Kind.SPLIT, within.plus(NEWS));
	}

	private boolean isDivided(String service) {
		if (this.history.isRecent(History.Kind.PARTIAL_PARTITION, this.plan.healing())) {
			return true;
		}
		return this.plan.quorum(service) == 1 && (this.history.isRecent(History.Kind.PARTITION, this.plan.healing())
				|| this.history.isRecent(History.Kind.SPLIT, this.plan.settlingTime()));
	}

}
