package io.gossip.micrometer;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.GossipCluster;
import io.gossip.GossipMessage;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.internal.runtime.EventStatistics;
import io.gossip.internal.runtime.NettyGossipCluster;
import io.gossip.internal.runtime.SentinelStatus;
import io.gossip.diagnostics.DropReason;
import io.gossip.diagnostics.ProbeOutcome;
import io.gossip.diagnostics.ProtocolObserver;
import io.gossip.diagnostics.TrafficClass;
import io.gossip.diagnostics.UpdateSource;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * Counts what happens on one node, and provides the counts to Micrometer as
 * {@link GossipMeters}. Set this object as the observer of the node, pass the node to
 * {@link #watch}, and bind this object to any number of registries, in any order.
 *
 * <p>
 * The registries read the counters from this object. So all registries show the same
 * counters, and a restart of the node does not reset them. A timer has only the times
 * measured after its registry was bound. Registries keep weak references: keep a
 * reference to this object for as long as you need its meters.
 */
public final class GossipMetrics implements MeterBinder, ProtocolObserver {

	private static final TrafficClass[] CLASSES = TrafficClass.values();

	private static final DropReason[] REASONS = DropReason.values();

	private static final UpdateSource[] SOURCES = UpdateSource.values();

	/**
	 * The drop reasons that the Prometheus alerts of this project use. Their counters
	 * exist from the start. If a counter appeared only with the first drop, the
	 * {@code increase()} function of Prometheus would miss that drop.
	 */
	private static final Set<DropReason> ALERTED = Set.of(DropReason.WRONG_CLUSTER, DropReason.MEMBERS_LIMIT,
			DropReason.TOMBSTONES_LIMIT, DropReason.SUSPICIONS_LIMIT, DropReason.ZONES_LIMIT,
			DropReason.MESSAGE_QUEUE_FULL, DropReason.MESSAGE_RATE_LIMIT, DropReason.MESSAGE_STALE,
			DropReason.SEND_FAILED, DropReason.SEND_QUEUE_FULL, DropReason.STATE_WRITE_FAILED);

	/**
	 * The counters without tags whose counts this object keeps itself. It reads the other
	 * counters without tags from the node.
	 */
	private static final List<GossipMeters> PLAIN = List.of(GossipMeters.SUSPICIONS, GossipMeters.SUSPICIONS_REFUTED,
			GossipMeters.FAILURES, GossipMeters.FAILURES_REFUTED, GossipMeters.SELF_REFUTATIONS,
			GossipMeters.RUMORS_DUPLICATE, GossipMeters.MESSAGES_SENT, GossipMeters.MESSAGES_RECEIVED,
			GossipMeters.MESSAGES_DUPLICATE, GossipMeters.SYNCS, GossipMeters.JOIN_ATTEMPTS,
			GossipMeters.IDENTITY_CONFLICTS, GossipMeters.PROBE_TIMEOUTS);

	/**
	 * The histogram buckets for the round trips of probes. The last one is the default
	 * probe interval, within which an answer must arrive.
	 */
	private static final Duration[] PROBE_BUCKETS = millis(1, 2, 5, 10, 20, 50, 100, 200, 500, 1000);

	private static final Duration[] CONVERGENCE_BUCKETS = millis(5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000,
			30_000, 120_000, 600_000);

	/**
	 * The index at which {@link #packets} and {@link #bytes} count received packets. The
	 * lower indexes count sent packets by traffic class, which is not known for received
	 * ones.
	 */
	private static final int RECEIVED = CLASSES.length;

	private final Tags tags;

	private final AtomicLongArray packets = new AtomicLongArray(CLASSES.length + 1);

	private final AtomicLongArray bytes = new AtomicLongArray(CLASSES.length + 1);

	private final AtomicLongArray drops = new AtomicLongArray(REASONS.length);

	/**
	 * The counts of the {@link #PLAIN} counters. The index is the ordinal of the counter
	 * in {@link GossipMeters}.
	 */
	private final AtomicLongArray counts = new AtomicLongArray(GossipMeters.values().length);

	private final CopyOnWriteArrayList<MeterRegistry> registries = new CopyOnWriteArrayList<>();

	/**
	 * The timers of all registries, for each way in which an update can reach this node.
	 */
	private final List<List<Timer>> convergenceTimers = Stream.of(SOURCES)
		.<List<Timer>>map((way) -> new CopyOnWriteArrayList<>())
		.toList();

	private final List<Timer> directProbeTimers = new CopyOnWriteArrayList<>();

	private final List<Timer> indirectProbeTimers = new CopyOnWriteArrayList<>();

	private final List<Timer> stallTimers = new CopyOnWriteArrayList<>();

	private volatile @Nullable GossipCluster cluster;

	/**
	 * This node as it was when {@link GossipCluster#joined()} completed, null before
	 * that.
	 */
	private @Nullable Member self;

	/** Creates meters without additional tags. */
	public GossipMetrics() {
		this(Tags.empty());
	}

	/**
	 * Creates meters with additional tags. If several nodes share a registry, each node
	 * needs other tags, so that their meters differ.
	 * @param tags the tags
	 */
	public GossipMetrics(Iterable<Tag> tags) {
		this.tags = Tags.of(tags);
	}

	/**
	 * Sets the node whose members, queues and view hash the gauges show. Until this
	 * method is called, the gauges are NaN. Call it before the node starts.
	 * @param watched the node
	 * @return this object
	 */
	public GossipMetrics watch(GossipCluster watched) {
		this.cluster = watched;
		// If the seeds do not trust the node, the stage fails. The node may still join
		// later, so register its name in any case.
		watched.joined().whenComplete((nothing, refusal) -> describe(watched.localMember()));
		return this;
	}

	private synchronized void describe(Member node) {
		this.self = node;
		this.registries.forEach((registry) -> bindNode(registry, node));
	}

	private void bindNode(MeterRegistry registry, Member node) {
		gauge(registry, GossipMeters.NODE,
				Tags.of(GossipMeters.Tags.NAME.asString(), node.name(), GossipMeters.Tags.ZONE.asString(),
						node.zone().name(), GossipMeters.Tags.VERSION.asString(),
						node.metadata().getOrDefault("version", "")),
				(watched) -> 1);
	}

	@Override
	public synchronized void bindTo(MeterRegistry registry) {
		if (!this.registries.addIfAbsent(registry)) {
			return;
		}
		bindCounters(registry);
		bindGauges(registry);
		this.directProbeTimers.add(timer(GossipMeters.PROBE).serviceLevelObjectives(PROBE_BUCKETS).register(registry));
		this.indirectProbeTimers.add(timer(GossipMeters.PROBE_INDIRECT).register(registry));
		for (UpdateSource way : SOURCES) {
			this.convergenceTimers.get(way.ordinal())
				.add(timer(GossipMeters.CONVERGENCE).tag(GossipMeters.Tags.WAY.asString(), way.label())
					.serviceLevelObjectives(CONVERGENCE_BUCKETS)
					.register(registry));
		}
		this.stallTimers.add(timer(GossipMeters.STALL).register(registry));
		Member node = this.self;
		if (node != null) {
			bindNode(registry, node);
		}
	}

	private Timer.Builder timer(GossipMeters meter) {
		return Timer.builder(meter.getName()).description(meter.description()).tags(this.tags);
	}

	private void bindCounters(MeterRegistry registry) {
		for (GossipMeters meter : PLAIN) {
			counter(registry, meter, Tags.empty(), (self) -> self.counts.get(meter.ordinal()));
		}
		counter(registry, GossipMeters.EVENTS_COALESCED, Tags.empty(),
				(self) -> events(self.cluster, EventStatistics::coalesced));
		counter(registry, GossipMeters.LISTENER_ERRORS, Tags.empty(),
				(self) -> events(self.cluster, EventStatistics::listenerErrors));
		bindTraffic(registry);
		for (DropReason reason : REASONS) {
			if (ALERTED.contains(reason) || this.drops.get(reason.ordinal()) > 0) {
				bindDrops(registry, reason);
			}
		}
	}

	private void bindDrops(MeterRegistry registry, DropReason reason) {
		counter(registry, GossipMeters.DROPS, Tags.of(GossipMeters.Tags.REASON.asString(), reason.label()),
				(self) -> self.drops.get(reason.ordinal()));
	}

	private void bindTraffic(MeterRegistry registry) {
		for (int i = 0; i <= RECEIVED; i++) {
			int index = i;
			Tags direction = Tags.of(GossipMeters.Tags.DIRECTION.asString(), (i == RECEIVED) ? "received" : "sent",
					GossipMeters.Tags.CLASS.asString(), (i == RECEIVED) ? "any" : label(CLASSES[i]));
			counter(registry, GossipMeters.PACKETS, direction, (self) -> self.packets.get(index));
			counter(registry, GossipMeters.DATA, direction, (self) -> self.bytes.get(index));
		}
	}

	private void bindGauges(MeterRegistry registry) {
		for (MemberState state : MemberState.values()) {
			gauge(registry, GossipMeters.MEMBERS, Tags.of(GossipMeters.Tags.STATE.asString(), label(state)),
					(node) -> node.view().count(state));
		}
		for (NodePhase phase : NodePhase.values()) {
			gauge(registry, GossipMeters.PHASE, Tags.of(GossipMeters.Tags.PHASE.asString(), label(phase)),
					(node) -> (node.status().phase() == phase) ? 1 : 0);
		}
		gauge(registry, GossipMeters.SUSPICIONS_RATE, Tags.empty(), (node) -> node.status().suspicionsPerMinute());
		gauge(registry, GossipMeters.RUMORS_QUEUED, Tags.empty(), (node) -> node.status().rumorsQueued());
		gauge(registry, GossipMeters.RUMORS_OLDEST, Tags.empty(),
				(node) -> node.status().oldestRumorAge().toNanos() / 1e9);
		gauge(registry, GossipMeters.LOCAL_HEALTH, Tags.empty(), (node) -> node.status().localHealth());
		gauge(registry, GossipMeters.VIEW_HASH, Tags.empty(), (node) -> Double.parseDouble(node.view().hashText()));
		gauge(registry, GossipMeters.VIEW_DIVERGENCE, Tags.empty(), (node) -> node.status().divergence());
		gauge(registry, GossipMeters.ZONES_UNREACHABLE, Tags.empty(), (node) -> node.view().unreachableZones().size());
		gauge(registry, GossipMeters.SENTINELS_DIVERGENT, Tags.empty(), GossipMetrics::sentinelsDivergent);
		gauge(registry, GossipMeters.SECURITY_LACKING, Tags.empty(),
				(node) -> (node instanceof NettyGossipCluster netty) ? netty.security().lacking().size() : 0);
		gauge(registry, GossipMeters.SECURITY_SESSIONS, Tags.empty(),
				(node) -> (node instanceof NettyGossipCluster netty) ? netty.security().sessions() : 0);
		gauge(registry, GossipMeters.EVENTS_QUEUED, Tags.empty(), (node) -> events(node, EventStatistics::queued));
	}

	private static long sentinelsDivergent(GossipCluster node) {
		if (!(node instanceof NettyGossipCluster netty)) {
			return 0;
		}
		return netty.sentinels().stream().filter(SentinelStatus::divergent).count();
	}

	private void counter(MeterRegistry registry, GossipMeters meter, Tags own, ToDoubleFunction<GossipMetrics> value) {
		FunctionCounter.builder(meter.getName(), this, value)
			.description(meter.description())
			.baseUnit(meter.getBaseUnit())
			.tags(this.tags.and(own))
			.register(registry);
	}

	private void gauge(MeterRegistry registry, GossipMeters meter, Tags own, ToDoubleFunction<GossipCluster> value) {
		Gauge.builder(meter.getName(), this, (self) -> {
			GossipCluster watched = self.cluster;
			return (watched != null) ? value.applyAsDouble(watched) : Double.NaN;
		}).description(meter.description()).baseUnit(meter.getBaseUnit()).tags(this.tags.and(own)).register(registry);
	}

	private static long events(@Nullable GossipCluster node, ToLongFunction<EventStatistics> value) {
		return (node instanceof NettyGossipCluster netty) ? value.applyAsLong(netty.eventStatistics()) : 0;
	}

	private static String label(Enum<?> value) {
		return value.name().toLowerCase(Locale.ROOT);
	}

	private static Duration[] millis(long... values) {
		return LongStream.of(values).mapToObj(Duration::ofMillis).toArray(Duration[]::new);
	}

	private void count(GossipMeters meter) {
		this.counts.incrementAndGet(meter.ordinal());
	}

	private static void record(List<Timer> timers, long nanos) {
		for (int i = 0; i < timers.size(); i++) {
			timers.get(i).record(Math.max(0, nanos), TimeUnit.NANOSECONDS);
		}
	}

	@Override
	public void onDatagramSent(TrafficClass trafficClass, int length) {
		add(trafficClass.ordinal(), length);
	}

	@Override
	public void onFrameSent(TrafficClass trafficClass, int length) {
		add(trafficClass.ordinal(), length);
	}

	@Override
	public void onDatagramReceived(int length) {
		add(RECEIVED, length);
	}

	@Override
	public void onFrameReceived(int length) {
		add(RECEIVED, length);
	}

	private void add(int index, int length) {
		this.packets.incrementAndGet(index);
		this.bytes.addAndGet(index, length);
	}

	@Override
	public void onDropped(DropReason reason) {
		if (this.drops.incrementAndGet(reason.ordinal()) == 1 && !ALERTED.contains(reason)) {
			registerFirst(reason);
		}
	}

	private synchronized void registerFirst(DropReason reason) {
		this.registries.forEach((registry) -> bindDrops(registry, reason));
	}

	@Override
	public void onProbe(ProbeOutcome outcome, long roundTripNanos) {
		switch (outcome) {
			case DIRECT -> record(this.directProbeTimers, roundTripNanos);
			case INDIRECT -> record(this.indirectProbeTimers, roundTripNanos);
			case TIMEOUT -> count(GossipMeters.PROBE_TIMEOUTS);
		}
	}

	@Override
	public void onUpdateHeard(UpdateSource way, long ageNanos) {
		record(this.convergenceTimers.get(way.ordinal()), ageNanos);
	}

	@Override
	public void onSuspicionStarted(Member subject) {
		count(GossipMeters.SUSPICIONS);
	}

	@Override
	public void onSuspicionRefuted(Member subject) {
		count(GossipMeters.SUSPICIONS_REFUTED);
	}

	@Override
	public void onFailure(Member subject) {
		count(GossipMeters.FAILURES);
	}

	@Override
	public void onFailureRefuted(Member subject) {
		count(GossipMeters.FAILURES_REFUTED);
	}

	@Override
	public void onSelfRefuted(int incarnation) {
		count(GossipMeters.SELF_REFUTATIONS);
	}

	@Override
	public void onRumorDuplicate() {
		count(GossipMeters.RUMORS_DUPLICATE);
	}

	@Override
	public void onMessageSent(GossipMessage.Kind kind, int bytes) {
		count(GossipMeters.MESSAGES_SENT);
	}

	@Override
	public void onMessageReceived(GossipMessage.Kind kind, int bytes) {
		count(GossipMeters.MESSAGES_RECEIVED);
	}

	@Override
	public void onMessageDuplicate() {
		count(GossipMeters.MESSAGES_DUPLICATE);
	}

	@Override
	public void onSyncStarted() {
		count(GossipMeters.SYNCS);
	}

	@Override
	public void onJoinAttempt(int attempt, long retryDelayNanos) {
		count(GossipMeters.JOIN_ATTEMPTS);
	}

	@Override
	public void onIdentityConflict(Member self, Address rival) {
		count(GossipMeters.IDENTITY_CONFLICTS);
	}

	@Override
	public void onStall(long stallNanos) {
		record(this.stallTimers, stallNanos);
	}

}
