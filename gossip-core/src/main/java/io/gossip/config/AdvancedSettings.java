package io.gossip.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.Gauges;
import io.gossip.Internal;

/**
 * Tuning knobs of the protocol. Few applications need them, and unlike {@link Settings}
 * they may change in any minor release. Sizes are in bytes.
 */
public final class AdvancedSettings {

	private static final Duration PLAIN_IDLE_TIMEOUT = Duration.ofSeconds(20);

	private static final Duration TLS_IDLE_TIMEOUT = Duration.ofMinutes(3);

	static final List<Setting<?>> ALL = new ArrayList<>();

	/**
	 * Maximum UDP payload to send. The default fits every IPv6 network.
	 */
	public static final Setting<Integer> MAX_DATAGRAM_SIZE = add(
			Setting.size("advanced.transport.max-datagram-size", 1232, 576, 8192));

	/**
	 * Maximum size of one message on a TCP connection. It also limits the size of a
	 * message that the application sends to a single member.
	 */
	public static final Setting<Integer> MAX_FRAME_SIZE = add(
			Setting.size("advanced.transport.max-frame-size", 64 * 1024, 24 * 1024, 1 << 20));

	/**
	 * Maximum number of open TCP connections, incoming and outgoing together. With
	 * certificates, a node needs two for each other member. Cache evictions are sent
	 * directly as long as the number of receivers is at most two fifths of this value
	 * (102 by default). With more receivers, evictions are spread by gossip.
	 */
	public static final Setting<Integer> MAX_CONNECTIONS = add(
			Setting.number("advanced.transport.max-connections", 256, 2, 65536));

	/**
	 * How long opening a TCP connection may take.
	 */
	public static final Setting<Duration> CONNECT_TIMEOUT = add(Setting.duration("advanced.transport.connect-timeout",
			Duration.ofSeconds(2), Duration.ofMillis(10), Duration.ofMinutes(5)));

	/**
	 * How long an unused TCP connection stays open. The default is 20 seconds, or three
	 * minutes with certificates. TLS connections, and connections that serve to detect
	 * crashes, get a keepalive within this time.
	 */
	public static final Setting<Duration> IDLE_TIMEOUT = add(
			Setting.duration("advanced.transport.idle-timeout", null, Duration.ofMillis(100), Duration.ofDays(1))
				.derived((config) -> config.usesCertificates() ? TLS_IDLE_TIMEOUT : PLAIN_IDLE_TIMEOUT));

	/**
	 * Backoff after the first attempt to join that no seed answers. It grows with each
	 * further attempt.
	 */
	public static final Setting<Duration> JOIN_INITIAL_RETRY_INTERVAL = add(Setting.duration(
			"advanced.join.initial-retry-interval", Duration.ofMillis(500), Duration.ofMillis(10), Duration.ofDays(1)));

	/**
	 * Longest backoff between two attempts to join. The node never stops trying.
	 */
	public static final Setting<Duration> JOIN_MAX_RETRY_INTERVAL = add(Setting.duration(
			"advanced.join.max-retry-interval", Duration.ofSeconds(30), Duration.ofMillis(10), Duration.ofDays(1)));

	/**
	 * How long one attempt to join waits for an answer.
	 */
	public static final Setting<Duration> JOIN_ATTEMPT_TIMEOUT = add(Setting.duration("advanced.join.attempt-timeout",
			Duration.ofSeconds(3), Duration.ofMillis(10), Duration.ofDays(1)));

	/**
	 * Maximum bytes per second that this node sends to the joining nodes that have
	 * contacted it as their seed. If the member list is larger than this limit, the node
	 * may send one whole list per second. In a large cluster, joining nodes also fetch
	 * parts of the list from members that are not their seeds. That traffic has a
	 * separate, smaller limit.
	 */
	public static final Setting<Integer> MAX_SNAPSHOT_TRAFFIC = add(
			Setting.size("advanced.join.max-snapshot-traffic-per-second", 512 * 1024, 64 * 1024, 1 << 30));

	/**
	 * Longest wait for the answer to a probe before the node also probes over TCP. Must
	 * be at most half of the probe interval. The default is half of the probe interval,
	 * but at most 500ms. With the preset wan, the limit of 500ms does not apply.
	 */
	public static final Setting<Duration> PROBE_TIMEOUT = add(
			Setting.duration("advanced.failure-detection.probe-timeout", null, Duration.ofMillis(1), Duration.ofDays(1))
				.derived(AdvancedSettings::defaultProbeTimeout));

	/**
	 * Number of other members that this node asks to probe a member that does not answer.
	 */
	public static final Setting<Integer> INDIRECT_PROBES = add(
			Setting.number("advanced.failure-detection.indirect-probes", 3, 0, 16));

	/**
	 * Factor that lengthens the suspicion timeout if no other member confirms a
	 * suspicion. The suspicion timeout is the time after which a suspected member is
	 * declared failed. Without the factor, it is calculated from the gossip interval, the
	 * probe timeout and the size of the cluster.
	 */
	public static final Setting<Integer> MAX_SUSPICION_FACTOR = add(
			Setting.number("advanced.failure-detection.max-suspicion-factor", 6, 1, 100));

	/**
	 * Number of other members that must confirm a suspicion before the short suspicion
	 * timeout applies. Until then, the timeout is multiplied by max-suspicion-factor.
	 * With 0, the short timeout always applies, as in plain SWIM. A small cluster needs
	 * fewer confirmations, and a cluster of up to three members needs none.
	 */
	public static final Setting<Integer> SUSPICION_CONFIRMATIONS = add(
			Setting.number("advanced.failure-detection.suspicion-confirmations", 1, 0, 8));

	/**
	 * Upper limit of the local health score (from the Lifeguard paper), or 0 to disable
	 * the score. The score rises while this node is slow or loses packets. With a higher
	 * score, the node probes less often.
	 */
	public static final Setting<Integer> MAX_LOCAL_HEALTH = add(
			Setting.number("advanced.failure-detection.max-local-health", 8, 0, 32));

	/**
	 * Maximum time that this node waits for a member that has announced a pause. A member
	 * does that with GossipNode.announcePause, and before Actuator takes a heap dump. The
	 * setting does not shorten the tolerated-pause of that member. With 0, the node
	 * ignores such announcements.
	 */
	public static final Setting<Duration> MAX_ANNOUNCED_PAUSE = add(
			Setting.duration("advanced.failure-detection.max-announced-pause", Duration.ofMinutes(1), Duration.ZERO,
					Duration.ofHours(1)));

	/**
	 * Time between two gossip rounds, in which the node sends pending updates to a few
	 * random members.
	 */
	public static final Setting<Duration> GOSSIP_INTERVAL = add(
			Setting.duration("advanced.dissemination.gossip-interval", Duration.ofMillis(200), Duration.ofMillis(10),
					Duration.ofMinutes(1)));

	/**
	 * Number of random members that receive the pending updates in each gossip round.
	 */
	public static final Setting<Integer> GOSSIP_FANOUT = add(
			Setting.number("advanced.dissemination.gossip-fanout", 2, 1, 16));

	/**
	 * Number of members to which the node pushes a new update without waiting for the
	 * next gossip round.
	 */
	public static final Setting<Integer> EAGER_FANOUT = add(
			Setting.number("advanced.dissemination.eager-fanout", 3, 0, 16));

	/**
	 * How long a new update waits for further updates that can share its packet. Must not
	 * exceed the gossip interval.
	 */
	public static final Setting<Duration> EAGER_DELAY = add(Setting.duration("advanced.dissemination.eager-delay",
			Duration.ofMillis(5), Duration.ZERO, Duration.ofMinutes(1)));

	/**
	 * Maximum number of times that a node transmits each update. With 0, the node gossips
	 * neither updates nor application data, and updates spread only through anti-entropy
	 * syncs.
	 */
	public static final Setting<Integer> MAX_SENDS = add(Setting.number("advanced.dissemination.max-sends", 8, 0, 64));

	/**
	 * Maximum bytes of membership updates sent per second, including those piggybacked on
	 * probes. The limit is up to seven times higher while many members start at once.
	 * Gossiped application data, such as cluster values and messages, has a separate
	 * limit of four times this value.
	 */
	public static final Setting<Integer> MAX_RUMOR_TRAFFIC = add(
			Setting.size("advanced.dissemination.max-traffic-per-second", 20 * 1024, 1 << 10, 1 << 30));

	/**
	 * The limit for broadcasts, as a multiple of {@link #MAX_RUMOR_TRAFFIC}.
	 * @hidden
	 */
	@Internal
	public static final long MESSAGES_FACTOR = 4;

	/**
	 * Fraction of the update packets that go to other zones. Members of a small zone
	 * automatically use a higher fraction, so that their updates still reach the other
	 * zones. With 1, zones are ignored.
	 */
	public static final Setting<Double> CROSS_ZONE_SHARE = add(
			Setting.share("advanced.dissemination.cross-zone-share", 0.25, 0.01, 1));

	/**
	 * Interval between anti-entropy syncs, in which this node compares its state with a
	 * random member and repairs differences. With 0, there are no periodic syncs.
	 */
	public static final Setting<Duration> ANTI_ENTROPY_INTERVAL = add(Setting.duration("advanced.anti-entropy.interval",
			Duration.ofSeconds(30), Duration.ZERO, Duration.ofDays(1)));

	/**
	 * How long the views of other members must differ from this node's view before the
	 * node starts a sync, without waiting for the anti-entropy interval.
	 */
	public static final Setting<Duration> DIVERGENCE_DELAY = add(
			Setting.duration("advanced.anti-entropy.divergence-delay", Duration.ofMillis(1750), Duration.ofMillis(100),
					Duration.ofDays(1)));

	/**
	 * Whether a sync that this node starts sends its records to the peer (push), fetches
	 * the peer's records (pull), or does both (push-pull).
	 */
	public static final Setting<AntiEntropyMode> ANTI_ENTROPY_MODE = add(
			Setting.of("advanced.anti-entropy.mode", AntiEntropyMode.class, AntiEntropyMode.PUSH_PULL));

	/**
	 * Maximum bytes of sync traffic sent per second. The limit is up to seven times
	 * higher while many members start at once.
	 */
	public static final Setting<Integer> MAX_SYNC_TRAFFIC = add(
			Setting.size("advanced.anti-entropy.max-traffic-per-second", 8 * 1024, 1 << 10, 1 << 30));

	/**
	 * Time between two attempts to reach failed members, so that the cluster merges after
	 * a network partition. It also affects how often the node looks up its seeds.
	 */
	public static final Setting<Duration> HEALING_INTERVAL = add(Setting.duration("advanced.healing.interval",
			Duration.ofSeconds(10), Duration.ofMillis(100), Duration.ofDays(1)));

	/**
	 * How long this node remembers members that have failed or left.
	 */
	public static final Setting<Duration> RETENTION = add(Setting.duration("advanced.healing.retention",
			Duration.ofHours(24), Duration.ofMinutes(1), Duration.ofDays(20)));

	/**
	 * Maximum age of a reading of a shared gauge. It applies when the caller does not
	 * pass a maximum age.
	 */
	public static final Setting<Duration> MAX_READING_AGE = add(Setting.duration("advanced.gauges.max-age",
			Duration.ofSeconds(30), Duration.ofMillis(1), Gauges.LONGEST_MAX_AGE));

	/**
	 * Maximum number of entries in the member list, including members that have failed or
	 * left. When the list is full, the node forgets members that have failed or left. If
	 * there are none, it ignores new members.
	 */
	public static final Setting<Integer> MAX_MEMBERS = add(
			Setting.number("advanced.limits.max-members", 20_000, 2, 1_000_000));

	/**
	 * Maximum number of membership updates that wait to be sent. Beyond it, updates of
	 * low priority are dropped.
	 */
	public static final Setting<Integer> MAX_RUMORS = add(
			Setting.number("advanced.limits.max-rumors", 4096, 16, 1_000_000));

	/**
	 * Maximum number of members that this node remembers after they have failed or left.
	 */
	public static final Setting<Integer> MAX_TOMBSTONES = add(
			Setting.number("advanced.limits.max-tombstones", 10_000, 1, 1_000_000));

	/**
	 * Maximum encoded size of the labels in gossip.node.metadata. Entries that the
	 * library adds do not count.
	 */
	public static final Setting<Integer> MAX_METADATA_SIZE = add(
			Setting.size("advanced.limits.max-metadata-size", 4096, 0, 6144));

	/**
	 * Maximum number of suspicion timers that run at once. Beyond it, suspected members
	 * take longer to be declared failed.
	 */
	public static final Setting<Integer> MAX_SUSPICIONS = add(
			Setting.number("advanced.limits.max-suspicions", 4096, 1, 1_000_000));

	/**
	 * Maximum number of corrections sent per second. A correction tells a member that
	 * this node considers it suspected, failed or left, so that the member can answer
	 * that it is alive.
	 */
	public static final Setting<Integer> MAX_CORRECTIONS_PER_SECOND = add(
			Setting.number("advanced.limits.max-corrections-per-second", 100, 1, 100_000));

	/**
	 * Number of events that may wait for slow listeners before events about the same
	 * member are merged.
	 */
	public static final Setting<Integer> MAX_QUEUED_EVENTS = add(
			Setting.number("advanced.limits.max-queued-events", 10_000, 16, 10_000_000));

	/**
	 * Maximum number of cluster values that this node writes per second. After a quiet
	 * time, the node may write ten times as many at once. In a cluster of more than 65
	 * members, it is also the maximum number of the application's topic messages that
	 * this node gossips per second.
	 */
	public static final Setting<Integer> MAX_BROADCASTS_PER_SECOND = add(
			Setting.number("advanced.limits.max-broadcasts-per-second", 20, 1, 10_000));

	/**
	 * Maximum number of published messages that wait to be passed on to other members.
	 */
	public static final Setting<Integer> MAX_QUEUED_BROADCASTS = add(
			Setting.number("advanced.limits.max-queued-broadcasts", 256, 4, 4096));

	/**
	 * Number of direct messages (those sent to this member alone) that may wait for the
	 * slow listeners of one topic. Beyond that number, the senders must wait. If messages
	 * from publish are in the same queue, more direct messages can be accepted, up to a
	 * total size of 16 MB. Each message counts as its size plus 100 bytes.
	 */
	public static final Setting<Integer> MAX_QUEUED_MESSAGES = add(
			Setting.number("advanced.limits.max-queued-messages", 1000, 16, 1_000_000));

	private AdvancedSettings() {
	}

	private static <T> Setting<T> add(Setting<T> setting) {
		ALL.add(setting);
		return setting;
	}

	private static Duration defaultProbeTimeout(GossipConfig config) {
		Duration half = config.get(Settings.PROBE_INTERVAL).dividedBy(2);
		Duration longest = Duration.ofMillis(500);
		return (half.compareTo(longest) < 0 || config.get(Settings.PRESET) == Preset.WAN) ? half : longest;
	}

}
