package io.gossip.boot.lifecycle;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

import io.gossip.GossipException;
import io.gossip.NodePhase;
import io.gossip.boot.properties.Deployment;
import io.gossip.boot.properties.LifecycleProperties;
import io.gossip.boot.properties.SeedsProperty;
import io.gossip.boot.properties.TestIsolation;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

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

	private final NodeStarter starter;

	private final SeedsProperty seeds;

	private final Environment environment;

	private final AtomicBoolean hasBeenReady = new AtomicBoolean();

	StrayInstanceCheck(GossipNode node, NodeStarter starter, LifecycleProperties properties, Environment environment) {
		this.node = node;
		this.starter = starter;
		this.seeds = new SeedsProperty(properties.seeds(), environment);
		this.environment = environment;
	}

	/** Throws if this is a replica that cannot find the others, but depends on them. */
	void checkReachable() {
		String harm = this.node.lacksRemoteSeeds() ? findHarmOfBeingAlone() : null;
		if (harm != null && Deployment.isCertain(this.environment)) {
			this.node.halt();
			throw new MissingRequirementException(
					"This instance is deployed, but cannot find other replicas, because gossip.seeds names no host"
							+ " other than localhost. " + harm,
					"Set gossip.seeds to a DNS name or hosts that lead to the replicas"
							+ (this.node.config().isProtectedMode() ? ", and give them all the same gossip.security.key"
									: "")
							+ ".\nIf this instance is the only seed, it names itself: put its own host into"
							+ " gossip.seeds." + "\nIf there is never another instance, not even during an update, set"
							+ " gossip.enabled=false."
							+ "\nIf this is a one-off task, such as a migration, set both gossip.enabled=false and"
							+ " gossip.ownership.enabled=false. Otherwise the task runs the jobs of production."
							+ "\nIf the whole cluster runs on this machine and shares its localhost, set"
							+ " spring.main.cloud-platform=none. Do the same if this is only a development machine.");
		}
	}

	private @Nullable String findHarmOfBeingAlone() {
		return this.starter.participants.stream()
			.map(NodeParticipant::findHarmOfBeingAlone)
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Throws if an unset variable has left only blank seeds. A key is taken as a sign of
	 * a deployment on virtual machines, where nothing else shows it.
	 */
	void checkSeeds() {
		if (!this.node.lacksRemoteSeeds() || !this.seeds.hasUnsetVariable()) {
			return;
		}
		boolean hasOnlyAKey = this.seeds.isBlank() && this.node.config().isEncrypted()
				&& !TestIsolation.isActive(this.environment);
		if (hasOnlyAKey || Deployment.isCertain(this.environment)) {
			this.node.halt();
			throw new MissingRequirementException(
					"The property gossip.seeds is empty or has an empty entry, and names no other host, so this"
							+ " instance would be a cluster of one.",
					"Set the variable that gossip.seeds refers to."
							+ "\nIf this instance is the only seed, set the variable to the name of its own host."
							+ "\nIf the instance needs no other host, for example on a laptop, remove the property.");
		}
	}

	/** Throws if the node has stopped with an error, from which it will not recover. */
	void checkIntact() {
		if (this.node.phase() == NodePhase.BROKEN) {
			Throwable failure = this.node.diagnostics().status().failure();
			this.node.halt();
			throw new GossipException(
					"The gossip node has broken during the start: " + failure
							+ ((failure instanceof LinkageError)
									? ". Check the class path for mixed versions, as of Netty's modules" : ""),
					failure);
		}
	}

	/**
	 * Throws the refusal of a seed, unless it may be harmless: without a key, the seed
	 * may belong to a colleague or an unrelated project on this host.
	 */
	void onRefused(GossipException.NotTrusted refusal) {
		if (!this.node.config().isProtectedMode()
				|| this.starter.participants.stream().anyMatch(NodeParticipant::needsItsCluster)) {
			this.node.halt();
			throw refusal;
		}
	}

	@Override
	public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
		if (event.getState() != ReadinessState.ACCEPTING_TRAFFIC || this.hasBeenReady.getAndSet(true)) {
			return;
		}
		checkIntact();
		checkReachable();
		GossipException.NotTrusted tolerated = this.node.services().start().refusal();
		if (tolerated != null && this.node.config().isProtectedMode()) {
			onRefused(tolerated);
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
