package io.gossip.micrometer;

import java.util.Locale;

import io.gossip.Internal;
import io.gossip.internal.counters.Counter;
import io.micrometer.common.docs.KeyName;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.docs.MeterDocumentation;
import org.jspecify.annotations.Nullable;

/**
 * The names, types, units and tags of the meters of a node.
 *
 * @hidden
 */
@Internal
public enum GossipMeters implements MeterDocumentation {

	MEMBERS("gossip.members", Meter.Type.GAUGE, null, "Members known to this node, by state", Tags.STATE),

	SUSPICIONS("gossip.suspicions", Counter.SUSPICIONS, "How many times a member became suspect"),

	SUSPICIONS_RATE("gossip.suspicions.rate", Meter.Type.GAUGE, null,
			"How many times a member became suspect within the last minute"),

	SUSPICIONS_REFUTED("gossip.suspicions.refuted", Counter.SUSPICIONS_REFUTED,
			"Suspicions that the suspected member refuted"),

	FAILURES("gossip.failures", Counter.FAILURES, "Members that were declared failed"),

	/** Counts false positives and members that were cut off by a network partition. */
	FAILURES_REFUTED("gossip.failures.refuted", Counter.FAILURES_REFUTED,
			"Members that were declared failed and came back without a restart"),

	PROBE("gossip.probe", Meter.Type.TIMER, null, "Round trips of the probes that the member answered directly"),

	PROBE_INDIRECT("gossip.probe.indirect", Meter.Type.TIMER, null,
			"Round trips of the probes that were answered through another member or over a connection"),

	PROBE_TIMEOUTS("gossip.probe.timeouts", Meter.Type.COUNTER, null, "Probes that got no answer in time"),

	/**
	 * For an update that is older than this node, the meter records the time since this
	 * node started.
	 */
	CONVERGENCE("gossip.convergence", Meter.Type.TIMER, null,
			"Age of each membership update when this node first received it"),

	UPDATES("gossip.updates", Meter.Type.COUNTER, null, "Membership updates that were new to this node, by source",
			Tags.SOURCE),

	/**
	 * A received packet may serve several purposes, so its class is {@code any}.
	 */
	PACKETS("gossip.packets", Meter.Type.COUNTER, null, "Packets, by direction and purpose", Tags.DIRECTION,
			Tags.CLASS),

	DATA("gossip.data", Meter.Type.COUNTER, "bytes", "Payload of the packets, without the headers of IP, UDP and TCP",
			Tags.DIRECTION, Tags.CLASS),

	/**
	 * Dashboards read the name of this node from the tags. The meter appears when the
	 * node has started, because the node may not know its own name before it has an
	 * address.
	 */
	NODE("gossip.node", Meter.Type.GAUGE, null, "Always 1. The tags describe this node", Tags.NAME, Tags.ZONE,
			Tags.VERSION),

	PHASE("gossip.phase", Meter.Type.GAUGE, null, "1 for the phase that this node is in, 0 for all other phases",
			Tags.PHASE),

	RUMORS_QUEUED("gossip.rumors.queued", Meter.Type.GAUGE, null, "Membership updates that wait to be sent"),

	RUMORS_OLDEST("gossip.rumors.oldest", Meter.Type.GAUGE, "seconds",
			"Age of the oldest membership update that waits to be sent, 0 if none waits"),

	/**
	 * The counter for a reason is registered when that reason first occurs, except for
	 * the reasons used by the sample Prometheus alerts, which are registered at startup.
	 */
	DROPS("gossip.drops", Meter.Type.COUNTER, null, "Packets that were dropped and work that was not done, by reason",
			Tags.REASON),

	/** The higher the score, the more slowly this node probes. */
	LOCAL_HEALTH("gossip.local.health", Meter.Type.GAUGE, null, "Local health score, 0 is best"),

	/**
	 * Nodes with equal values have the same members.
	 */
	VIEW_HASH("gossip.view.hash", Meter.Type.GAUGE, null,
			"Hash of the view, which is equal on nodes that see the same members"),

	VIEW_DIVERGENCE("gossip.view.divergence", Meter.Type.GAUGE, null,
			"Share (0 to 1) of the members heard recently whose view hash differs from this node's"),

	WARNINGS("gossip.warnings", Meter.Type.GAUGE, null, "Warnings that health currently shows"),

	ISOLATED("gossip.isolated", Meter.Type.GAUGE, null,
			"1 while all other members are silent, or no seed was reached within the join timeout"),

	PARTITION_SILENT("gossip.partition.silent", Meter.Type.GAUGE, null,
			"Members that went silent together, which may be a network partition"),

	OWNERSHIP_ELIGIBLE("gossip.ownership.eligible", Meter.Type.GAUGE, null,
			"Instances of this service that can own keys, NaN until this instance uses ownership", Tags.SERVICE),

	JOB_RUNS("gossip.jobs.runs", Meter.Type.COUNTER, null, "Runs of a scheduled job that this instance has begun",
			Tags.SERVICE, Tags.NAME),

	JOB_FAILURES("gossip.jobs.failures", Meter.Type.COUNTER, null,
			"Runs of a scheduled job that have thrown an exception, timed out or been abandoned on this instance",
			Tags.SERVICE, Tags.NAME),

	JOB_LATENESS("gossip.jobs.lateness", Meter.Type.TIMER, null,
			"Time from the first scheduled time that a run serves to its start on this instance", Tags.SERVICE,
			Tags.NAME),

	JOB_OVERDUE("gossip.jobs.overdue", Meter.Type.GAUGE, "seconds",
			"How long a scheduled job has been due without a run beginning on any instance", Tags.SERVICE, Tags.NAME),

	JOB_RUNNING("gossip.jobs.running", Meter.Type.GAUGE, "seconds",
			"How long the current run of a scheduled job has lasted on any instance, or 0", Tags.SERVICE, Tags.NAME),

	JOB_PAUSED("gossip.jobs.paused", Meter.Type.GAUGE, "seconds",
			"How long a scheduled job has been paused, which is at least a second, or 0", Tags.SERVICE, Tags.NAME),

	ZONES_UNREACHABLE("gossip.zones.unreachable", Meter.Type.GAUGE, null, "Zones in which no member answers"),

	/** Sentinels are members whose view hash this node watches. */
	SENTINELS_DIVERGENT("gossip.sentinels.divergent", Meter.Type.GAUGE, null,
			"Sentinels whose view hash has differed for two seconds, or is unknown. Suspicions do not change it"),

	/**
	 * Positive while a shared key is being introduced or rotated. Once it is 0 on all
	 * nodes, they no longer need to accept the previous key or plaintext packets.
	 */
	SECURITY_PENDING("gossip.security.pending", Meter.Type.GAUGE, null, "Members that do not use this node's key yet"),

	SECURITY_SESSIONS("gossip.security.sessions", Meter.Type.GAUGE, null,
			"Sessions of other nodes that the replay protection remembers"),

	SELF_REFUTATIONS("gossip.self.refutations", Counter.SELF_REFUTATIONS,
			"False claims about this node that it has refuted"),

	RUMORS_DUPLICATE("gossip.rumors.duplicate", Counter.RUMORS_DUPLICATE,
			"Membership updates that this node received although it knew them already"),

	MESSAGES_SENT("gossip.messages.sent", Counter.MESSAGES_SENT,
			"Messages of topics that this node sent to a member, or gossiped"),

	MESSAGES_RECEIVED("gossip.messages.received", Counter.MESSAGES_RECEIVED,
			"Messages of topics that this node received"),

	MESSAGES_DUPLICATE("gossip.messages.duplicate", Counter.MESSAGES_DUPLICATE,
			"Broadcasts that this node received although it had received them before"),

	SYNCS("gossip.syncs", Counter.SYNCS, "Anti-entropy syncs that this node started"),

	JOIN_ATTEMPTS("gossip.join.attempts", Counter.JOIN_ATTEMPTS, "Attempts to join that no seed answered"),

	IDENTITY_CONFLICTS("gossip.identity.conflicts", Counter.IDENTITY_CONFLICTS,
			"How often another live process was found to have the name of this node"),

	STALL("gossip.stall", Meter.Type.TIMER, null, "Pauses of this process, such as long garbage collections"),

	EVENTS_QUEUED("gossip.events.queued", Meter.Type.GAUGE, null, "Events that wait for listeners"),

	TOPIC_QUEUED("gossip.topic.queued", Meter.Type.GAUGE, null, "Messages that wait for the listeners of a topic",
			Tags.TOPIC),

	EVENTS_COALESCED("gossip.events.coalesced", Meter.Type.COUNTER, null,
			"Events that were merged because the listeners were too slow"),

	LISTENER_ERRORS("gossip.listener.errors", Meter.Type.COUNTER, null, "Exceptions thrown by listeners");

	private final String meterName;

	private final Meter.Type type;

	private final @Nullable String unit;

	private final String description;

	@SuppressWarnings("ImmutableEnumChecker") // callers only get copies
	private final KeyName[] tags;

	private final @Nullable Counter source;

	/** Declares a meter that shows one of the node's plain counters. */
	GossipMeters(String meterName, Counter source, String description) {
		this(meterName, Meter.Type.COUNTER, null, source, description, new KeyName[0]);
	}

	GossipMeters(String meterName, Meter.Type type, @Nullable String unit, String description, KeyName... tags) {
		this(meterName, type, unit, null, description, tags);
	}

	GossipMeters(String meterName, Meter.Type type, @Nullable String unit, @Nullable Counter source, String description,
			KeyName[] tags) {
		this.source = source;
		this.meterName = meterName;
		this.type = type;
		this.unit = unit;
		this.description = description;
		this.tags = tags;
	}

	@Override
	public String getName() {
		return this.meterName;
	}

	@Override
	public Meter.Type getType() {
		return this.type;
	}

	@Override
	public @Nullable String getBaseUnit() {
		return this.unit;
	}

	/** Returns the counter that the meter shows, or null if it shows something else. */
	@Nullable Counter source() {
		return this.source;
	}

	/** Returns the description that registries show. */
	String description() {
		return this.description;
	}

	@Override
	public KeyName[] getKeyNames() {
		return KeyName.merge(new KeyName[] { Tags.CLUSTER }, this.tags);
	}

	/**
	 * The tags of the meters. To keep cardinality low in large clusters, no tag
	 * identifies another member.
	 *
	 * @hidden
	 */
	@Internal
	public enum Tags implements KeyName {

		/** The name of the cluster, which every meter has. */
		CLUSTER,

		/** The name of this node, or of a scheduled job. */
		NAME,

		/** The service of this node, or empty if it has none. */
		SERVICE,

		/** The zone of this node, if it has one. */
		ZONE,

		/** The metadata {@code version} of this node, if there is one. */
		VERSION,

		/**
		 * The state of the members: {@code alive}, {@code suspect}, {@code failed} or
		 * {@code left}.
		 */
		STATE,

		/** The direction of the packets: {@code sent} or {@code received}. */
		DIRECTION,

		/**
		 * The purpose of the packets: {@code probe}, {@code rumor} (updates and
		 * application messages), {@code bulk} (joins and anti-entropy) or {@code any}.
		 */
		CLASS,

		/**
		 * How an update reached this node: {@code rumor}, {@code push},
		 * {@code anti-entropy}, {@code snapshot} or {@code connection}. The
		 * {@code UpdateSource} enum explains them.
		 */
		SOURCE,

		/** A lifecycle phase of this node, such as {@code joined}. */
		PHASE,

		/** The name of one of the application's topics. */
		TOPIC,

		/** The reason for a drop, such as {@code wrong-cluster}. */
		REASON;

		@Override
		public String asString() {
			// Without a prefix, these two would collide with common target labels.
			String prefix = (this == CLUSTER || this == SERVICE) ? "gossip." : "";
			return prefix + name().toLowerCase(Locale.ROOT);
		}

	}

}
