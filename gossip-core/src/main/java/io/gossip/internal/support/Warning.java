package io.gossip.internal.support;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The kinds of warning, in the order in which health shows them. A warning lasts until it
 * is cleared. If the end of its cause cannot be observed, it has a lifetime instead,
 * which starts again each time that the cause is observed. {@code monitoring.md}
 * documents these times.
 */
public enum Warning {

	/** The cluster has rejected this node, because another process has its name. */
	NAME_TAKEN(null),

	/** This node is a member, and another process has its name. */
	NAME_SHARED(Duration.ofMinutes(2)),

	/** The keys or certificates of this node and a seed or member do not match. */
	OTHER_KEY(Duration.ofMinutes(2)),

	/** A peer has no protocol version in common with this node. */
	OTHER_VERSION(Duration.ofMinutes(2)),

	/** A seed belongs to another cluster. */
	OTHER_CLUSTER(Duration.ofMinutes(2)),

	/** This node has not joined through its seeds within the join timeout. */
	NOT_JOINED(null),

	/** This node sees members, but has not received their snapshot. */
	NO_SNAPSHOT(null),

	/** All other members have gone silent. */
	ISOLATED(null),

	/** No member of a zone answers. */
	ZONE_UNREACHABLE(null),

	/** Several members have gone silent together. */
	PARTITION(null),

	/** The certificate of this node expires soon. */
	CERTIFICATE_EXPIRES(null),

	/** The new certificate of this node is not valid, so the old one stays. */
	CERTIFICATE_REFUSED(null),

	/** The holder of a certificate of the cluster's authority is refused. */
	CERTIFICATE_OF_PEER(Duration.ofMinutes(2)),

	/** This node has a key, but still accepts plaintext. */
	ACCEPTS_PLAINTEXT(null),

	/** A member cannot reach the advertised address of this node. */
	ADDRESS_UNREACHABLE(Duration.ofMinutes(1)),

	/** Several running members advertise one address. */
	SHARED_ADDRESS(Duration.ofMinutes(1)),

	/** The zone of a member differs from that of this node only in letter case. */
	ZONE_SPELLING(null),

	/** The process cannot open sockets. */
	NO_FILE_DESCRIPTOR(Duration.ofMinutes(1)),

	/** Connections to some live members fail or stall. */
	TCP_FAILS(null),

	/** Some members answer only over TCP. */
	TCP_ONLY(null),

	/**
	 * A cluster with certificates will soon need more connections than a node may have.
	 */
	CONNECTIONS_LIMIT(null),

	/** The member table has no room for a live member. */
	MEMBERS_LIMIT(Duration.ofMinutes(2)),

	/** This node does not keep up with its packets. */
	OVERLOADED(Duration.ofMinutes(2)),

	/** Other members suspect this node again and again. */
	SUSPECTED(Duration.ofMinutes(10)),

	/** Some members stop answering and come back again and again. */
	FLAPPING(Duration.ofMinutes(10)),

	/** A member publishes an invalid HTTP host or port. */
	INVALID_METADATA(null),

	/** This node owns no keys, for a reason that nobody has chosen. */
	OWNS_NOTHING(null),

	/** This node has given up its keys because of a pause. */
	STALLED_AS_OWNER(Duration.ofMinutes(2)),

	/**
	 * A key is stuck, because of its job, its listener or an instance that is silent.
	 */
	HANDOVER_HANGS(null),

	/** A scheduled job should have run. */
	JOB_OVERDUE(null),

	/** A job may have missed a time while all members were stopped. */
	JOB_MISSED(Duration.ofMinutes(10)),

	/** A run of a scheduled job was interrupted too often. */
	JOB_ABANDONED(Duration.ofMinutes(10)),

	/** A run goes on although its timeout has interrupted it. */
	JOB_IGNORES_TIMEOUT(null),

	/** The memory of scheduled jobs is full. */
	TOO_MANY_JOBS(Duration.ofMinutes(10)),

	/** Another instance has run a job for a time that is still to come. */
	CLOCKS_DIFFER(Duration.ofMinutes(10)),

	/** The shutdown could not wait for all jobs and listeners. */
	SHUTDOWN_GAVE_UP(null),

	/** The application sends messages or writes values faster than it may. */
	RATE_LIMITED(Duration.ofMinutes(2)),

	/** The store of the cluster values cannot be read or written. */
	VALUES_NOT_SAVED(null),

	/** This node has written a value to a file system that will not last. */
	VALUES_NOT_LASTING(null),

	/** There is little room for more cluster values. */
	VALUES_NEARLY_FULL(null),

	/** A file or a row with saved state could not be used. */
	STATE_UNUSABLE(Duration.ofMinutes(10)),

	/** The state directory cannot be written. */
	STATE_NOT_WRITTEN(null),

	/** A listener holds up the events behind it. */
	LISTENER_BLOCKED(null),

	/** Messages of one of the application's topics are known to be lost. */
	MESSAGES_LOST(Duration.ofMinutes(2)),

	/** A codec has rejected messages of a topic. */
	MESSAGES_UNDECODABLE(Duration.ofMinutes(10)),

	/** Events are being merged, because the listeners are too slow. */
	EVENTS_MERGED(Duration.ofMinutes(2)),

	/** A problem that an integration has reported. It outlives a restart of the node. */
	INTEGRATION(null),

	/** Like {@link #INTEGRATION}, for a problem whose end cannot be observed. */
	INTEGRATION_INCIDENT(Duration.ofMinutes(10));

	private final @Nullable Duration lifetime;

	Warning(@Nullable Duration lifetime) {
		this.lifetime = lifetime;
	}

	/** Returns how long the warning lasts unless it is raised again. */
	public long lifetimeNanos() {
		return (this.lifetime != null) ? this.lifetime.toNanos() : Long.MAX_VALUE;
	}

}
