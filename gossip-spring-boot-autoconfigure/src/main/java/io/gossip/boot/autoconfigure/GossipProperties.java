package io.gossip.boot.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.gossip.config.AntiEntropyMode;
import io.gossip.config.SecuritySettings;
import io.gossip.config.SslSettings;
import io.gossip.revocation.WhenUnconfirmed;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties of the gossip node. The settings of the node have the same
 * names and defaults as in {@link io.gossip.config.GossipConfig}.
 *
 * @param enabled Whether to start a gossip node with the application. If false, the
 * application is the only member of a cluster of one.
 * @param cluster Name of the cluster. Nodes ignore packets of other clusters.
 * @param seeds Members to join through: host, host:port, [ipv6]:port, or
 * srv:_gossip._udp.example.org for the SRV records of a full domain name. Without seeds,
 * a node waits for others to join it.
 * @param seedsFile File with further seeds, one per line. It is read again at every
 * attempt to join and may be created later.
 * @param node Identity of the node.
 * @param transport Sockets.
 * @param join Joining the cluster.
 * @param failureDetection Failure detection.
 * @param dissemination Spreading of membership updates.
 * @param antiEntropy Anti-entropy: syncs of member tables between nodes.
 * @param healing Recovery from partitions.
 * @param leave Graceful shutdown.
 * @param limits Limits on memory and traffic.
 * @param security Protection of packets by a shared key or by certificates.
 * @param discovery Integration with Spring Cloud.
 * @param health Health indicator.
 * @param endpoint Actuator endpoint.
 * @param gauges Numbers that the members share.
 * @param cache Caches that all members share.
 * @param revocation Revoked members, which must not serve.
 * @param sentinels Names of important members, such as load balancers. The endpoint and
 * the metrics show whether they see the same members as this node.
 */
@ConfigurationProperties("gossip")
public record GossipProperties(@DefaultValue("true") boolean enabled, @DefaultValue("default") String cluster,
		@DefaultValue List<String> seeds, @Nullable String seedsFile, @DefaultValue Node node,
		@DefaultValue Transport transport, @DefaultValue Join join, @DefaultValue FailureDetection failureDetection,
		@DefaultValue Dissemination dissemination, @DefaultValue AntiEntropy antiEntropy, @DefaultValue Healing healing,
		@DefaultValue Leave leave, @DefaultValue Limits limits, @DefaultValue Security security,
		@DefaultValue Discovery discovery, @DefaultValue Health health, @DefaultValue Endpoint endpoint,
		@DefaultValue Gauges gauges, @DefaultValue Cache cache, @DefaultValue Revocation revocation,
		@DefaultValue List<String> sentinels) {

	/**
	 * Identity of the node.
	 *
	 * @param name Name of the node, unique in the cluster and stable over restarts.
	 * Without a name, every start of the application is a new member.
	 * @param zone Failure domain of the node, such as its availability zone.
	 * @param metadata Keys and values that the node publishes to all other members. The
	 * library adds 'service', 'http.port' and a few more, unless they are set here.
	 * @param stateDirectory Directory in which a named node keeps its version numbers, so
	 * that other members accept its updates at once after a restart. Without it, the node
	 * learns its version numbers from them.
	 */
	public record Node(@Nullable String name, @DefaultValue("") String zone, @DefaultValue Map<String, String> metadata,
			@Nullable String stateDirectory) {
	}

	/**
	 * Sockets.
	 *
	 * @param bindAddress Address to listen on.
	 * @param port UDP and TCP port to listen on, 0 for any free one. By default, the
	 * first free port from 7946 to 7955.
	 * @param portRange Number of consecutive ports to try, starting at the port. 10 if no
	 * port is set, otherwise 1.
	 * @param advertiseAddress Address at which other members reach this node. Detected by
	 * default.
	 * @param advertisePort Port at which other members reach this node, 0 for the port
	 * that it listens on.
	 * @param maxDatagramSize Maximum UDP payload to send. The default fits every IPv6
	 * network.
	 * @param maxFrameSize Maximum size of a frame, which is one message on a TCP stream.
	 * Limits the size of direct messages.
	 * @param maxConnections Maximum number of open TCP streams, incoming and outgoing
	 * together.
	 * @param connectTimeout How long opening a TCP stream may take.
	 * @param idleTimeout How long an unused TCP stream stays open.
	 */
	public record Transport(@DefaultValue("0.0.0.0") String bindAddress, @Nullable Integer port,
			@Nullable Integer portRange, @Nullable String advertiseAddress, @DefaultValue("0") int advertisePort,
			@DefaultValue("1232B") DataSize maxDatagramSize, @DefaultValue("64KB") DataSize maxFrameSize,
			@DefaultValue("256") int maxConnections, @DefaultValue("2s") Duration connectTimeout,
			@DefaultValue("15s") Duration idleTimeout) {
	}

	/**
	 * Joining the cluster.
	 *
	 * @param initialRetryInterval Pause after the first attempt to join, if no seed
	 * answers. Later pauses are longer.
	 * @param maxRetryInterval Longest pause between two attempts to join. The node never
	 * stops trying.
	 * @param attemptTimeout How long one attempt to join waits for an answer.
	 * @param maxSnapshotTrafficPerSecond Maximum bytes that this node sends to joiners
	 * per second.
	 * @param required Whether the application fails to start if the node cannot join.
	 * @param timeout How long the application waits for the node to join before the start
	 * fails. Applies only if gossip.join.required is true.
	 */
	public record Join(@DefaultValue("500ms") Duration initialRetryInterval,
			@DefaultValue("30s") Duration maxRetryInterval, @DefaultValue("3s") Duration attemptTimeout,
			@DefaultValue("512KB") DataSize maxSnapshotTrafficPerSecond, @DefaultValue("false") boolean required,
			@DefaultValue("30s") Duration timeout) {
	}

	/**
	 * Failure detection.
	 *
	 * @param probeInterval Time between two probes. A shorter interval detects failures
	 * sooner and sends more packets.
	 * @param probeTimeout Longest wait for an answer before the node also probes over a
	 * TCP stream. Must be at most half of the probe interval. By default, half of the
	 * probe interval, but no more than 500ms.
	 * @param indirectProbes Number of other members that this node asks to probe a member
	 * that does not answer.
	 * @param toleratedPause How long a member may pause (garbage collection, VM
	 * migration) without being declared failed. Two probe intervals are always tolerated.
	 * @param maxSuspicionFactor How many times longer than its minimum a suspicion lasts
	 * if no other member confirms it.
	 * @param suspicionConfirmations Number of confirmations that shorten a suspicion to
	 * its minimum. Each indirect probe without an answer is one.
	 * @param maxLocalHealth Maximum of the local health score. The score rises while this
	 * node is slow or misses packets. The node then probes more slowly. 0 switches local
	 * health off.
	 * @param zoneUnreachableTimeout How long a zone must be unreachable, with no member
	 * answering, before its members are declared failed. 0 treats them like all other
	 * members.
	 * @param maxAnnouncedPause Maximum time that this node waits for a member that has
	 * announced a pause. 0 ignores announcements.
	 */
	public record FailureDetection(@DefaultValue("1s") Duration probeInterval, @Nullable Duration probeTimeout,
			@DefaultValue("3") int indirectProbes, @DefaultValue("2s") Duration toleratedPause,
			@DefaultValue("6") int maxSuspicionFactor, @DefaultValue("3") int suspicionConfirmations,
			@DefaultValue("8") int maxLocalHealth, @DefaultValue("6m") Duration zoneUnreachableTimeout,
			@DefaultValue("1m") Duration maxAnnouncedPause) {
	}

	/**
	 * Spreading of membership updates.
	 *
	 * @param gossipInterval Time between two gossip ticks. At each tick, the node sends
	 * the waiting updates to a few random members.
	 * @param gossipFanout Number of random members that receive the waiting updates at
	 * each gossip tick.
	 * @param eagerFanout Number of members to which the node sends a new update without
	 * waiting for the next gossip tick.
	 * @param eagerDelay How long a new update waits for further updates, which then share
	 * its packet.
	 * @param maxSends How many times a node sends one update. 0 switches off rumors and
	 * broadcasts, so that updates spread by anti-entropy alone.
	 * @param maxTrafficPerSecond Maximum bytes of membership updates sent per second.
	 * Updates that ride on probes count, too.
	 * @param crossZoneShare Share of the update packets that may go to members of other
	 * zones, up to 1. Set it to 1 if zones do not matter.
	 */
	public record Dissemination(@DefaultValue("200ms") Duration gossipInterval, @DefaultValue("2") int gossipFanout,
			@DefaultValue("3") int eagerFanout, @DefaultValue("5ms") Duration eagerDelay,
			@DefaultValue("8") int maxSends, @DefaultValue("20KB") DataSize maxTrafficPerSecond,
			@DefaultValue("0.25") double crossZoneShare) {
	}

	/**
	 * Anti-entropy: syncs of member tables between nodes.
	 *
	 * @param interval Time between two syncs with a random member. 0 switches them off.
	 * @param divergenceDelay How long the views of peers must differ from the view of
	 * this node before it starts a sync without waiting for the interval.
	 * @param mode Whether this node sends its records to the peer in a sync that it
	 * starts (push), fetches the peer's records (pull), or does both (push-pull).
	 * @param maxTrafficPerSecond Maximum bytes of sync traffic sent per second.
	 */
	public record AntiEntropy(@DefaultValue("30s") Duration interval, @DefaultValue("1750ms") Duration divergenceDelay,
			@DefaultValue("push-pull") AntiEntropyMode mode, @DefaultValue("8KB") DataSize maxTrafficPerSecond) {
	}

	/**
	 * Recovery from partitions.
	 *
	 * @param interval Time between two attempts to reach a failed member, or a seed that
	 * is not a live member.
	 * @param retention How long this node remembers failed and left members.
	 */
	public record Healing(@DefaultValue("10s") Duration interval, @DefaultValue("24h") Duration retention) {
	}

	/**
	 * Graceful shutdown.
	 *
	 * @param timeout How long a leaving node waits for other members to confirm that it
	 * leaves.
	 * @param drainDelay How long the web server keeps serving after the node has left,
	 * for callers that do not know yet that it has left.
	 */
	public record Leave(@DefaultValue("5s") Duration timeout, @DefaultValue("2s") Duration drainDelay) {
	}

	/**
	 * Limits on memory and traffic.
	 *
	 * @param maxMembers Maximum number of members in the table, failed and left ones
	 * included.
	 * @param maxRumors Maximum number of membership updates that wait to be sent.
	 * @param maxTombstones Maximum number of failed and left members that are remembered.
	 * @param maxMetadataSize Maximum encoded size of this node's metadata, up to 6KB.
	 * @param maxSuspicions Maximum number of suspects for which this node runs a timer.
	 * It declares further suspects failed later.
	 * @param maxCorrectionsPerSecond Maximum number of corrections sent per second. A
	 * correction tells a member that this node sees it as suspected, failed or left, so
	 * that the member can refute this.
	 * @param maxQueuedEvents How many events may wait for listeners before events about
	 * the same member are merged.
	 * @param maxBroadcastsPerSecond Maximum number of broadcasts that this node starts
	 * per second.
	 * @param maxQueuedBroadcasts Maximum number of broadcasts that wait to be sent to
	 * other members.
	 * @param maxQueuedMessages Maximum number of broadcasts and direct messages that wait
	 * for listeners. Further ones are lost.
	 */
	public record Limits(@DefaultValue("20000") int maxMembers, @DefaultValue("4096") int maxRumors,
			@DefaultValue("10000") int maxTombstones, @DefaultValue("4096B") DataSize maxMetadataSize,
			@DefaultValue("4096") int maxSuspicions, @DefaultValue("100") int maxCorrectionsPerSecond,
			@DefaultValue("10000") int maxQueuedEvents, @DefaultValue("20") int maxBroadcastsPerSecond,
			@DefaultValue("256") int maxQueuedBroadcasts, @DefaultValue("1000") int maxQueuedMessages) {
	}

	/**
	 * Protection of packets by a shared key or by certificates. {@code toString()}
	 * contains no key.
	 *
	 * @param key Key that all members share: 32 random bytes in Base64. Packets are then
	 * encrypted and authenticated. Without a key, anybody who reaches the port can join.
	 * @param previousKey Old key that this node also uses while the members change to the
	 * new one.
	 * @param acceptPlaintext Whether this node also sends and accepts unprotected
	 * packets. Needed only while a running cluster gets its first key.
	 * @param ssl Certificates instead of a shared key.
	 */
	public record Security(@Nullable String key, @Nullable String previousKey,
			@DefaultValue("false") boolean acceptPlaintext, @DefaultValue Ssl ssl) {

		@Override
		public String toString() {
			return settings(null) + " and " + this.ssl;
		}

		SecuritySettings settings(@Nullable SslSettings certificates) {
			return new SecuritySettings(this.key, this.previousKey, this.acceptPlaintext, certificates);
		}

		/**
		 * Certificates instead of a shared key.
		 *
		 * @param bundle Name of the SSL bundle with the certificate of this node, its
		 * private key and the store of all members. The certificate must contain the name
		 * of the node.
		 */
		public record Ssl(@Nullable String bundle) {
		}

	}

	/**
	 * Integration with Spring Cloud.
	 *
	 * @param enabled Whether Spring Cloud's discovery client, service registry and load
	 * balancer use the members as service instances.
	 * @param readiness Whether other members call this instance only while it is ready:
	 * its ReadinessState accepts traffic, and the 'readiness' health group is not down.
	 * @param balancing How the load balancer chooses an instance. 'latency' prefers
	 * instances that answer quickly and have few open calls.
	 * @param order Order of the discovery client. If several registries know a service,
	 * the one with the lowest order provides its instances.
	 */
	public record Discovery(@DefaultValue("true") boolean enabled, @DefaultValue("true") boolean readiness,
			@DefaultValue("round-robin") Balancing balancing, @DefaultValue("0") int order) {
	}

	/**
	 * Health indicator.
	 *
	 * @param isolatedStatus Status of a node that sees no other member, although it has
	 * seeds or has lost several members at once.
	 * @param divergedStatus Status of a node whose view has differed from that of most
	 * other members for the divergence delay.
	 * @param divergenceThreshold Share of the recently received view hashes, 0 to 1, that
	 * must differ from that of this node before it counts as diverged.
	 * @param divergenceDelay How long the view hashes must differ before the node counts
	 * as diverged.
	 */
	public record Health(@DefaultValue("UP") String isolatedStatus, @DefaultValue("UP") String divergedStatus,
			@DefaultValue("0.5") double divergenceThreshold, @DefaultValue("1m") Duration divergenceDelay) {
	}

	/**
	 * Actuator endpoint.
	 *
	 * @param maxEvents Maximum number of recent events that the endpoint shows. 0 shows
	 * none.
	 * @param page Whether browsers get a web page from the endpoint instead of JSON.
	 */
	public record Endpoint(@DefaultValue("100") int maxEvents, @DefaultValue("true") boolean page) {
	}

	/**
	 * Numbers that the members share.
	 *
	 * @param meters Names of Micrometer meters to share with the other members, such as
	 * 'http.server.requests'.
	 * @param maxAge Maximum age of the readings of other members, up to 60s.
	 */
	public record Gauges(@DefaultValue List<String> meters, @DefaultValue("30s") Duration maxAge) {
	}

	/**
	 * Caches that all members share.
	 *
	 * @param names Names of the Spring caches whose evictions reach all members. If a
	 * member may have missed one, it clears its caches.
	 */
	public record Cache(@DefaultValue List<String> names) {
	}

	/**
	 * Revoked members, which must not serve.
	 *
	 * @param store Store that decides which members are revoked. Without one, revocations
	 * are off.
	 * @param whenUnconfirmed What this instance does while it cannot confirm that it is
	 * not revoked.
	 * @param maxAge How old the list of revocations may become before it counts as
	 * unconfirmed.
	 * @param interval Time between two reads of the store.
	 * @param jdbc Database as the store.
	 * @param zookeeper ZooKeeper as the store.
	 */
	public record Revocation(@Nullable RevocationStoreType store,
			@DefaultValue("serve") WhenUnconfirmed whenUnconfirmed, @DefaultValue("1m") Duration maxAge,
			@DefaultValue("10s") Duration interval, @DefaultValue Jdbc jdbc, @DefaultValue Zookeeper zookeeper) {

		/**
		 * Database as the store.
		 *
		 * @param initializeSchema Whether to create the table 'gossip_revocations' if it
		 * does not exist.
		 */
		public record Jdbc(@DefaultValue("false") boolean initializeSchema) {
		}

		/**
		 * ZooKeeper as the store.
		 *
		 * @param connectString Servers of the ensemble, as host:port with commas. Unused
		 * if the application has a CuratorFramework bean.
		 */
		public record Zookeeper(@DefaultValue("localhost:2181") String connectString) {
		}

	}

}
