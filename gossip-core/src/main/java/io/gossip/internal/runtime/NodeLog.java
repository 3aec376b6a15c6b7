package io.gossip.internal.runtime;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.events.MembershipLog;
import io.gossip.internal.observer.DropReason;
import io.gossip.internal.observer.ProtocolObserver;
import io.gossip.internal.protocol.wire.VersionRange;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.seeds.SeedResolver;
import io.gossip.internal.text.HttpAddresses;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the start, the joining and the problems of this node. Problems that people must
 * solve also become warnings in health checks. Only the node thread may call the methods
 * that change fields, unless noted.
 */
public final class NodeLog implements ProtocolObserver, RejectedPeers.Sink {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.node.GossipNode");

	private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

	private static final long PEER_MILLIS = TimeUnit.MINUTES.toMillis(2);

	private volatile String node;

	private final String cluster;

	private Address advertised;

	private final NodeWarnings warnings;

	private final Set<DropReason> reasonsSeen = EnumSet.noneOf(DropReason.class);

	private final LongSupplier clockNanos;

	/** Why each member with an invalid HTTP address gets no calls. */
	private final SortedMap<NodeId, String> uncallable = new TreeMap<>();

	private @Nullable String mismatch;

	private String seeds = "[]";

	private List<Address> seedAddresses = List.of();

	private boolean isOtherClusterHeard;

	private boolean isSelfReached;

	private boolean isSeedIncompatible;

	private boolean isProceedingAlone;

	private long seedLoggedNanos;

	private @Nullable String conflict;

	private @Nullable Address duplicateLogged;

	private boolean isStateLogged;

	NodeLog(String node, String cluster, Address advertised, NodeWarnings warnings, LongSupplier clockNanos) {
		this.clockNanos = clockNanos;
		this.node = node;
		this.cluster = cluster;
		this.advertised = advertised;
		this.warnings = warnings;
	}

	/**
	 * Logs the addresses of this node, and warns if other hosts cannot reach the
	 * advertised address.
	 * @param bound the address that the node listens on
	 * @param config the settings of the node
	 */
	public void listening(Address bound, GossipConfig config) {
		String reached = this.advertised.equals(bound) ? "" : ", and other members reach it at " + this.advertised;
		LOGGER.info("Gossip node '{}' of cluster '{}' listens on {} (UDP and TCP){}", this.node, this.cluster, bound,
				reached);
		if (this.advertised.isLoopback() && !bound.isLoopback()) {
			LOGGER.warn("Other hosts cannot reach gossip node '{}' at {}. Set gossip.transport.advertise-address to an"
					+ " address of this host that they can reach.", this.node, this.advertised);
		}
		if (this.advertised.isLinkLocal()) {
			LOGGER.warn(
					"Only hosts on the same link can reach gossip node '{}' at {}. Set"
							+ " gossip.transport.advertise-address to an address that all members can reach.",
					this.node, this.advertised);
		}
		List<ClusterKey> keys = NodeKeys.of(config).all();
		if (!keys.isEmpty()) {
			encrypts(keys);
			if (config.get(Settings.ACCEPT_PLAINTEXT)) {
				warn("The cluster is not protected yet, because this node also sends and accepts plaintext. Remove"
						+ " gossip.security.accept-plaintext once all members have the key.");
			}
		}
		else if (!config.isEncrypted() && !bound.isLoopback()) {
			LOGGER.warn(
					"Gossip has no authentication: any process that can reach {} can join or disturb cluster '{}'. Set"
							+ " gossip.security.key, or keep the port within a trusted network.",
					bound, this.cluster);
		}
	}

	/** Logs a new advertised address, which may also change the name of the node. */
	void moved(Address address, String name) {
		this.node = name;
		LOGGER.info("Gossip node '{}' advertises {} instead of {}, following the addresses and routes of its host",
				name, address, this.advertised);
		this.advertised = address;
	}

	Address advertised() {
		return this.advertised;
	}

	/** Logs the ids of the one or two keys that encrypt the packets of this node. */
	public void encrypts(List<ClusterKey> keys) {
		LOGGER.info("Gossip node '{}' encrypts its packets with {}", this.node,
				(keys.size() == 1) ? "key " + keys.get(0) : "keys " + keys.get(0) + " and " + keys.get(1));
	}

	/** Logs that this node uses a new certificate. */
	public void certificateReplaced(Instant end) {
		this.warnings.clear(NodeWarnings.Kind.CERTIFICATE);
		this.warnings.clear(NodeWarnings.Kind.CERTIFICATE_REFUSED);
		LOGGER.info("Gossip node '{}' uses a new certificate, which expires on {}", this.node, end);
	}

	/** Logs that the new certificate is rejected. Any thread may call this method. */
	public void certificateRefused(RuntimeException reason) {
		String problem = "The new certificate cannot be used, so the old one stays. " + reason.getMessage() + ".";
		warnOnce(NodeWarnings.Kind.CERTIFICATE_REFUSED, problem, Long.MAX_VALUE);
	}

	/** Warns that the certificate expires soon, until it is replaced. */
	public void certificateEnds(Instant end) {
		warnOnce(NodeWarnings.Kind.CERTIFICATE, "The certificate of this node expires on " + end
				+ ". Renew it in the bundle of gossip.security.ssl.bundle, or the other members shut this node out.",
				Long.MAX_VALUE);
	}

	/**
	 * Records the configured seeds and the problems of their last lookup, so that later
	 * log messages can name them.
	 */
	void resolved(SeedResolver.Seeds found) {
		String problems = found.problems().isEmpty() ? "" : " (" + String.join("; ", found.problems()) + ")";
		this.seeds = found.texts() + problems;
		this.seedAddresses = found.addresses();
	}

	void joined(ClusterView view) {
		if (view.size() > 1) {
			reconnected();
			LOGGER.info("Gossip node '{}' joined cluster '{}'. {}", this.node, this.cluster,
					MembershipLog.members(view));
		}
		else if (!this.isProceedingAlone) {
			reconnected();
			LOGGER.info("Gossip node '{}' is the first member of cluster '{}'", this.node, this.cluster);
		}
	}

	/** Clears the warnings about seeds, because this node sees other members. */
	void reconnected() {
		this.warnings.clear(NodeWarnings.Kind.NO_SEED);
		this.warnings.clear(NodeWarnings.Kind.OTHER_KEY);
	}

	void proceedsAlone(Duration timeout) {
		this.isProceedingAlone = true;
		LOGGER.warn(
				"Gossip node '{}' could not join through {} within {} ms (gossip.join.timeout). It now works as a"
						+ " cluster of one, in which it owns all keys, and keeps looking for its seeds.",
				this.node, this.seeds, timeout.toMillis());
	}

	void lacksQuorumToProceed(int quorum) {
		LOGGER.warn("Gossip node '{}' could not join through {}, and does not work as a cluster of one, because"
				+ " gossip.ownership.quorum is {}. It keeps trying.", this.node, this.seeds, quorum);
	}

	/** Sets the problem that keeps this node from owning keys, or clears it. */
	void ownsNothing(@Nullable String problem) {
		if (problem == null) {
			this.warnings.clear(NodeWarnings.Kind.OWNS_NOTHING);
		}
		else {
			warnOnce(NodeWarnings.Kind.OWNS_NOTHING, problem, Long.MAX_VALUE);
		}
	}

	void stalledAsOwner(Duration stall) {
		LOGGER.warn("Gossip node '{}' was stalled for about {} ms, which is longer than"
				+ " gossip.failure-detection.tolerated-pause. It gives up its keys for the settling time, because other"
				+ " instances may have taken them.", this.node, stall.toMillis());
	}

	void overranSettlingTime(Duration settlingTime) {
		String problem = "An ownership listener or job is still running " + settlingTime.toMillis()
				+ " ms after this instance has lost its key, so another instance may be doing the same work."
				+ " Let it stop sooner, or raise gossip.ownership.settling-time on all instances.";
		warnOnce(NodeWarnings.Kind.OVERRUN, problem, PEER_MILLIS);
	}

	/** Sets a warning, and logs it unless there already is one of its kind. */
	void warnOnce(NodeWarnings.Kind kind, String problem, long validMillis) {
		if (this.warnings.set(kind, problem, validMillis)) {
			warn(problem);
		}
	}

	void warn(String problem) {
		LOGGER.warn("Gossip node '{}': {}", this.node, problem);
	}

	@Override
	public void onRefused(String sentence, boolean isAsked) {
		LOGGER.warn("Gossip node '{}': {}", this.node, sentence);
		if (isAsked) {
			this.warnings.set(NodeWarnings.Kind.OTHER_KEY, sentence, PEER_MILLIS);
		}
	}

	@Override
	public void onMismatch(Address peer, String sentence) {
		// Only a seed's answer may fail the start. Any other address could come from an
		// attacker who wants to keep this node from starting.
		if (this.seedAddresses.contains(peer)) {
			this.mismatch = sentence;
		}
	}

	/** Returns and forgets why a seed did not trust this node, or null. */
	@Nullable String takeMismatch() {
		String sentence = this.mismatch;
		this.mismatch = null;
		return sentence;
	}

	/** Warns once about a member whose metadata keeps it from getting calls. */
	void checkMetadata(MemberEvent event) {
		Member member = event.member();
		boolean isGone = event instanceof MemberEvent.Failed || event instanceof MemberEvent.Left;
		String problem = HttpAddresses
			.findProblem(member.metadata().get(ServiceMetadata.HTTP_HOST),
					member.metadata().get(ServiceMetadata.HTTP_PORT))
			.filter((found) -> !isGone)
			.map((found) -> member + " gets no calls, because " + Names.clean(found)
					+ ". Correct server.address or gossip.discovery.host there.")
			.orElse(null);
		if (Objects.equals(problem, this.uncallable.get(member.id()))) {
			return;
		}
		this.uncallable.compute(member.id(), (id, old) -> problem);
		if (problem != null) {
			LOGGER.warn("Gossip node '{}': {}", this.node, problem);
		}
		if (this.uncallable.isEmpty()) {
			this.warnings.clear(NodeWarnings.Kind.INVALID_METADATA);
		}
		else {
			this.warnings.set(NodeWarnings.Kind.INVALID_METADATA, this.uncallable.values().iterator().next());
		}
	}

	void failed(Throwable failure) {
		LOGGER.error(
				"Gossip node '" + this.node + "' of cluster '" + this.cluster
						+ "' stopped because of an internal error (please report it). Restart the application.",
				failure);
	}

	void stateUnusable(Path file, @Nullable String problem) {
		LOGGER.warn("Gossip node '{}' cannot use its state file {}: {}. It replaces the file and learns its version"
				+ " numbers from the other members. If this happens again, check whether another process writes"
				+ " to gossip.node.state-directory.", this.node, file, problem);
	}

	void valuesUnusable(Path file, @Nullable String problem) {
		LOGGER.warn("Gossip node '{}' cannot restore the cluster values from {}: {}. It has only those that other"
				+ " members know.", this.node, file, problem);
	}

	/**
	 * Logs the first failure to write the state file. Further failures are only counted.
	 */
	void stateNotWritten(Path file, Exception failure) {
		if (!this.isStateLogged) {
			this.isStateLogged = true;
			LOGGER.warn("Gossip node '{}' cannot write its state file {}: {}. Check the free space and the permissions"
					+ " of gossip.node.state-directory. The node keeps running, but after a restart it may"
					+ " have to learn its state from the other members. Further failures are only" + " counted.",
					this.node, file, failure.toString());
		}
	}

	void stuck() {
		LOGGER.error("The thread of gossip node '{}' is blocked and does not stop", this.node);
	}

	/**
	 * Warns that an attempt to join failed, because no seed answered. The first attempt
	 * is ignored, because the seeds may start at the same time as this node. Later, only
	 * attempts 2, 4, 8 and so on are logged, and one attempt per hour. A node that is
	 * meant to be alone therefore does not fill the log.
	 */
	@Override
	public void onJoinAttempt(int attempt, long retryDelayNanos) {
		if (attempt == 1) {
			return;
		}
		String problem = whyAlone();
		this.isOtherClusterHeard = false;
		this.isSelfReached = false;
		this.isSeedIncompatible = false;
		this.warnings.set(NodeWarnings.Kind.NO_SEED, problem,
				2 * TimeUnit.NANOSECONDS.toMillis(retryDelayNanos) + TimeUnit.MINUTES.toMillis(1));
		long nowNanos = this.clockNanos.getAsLong();
		if (Integer.bitCount(attempt) == 1 || nowNanos - this.seedLoggedNanos >= HOUR_NANOS) {
			this.seedLoggedNanos = nowNanos;
			LOGGER.warn("Gossip node '{}' is alone after {} attempts to join. {} It keeps trying.", this.node, attempt,
					problem);
		}
	}

	private String whyAlone() {
		if (this.isSeedIncompatible) {
			return "No seed of " + this.seeds + " has answered in a protocol version that this node speaks.";
		}
		if (this.isOtherClusterHeard) {
			return "A seed of " + this.seeds + " belongs to another cluster: gossip.cluster is '" + this.cluster
					+ "' here. Set the same name on all nodes.";
		}
		if (this.isSelfReached) {
			return "A seed of " + this.seeds + " leads back to this node, and no other answers. That is normal for the"
					+ " only instance behind a virtual address.";
		}
		return "No seed of " + this.seeds + " answers. Check gossip.seeds, that gossip.cluster is '" + this.cluster
				+ "' and gossip.security.key the same there, and that TCP passes between the hosts.";
	}

	/** Warns about a peer that has no protocol version in common with this node. */
	void incompatible(Address peer, boolean isMember, VersionRange theirs, VersionRange own) {
		boolean isSeed = this.seedAddresses.contains(peer);
		this.isSeedIncompatible |= isSeed;
		// Any other peer has probably connected from an ephemeral port.
		Object name = (isSeed || isMember) ? peer : peer.host();
		String older = (theirs.highest() < own.lowest()) ? "that node" : "this node";
		warnOnce(NodeWarnings.Kind.OTHER_VERSION,
				"Cannot communicate with " + name + ": it speaks protocol " + theirs + ", but this node speaks " + own
						+ ". The gossip library of " + older + " is too old for the other."
						+ " Upgrade the cluster by one minor version at a time.",
				PEER_MILLIS);
	}

	@Override
	public void onIdentityConflict(Member self, Address duplicate) {
		this.conflict = "The name '" + self.name() + "' is taken in cluster '" + this.cluster
				+ "': another live node has it at " + duplicate
				+ ". Give each node its own gossip.node.name, or stop the other one.";
		this.warnings.set(NodeWarnings.Kind.NAME_TAKEN, this.conflict, PEER_MILLIS);
		if (this.duplicateLogged == null || !this.duplicateLogged.equals(duplicate)) {
			this.duplicateLogged = duplicate;
			LOGGER.warn("Gossip node at {}: {}", self.address(), this.conflict);
		}
	}

	/**
	 * Returns why this node cannot join: another live node has the same name. The text
	 * also says what to do. Health checks show it, too.
	 */
	String nameTaken() {
		String reason = (this.conflict != null) ? this.conflict
				: "The name '" + this.node + "' is taken in cluster '" + this.cluster + "' by another live node.";
		this.warnings.set(NodeWarnings.Kind.NAME_TAKEN, reason);
		return reason;
	}

	@Override
	public void onDropped(DropReason reason) {
		this.isOtherClusterHeard |= reason == DropReason.WRONG_CLUSTER;
		this.isSelfReached |= reason == DropReason.OWN_PACKET;
		if (!this.reasonsSeen.add(reason)) {
			return;
		}
		if (reason == DropReason.MESSAGE_RATE_LIMIT) {
			LOGGER.warn("Gossip node '{}' has postponed a message or rejected a write, because it reached"
					+ " gossip.advanced.limits.max-broadcasts-per-second. Slow down, or raise the limit. Further"
					+ " drops are only counted.", this.node);
		}
		else if (reason == DropReason.TOO_BUSY) {
			LOGGER.warn("Gossip node '{}' handles packets too late, so other members declare it failed. It comes back"
					+ " when it keeps up. Give this process more CPU time.", this.node);
		}
		else {
			LOGGER.debug("Gossip node '{}' dropped something for the first time: {}. Further drops are only counted.",
					this.node, reason.label());
		}
	}

}
