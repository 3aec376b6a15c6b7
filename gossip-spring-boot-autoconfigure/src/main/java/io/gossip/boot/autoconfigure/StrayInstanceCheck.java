package io.gossip.boot.autoconfigure;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import io.gossip.GossipException;
import io.gossip.ServiceMetadata;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * Fails the start of an instance that would work beside its cluster instead of in it. The
 * checks are repeated before it becomes ready, because a runner or a listener may have
 * scheduled jobs.
 */
final class StrayInstanceCheck implements ApplicationListener<AvailabilityChangeEvent<?>>, Ordered {

	private final GossipNode node;

	private final Environment environment;

	private final AtomicBoolean hasBeenReady = new AtomicBoolean();

	private volatile boolean isRefusalTolerated;

	StrayInstanceCheck(GossipNode node, Environment environment) {
		this.node = node;
		this.environment = environment;
	}

	/** Throws if this is a replica that cannot find the others, but depends on them. */
	void checkReachable() {
		if (this.node.config().isProtectedMode() && this.node.lacksRemoteSeeds() && needsItsCluster()
				&& Deployment.isCertain(this.environment)) {
			this.node.halt();
			throw new MissingRequirementException(
					"This instance is deployed and has " + (hasJobs() ? "scheduled jobs" : "shared caches")
							+ ", but cannot find other replicas, because it has no key and no seeds beyond localhost."
							+ " Every replica would run all jobs and miss the others' cache evictions.",
					"Set gossip.seeds to a DNS name or hosts that lead to the replicas, and give them all the same"
							+ " gossip.security.key. If this really is the only instance, even during an update, set"
							+ " gossip.enabled=false. If it is not deployed, set spring.main.cloud-platform=none.");
		}
	}

	/**
	 * Throws the refusal of a seed, unless it may be harmless: without a key, the seed
	 * may belong to a colleague or an unrelated project on this host.
	 */
	void onRefused(GossipException.NotTrusted refusal) {
		this.isRefusalTolerated = this.node.config().isProtectedMode() && !needsItsCluster();
		if (!this.isRefusalTolerated) {
			this.node.halt();
			throw refusal;
		}
	}

	private boolean needsItsCluster() {
		return hasJobs() || this.node.services().libraryMetadata().containsKey(ServiceMetadata.CACHES);
	}

	private boolean hasJobs() {
		return this.node.config().get(Settings.OWNERSHIP_ENABLED) && !this.node.diagnostics().jobs().isEmpty();
	}

	@Override
	public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
		if (event.getState() != ReadinessState.ACCEPTING_TRAFFIC || this.hasBeenReady.getAndSet(true)) {
			return;
		}
		checkReachable();
		if (this.isRefusalTolerated && needsItsCluster()) {
			try {
				this.node.awaitJoined(Duration.ZERO);
			}
			catch (GossipException.NotTrusted refusal) {
				onRefused(refusal);
			}
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
