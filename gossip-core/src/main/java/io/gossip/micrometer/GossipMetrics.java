package io.gossip.micrometer;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.diagnostics.SentinelStatus;
import io.gossip.internal.observer.DropReason;
import io.gossip.internal.observer.ObservableNode;
import io.gossip.internal.observer.ProbeOutcome;
import io.gossip.internal.observer.ProtocolObserver;
import io.gossip.internal.observer.TrafficClass;
import io.gossip.internal.observer.UpdateSource;
import io.gossip.internal.text.ViewHashes;
import io.gossip.node.GossipNode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * Provides the meters of one node to any number of Micrometer registries. Create it
 * before the node starts, so that it counts all packets.
 *
 * <p>
 * All registries show the same counters, which a restart of the node does not reset.
 * Timers contain only the measurements taken after their registry was bound.
 */
public final class GossipMetrics implements MeterBinder {

	private static final TrafficClass[] CLASSES = TrafficClass.values();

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
	private static final List<GossipMeters> PLAIN = List.of(GossipMeters.SELF_REFUTATIONS,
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

	private final GossipNode node;

	private final Tags tags;

	private final AtomicLongArray packets = new AtomicLongArray(CLASSES.length + 1);

	private final AtomicLongArray bytes = new AtomicLongArray(CLASSES.length + 1);

	/**
	 * The counts of the {@link #PLAIN} counters. The index is the ordinal of the counter
	 * in {@link GossipMeters}.
	 */
	private final AtomicLongArray counts = new AtomicLongArray(GossipMeters.values().length);

	private final CopyOnWriteArrayList<MeterRegistry> registries = new CopyOnWriteArrayList<>();

	private final AtomicLongArray updates = new AtomicLongArray(UpdateSource.values().length);

	/** The drop reasons whose counters exist. */
	private final Set<DropReason> reasons = ConcurrentHashMap.newKeySet();

	private final List<Timer> convergenceTimers = new CopyOnWriteArrayList<>();

	private final List<Timer> directProbeTimers = new CopyOnWriteArrayList<>();

	private final List<Timer> indirectProbeTimers = new CopyOnWriteArrayList<>();

	private final List<Timer> stallTimers = new CopyOnWriteArrayList<>();

	/** This node as it was when it started, or null before that. */
	private @Nullable Member self;

	/** Creates the meters of a node. */
	public GossipMetrics(GossipNode node) {
		this(node, Tags.empty());
	}

	/**
	 * Creates the meters of a node with additional tags, which are needed to tell apart
	 * several nodes that share a registry.
	 */
	public GossipMetrics(GossipNode node, Iterable<Tag> tags) {
		this.node = node;
		this.tags = Tags.of(tags);
		this.reasons.addAll(ALERTED);
		ObservableNode.of(node.diagnostics()).observe(new Observer());
		node.services().subscribe((event) -> describe());
		describe();
	}

	private synchronized void describe() {
		if (this.self == null && this.node.cluster().view().size() > 0) {
			Member started = this.node.cluster().localMember();
			this.self = started;
			this.registries.forEach((registry) -> bindNode(registry, started));
		}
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
		this.convergenceTimers
			.add(timer(GossipMeters.CONVERGENCE).serviceLevelObjectives(CONVERGENCE_BUCKETS).register(registry));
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
		counter(registry, GossipMeters.SUSPICIONS, Tags.empty(), (self) -> self.status().suspicions());
		counter(registry, GossipMeters.SUSPICIONS_REFUTED, Tags.empty(), (self) -> self.status().suspicionsRefuted());
		counter(registry, GossipMeters.FAILURES, Tags.empty(), (self) -> self.status().failures());
		counter(registry, GossipMeters.FAILURES_REFUTED, Tags.empty(), (self) -> self.status().failuresRefuted());
		counter(registry, GossipMeters.EVENTS_COALESCED, Tags.empty(), (self) -> self.status().eventsCoalesced());
		counter(registry, GossipMeters.LISTENER_ERRORS, Tags.empty(), (self) -> self.status().listenerErrors());
		for (UpdateSource source : UpdateSource.values()) {
			counter(registry, GossipMeters.UPDATES, Tags.of(GossipMeters.Tags.SOURCE.asString(), source.label()),
					(self) -> self.updates.get(source.ordinal()));
		}
		bindTraffic(registry);
		this.reasons.forEach((reason) -> bindDrops(registry, reason));
	}

	private NodeStatus status() {
		return this.node.diagnostics().status();
	}

	private void bindDrops(MeterRegistry registry, DropReason reason) {
		counter(registry, GossipMeters.DROPS, Tags.of(GossipMeters.Tags.REASON.asString(), reason.label()),
				(self) -> self.status().drops().getOrDefault(reason.label(), 0L));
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
					(node) -> node.cluster().view().count(state));
		}
		for (NodePhase phase : NodePhase.values()) {
			gauge(registry, GossipMeters.PHASE, Tags.of(GossipMeters.Tags.PHASE.asString(), label(phase)),
					(node) -> (node.phase() == phase) ? 1 : 0);
		}
		gauge(registry, GossipMeters.SUSPICIONS_RATE, Tags.empty(), (node) -> status().suspicionsPerMinute());
		gauge(registry, GossipMeters.RUMORS_QUEUED, Tags.empty(), (node) -> status().rumorsQueued());
		gauge(registry, GossipMeters.RUMORS_OLDEST, Tags.empty(), (node) -> status().oldestRumorAge().toNanos() / 1e9);
		gauge(registry, GossipMeters.LOCAL_HEALTH, Tags.empty(), (node) -> status().localHealth());
		gauge(registry, GossipMeters.VIEW_HASH, Tags.empty(),
				(node) -> Double.parseDouble(ViewHashes.format(node.cluster().view().hash())));
		gauge(registry, GossipMeters.VIEW_DIVERGENCE, Tags.empty(), (node) -> status().divergence());
		gauge(registry, GossipMeters.ZONES_UNREACHABLE, Tags.empty(),
				(node) -> node.cluster().view().unreachableZones().size());
		gauge(registry, GossipMeters.SENTINELS_DIVERGENT, Tags.empty(),
				(node) -> node.diagnostics().sentinels().stream().filter(SentinelStatus::divergent).count());
		gauge(registry, GossipMeters.SECURITY_LACKING, Tags.empty(),
				(node) -> node.diagnostics().security().lacking().size());
		gauge(registry, GossipMeters.SECURITY_SESSIONS, Tags.empty(),
				(node) -> node.diagnostics().security().sessions());
		gauge(registry, GossipMeters.EVENTS_QUEUED, Tags.empty(), (node) -> status().eventsQueued());
	}

	private void counter(MeterRegistry registry, GossipMeters meter, Tags own, ToDoubleFunction<GossipMetrics> value) {
		FunctionCounter.builder(meter.getName(), this, value)
			.description(meter.description())
			.baseUnit(meter.getBaseUnit())
			.tags(this.tags.and(own))
			.register(registry);
	}

	private void gauge(MeterRegistry registry, GossipMeters meter, Tags own, ToDoubleFunction<GossipNode> value) {
		Gauge.builder(meter.getName(), this.node, value)
			.description(meter.description())
			.baseUnit(meter.getBaseUnit())
			.tags(this.tags.and(own))
			.register(registry);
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

	private synchronized void registerFirst(DropReason reason) {
		this.registries.forEach((registry) -> bindDrops(registry, reason));
	}

	/** Counts what the status of the node does not. */
	private final class Observer implements ProtocolObserver {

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
			GossipMetrics.this.packets.incrementAndGet(index);
			GossipMetrics.this.bytes.addAndGet(index, length);
		}

		@Override
		public void onDropped(DropReason reason) {
			if (GossipMetrics.this.reasons.add(reason)) {
				registerFirst(reason);
			}
		}

		@Override
		public void onProbe(ProbeOutcome outcome, long roundTripNanos) {
			switch (outcome) {
				case DIRECT -> record(GossipMetrics.this.directProbeTimers, roundTripNanos);
				case INDIRECT -> record(GossipMetrics.this.indirectProbeTimers, roundTripNanos);
				case TIMEOUT -> count(GossipMeters.PROBE_TIMEOUTS);
			}
		}

		@Override
		public void onUpdateHeard(UpdateSource source, long ageNanos) {
			GossipMetrics.this.updates.incrementAndGet(source.ordinal());
			// A joiner's snapshot says nothing about how fast updates spread.
			if (source != UpdateSource.SNAPSHOT) {
				record(GossipMetrics.this.convergenceTimers, ageNanos);
			}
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
		public void onMessageSent(int bytes) {
			count(GossipMeters.MESSAGES_SENT);
		}

		@Override
		public void onMessageReceived(int bytes) {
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
		public void onIdentityConflict(Member self, Address duplicate) {
			count(GossipMeters.IDENTITY_CONFLICTS);
		}

		@Override
		public void onStall(long stallNanos) {
			record(GossipMetrics.this.stallTimers, stallNanos);
		}

	}

}
