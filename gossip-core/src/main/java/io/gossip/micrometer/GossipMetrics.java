package io.gossip.micrometer;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import io.gossip.diagnostics.JobStatus;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.diagnostics.SentinelStatus;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.ProbeOutcome;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.counters.UpdateSource;
import io.gossip.internal.text.ViewHashes;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * Provides the meters of one node to any number of Micrometer registries.
 *
 * <p>
 * All registries show the same counters, which a restart of the node does not reset.
 * Timers contain only the measurements taken after their registry was bound.
 */
public final class GossipMetrics implements MeterBinder {

	/**
	 * The drop reasons that the Prometheus alerts of this project use. Their counters
	 * exist from the start. If a counter appeared only with the first drop, the
	 * {@code increase()} function of Prometheus would miss that drop.
	 */
	private static final Set<DropReason> ALERTED = Set.of(DropReason.WRONG_CLUSTER, DropReason.MEMBERS_LIMIT,
			DropReason.TOMBSTONES_LIMIT, DropReason.SUSPICIONS_LIMIT, DropReason.ZONES_LIMIT,
			DropReason.MESSAGE_QUEUE_FULL, DropReason.MESSAGE_STALE, DropReason.MESSAGE_LOST, DropReason.CALLS_LIMIT,
			DropReason.SEND_FAILED, DropReason.SEND_QUEUE_FULL, DropReason.STATE_WRITE_FAILED);

	/**
	 * The histogram buckets for the round trips of probes. The last one is the default
	 * probe interval, within which an answer must arrive.
	 */
	private static final Duration[] PROBE_BUCKETS = millis(1, 2, 5, 10, 20, 50, 100, 200, 500, 1000);

	private static final Duration[] CONVERGENCE_BUCKETS = millis(5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000,
			30_000, 120_000, 600_000);

	private final GossipNode node;

	private final Tags tags;

	private final Counters counters;

	private final CopyOnWriteArrayList<MeterRegistry> registries = new CopyOnWriteArrayList<>();

	private final List<Timer> convergenceTimers = new CopyOnWriteArrayList<>();

	private final List<Timer> directProbeTimers = new CopyOnWriteArrayList<>();

	private final List<Timer> indirectProbeTimers = new CopyOnWriteArrayList<>();

	private final List<Timer> stallTimers = new CopyOnWriteArrayList<>();

	private final Map<String, JobMeters> jobs = new ConcurrentHashMap<>();

	private final CopyOnWriteArrayList<MeterRegistry> described = new CopyOnWriteArrayList<>();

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
		this.tags = clusterTag(node).and(tags);
		this.counters = Counters.of(node.diagnostics());
		this.counters.addListener(new Recorder(node.services()));
		node.services().subscribe((event) -> describe());
	}

	/**
	 * Returns the tag that all meters of the library have.
	 * @hidden
	 */
	@Internal
	public static Tags clusterTag(GossipNode node) {
		return Tags.of(GossipMeters.Tags.CLUSTER.asString(), node.config().get(Settings.CLUSTER));
	}

	/**
	 * Adds the meter with the name of the node, which it has only once it has started.
	 */
	private void describe() {
		for (MeterRegistry registry : this.registries) {
			if (this.node.cluster().view().size() > 0 && this.described.addIfAbsent(registry)) {
				bindNode(registry, this.node.cluster().localMember());
			}
		}
	}

	private void bindNode(MeterRegistry registry, Member node) {
		// A blank tag would override a common tag of the application.
		List<Tag> own = Tags
			.of(GossipMeters.Tags.ZONE.asString(), node.zone().name(), GossipMeters.Tags.VERSION.asString(),
					node.metadata().getOrDefault("version", ""))
			.stream()
			.filter((tag) -> !tag.getValue().isBlank())
			.toList();
		gauge(registry, GossipMeters.NODE, Tags.concat(own, GossipMeters.Tags.NAME.asString(), node.name()),
				(watched) -> 1);
	}

	@Override
	public void bindTo(MeterRegistry registry) {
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
		this.counters.jobs().keySet().forEach((name) -> bindJob(registry, name));
		this.counters.topicQueues().forEach((name, queued) -> bindTopic(registry, name, queued));
		describe();
	}

	private Timer.Builder timer(GossipMeters meter) {
		return Timer.builder(meter.getName()).description(meter.description()).tags(this.tags);
	}

	private void bindCounters(MeterRegistry registry) {
		for (GossipMeters meter : GossipMeters.values()) {
			Counter source = meter.source();
			if (source != null) {
				counter(registry, meter, Tags.empty(), (self) -> self.counters.get(source));
			}
		}
		counter(registry, GossipMeters.PROBE_TIMEOUTS, Tags.empty(),
				(self) -> self.counters.probes(ProbeOutcome.TIMEOUT));
		counter(registry, GossipMeters.EVENTS_COALESCED, Tags.empty(), (self) -> self.status().eventsCoalesced());
		counter(registry, GossipMeters.LISTENER_ERRORS, Tags.empty(), (self) -> self.status().listenerErrors());
		for (UpdateSource source : UpdateSource.values()) {
			counter(registry, GossipMeters.UPDATES, Tags.of(GossipMeters.Tags.SOURCE.asString(), source.label()),
					(self) -> self.counters.updates(source));
		}
		for (TrafficClass each : TrafficClass.values()) {
			Tags sent = traffic("sent", label(each));
			counter(registry, GossipMeters.PACKETS, sent, (self) -> self.counters.packetsSent(each));
			counter(registry, GossipMeters.DATA, sent, (self) -> self.counters.bytesSent(each));
		}
		Tags received = traffic("received", "any");
		counter(registry, GossipMeters.PACKETS, received, (self) -> self.counters.get(Counter.PACKETS_RECEIVED));
		counter(registry, GossipMeters.DATA, received, (self) -> self.counters.get(Counter.BYTES_RECEIVED));
		for (DropReason reason : DropReason.values()) {
			if (ALERTED.contains(reason) || this.counters.drops(reason) > 0) {
				bindDrops(registry, reason);
			}
		}
	}

	private static Tags traffic(String direction, String trafficClass) {
		return Tags.of(GossipMeters.Tags.DIRECTION.asString(), direction, GossipMeters.Tags.CLASS.asString(),
				trafficClass);
	}

	private void bindDrops(MeterRegistry registry, DropReason reason) {
		counter(registry, GossipMeters.DROPS, Tags.of(GossipMeters.Tags.REASON.asString(), reason.label()),
				(self) -> self.counters.drops(reason));
	}

	private NodeStatus status() {
		return this.node.diagnostics().status();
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
		gauge(registry, GossipMeters.WARNINGS, Tags.empty(), (node) -> status().warnings().size());
		gauge(registry, GossipMeters.ISOLATED, Tags.empty(), (node) -> status().isolated() ? 1 : 0);
		gauge(registry, GossipMeters.PARTITION_SILENT, Tags.empty(), (node) -> status().silentTogether().size());
		gauge(registry, GossipMeters.OWNERSHIP_ELIGIBLE, serviceTag(), GossipMetrics::eligibleInstances);
		gauge(registry, GossipMeters.ZONES_UNREACHABLE, Tags.empty(),
				(node) -> node.cluster().view().unreachableZones().size());
		gauge(registry, GossipMeters.SENTINELS_DIVERGENT, Tags.empty(),
				(node) -> node.diagnostics().sentinels().stream().filter(SentinelStatus::divergent).count());
		gauge(registry, GossipMeters.SECURITY_PENDING, Tags.empty(),
				(node) -> node.diagnostics().security().pendingMembers().size());
		gauge(registry, GossipMeters.SECURITY_SESSIONS, Tags.empty(),
				(node) -> node.diagnostics().security().sessions());
		gauge(registry, GossipMeters.EVENTS_QUEUED, Tags.empty(), (node) -> status().eventsQueued());
	}

	private void bindTopic(MeterRegistry registry, String name, IntSupplier queued) {
		gauge(registry, GossipMeters.TOPIC_QUEUED, Tags.of(GossipMeters.Tags.TOPIC.asString(), name),
				(_) -> queued.getAsInt());
	}

	private Tags serviceTag() {
		return Tags.of(GossipMeters.Tags.SERVICE.asString(), this.node.config().find(Settings.SERVICE).orElse(""));
	}

	private void bindJob(MeterRegistry registry, String name) {
		Tags own = serviceTag().and(GossipMeters.Tags.NAME.asString(), name);
		Counters.JobCounts counts = this.counters.jobs().get(name);
		if (counts != null) {
			Timer lateness = timer(GossipMeters.JOB_LATENESS).tags(own).register(registry);
			JobMeters meters = this.jobs.computeIfAbsent(name,
					(absent) -> new JobMeters(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>()));
			meters.lateness.addIfAbsent(lateness);
			Stream.of(lateness, counter(registry, GossipMeters.JOB_RUNS, own, (self) -> counts.runs().get()),
					counter(registry, GossipMeters.JOB_FAILURES, own, (self) -> counts.failures().get()),
					gauge(registry, GossipMeters.JOB_OVERDUE, own, (node) -> seconds(node, name, JobStatus::overdue)),
					gauge(registry, GossipMeters.JOB_RUNNING, own,
							(node) -> seconds(node, name, JobStatus::runningFor)),
					gauge(registry, GossipMeters.JOB_PAUSED, own, (node) -> pausedSeconds(node, name)))
				.forEach((meter) -> meters.removals.add(() -> registry.remove(meter)));
		}
	}

	private static double seconds(GossipNode node, String job, Function<JobStatus, @Nullable Duration> figure) {
		return node.diagnostics().job(job).map(figure).orElse(Duration.ZERO).toMillis() / 1000.0;
	}

	/** It is positive even if the clock of the pausing instance is ahead. */
	private static double pausedSeconds(GossipNode node, String job) {
		return node.diagnostics()
			.job(job)
			.map(JobStatus::pause)
			.map((pause) -> Math.max(1, Duration.between(pause.since(), node.services().now()).toSeconds()))
			.orElse(0L);
	}

	private static double eligibleInstances(GossipNode node) {
		Integer eligible = node.diagnostics().ownership().eligibleInstances();
		return (eligible != null) ? eligible : Double.NaN;
	}

	private Meter counter(MeterRegistry registry, GossipMeters meter, Tags own, ToDoubleFunction<GossipMetrics> value) {
		return FunctionCounter.builder(meter.getName(), this, value)
			.description(meter.description())
			.baseUnit(meter.getBaseUnit())
			.tags(this.tags.and(own))
			.register(registry);
	}

	private Meter gauge(MeterRegistry registry, GossipMeters meter, Tags own, ToDoubleFunction<GossipNode> value) {
		return Gauge.builder(meter.getName(), this.node, value)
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

	private record JobMeters(CopyOnWriteArrayList<Timer> lateness, List<Runnable> removals) {
	}

	/** Feeds the timers, and keeps the failures of a registry from the node thread. */
	private final class Recorder implements Counters.Listener {

		private final NodeServices services;

		/** Registering a meter runs the application's meter filters. */
		private final Executor registrations;

		private Recorder(NodeServices services) {
			this.services = services;
			this.registrations = services.newTaskQueue();
		}

		@Override
		public void onFirstDrop(DropReason reason) {
			if (!ALERTED.contains(reason)) {
				this.registrations
					.execute(() -> GossipMetrics.this.registries.forEach((registry) -> bindDrops(registry, reason)));
			}
		}

		@Override
		public void onNewTopic(String name, IntSupplier queued) {
			GossipMetrics.this.registries.forEach((registry) -> bindTopic(registry, name, queued));
		}

		@Override
		public void onNewJob(String name) {
			GossipMetrics.this.registries.forEach((registry) -> bindJob(registry, name));
		}

		@Override
		public void onJobRun(String name, long latenessNanos) {
			JobMeters meters = GossipMetrics.this.jobs.get(name);
			if (meters != null) {
				record(meters.lateness, latenessNanos);
			}
		}

		@Override
		public void onJobRemoved(String name) {
			JobMeters meters = GossipMetrics.this.jobs.remove(name);
			if (meters != null) {
				meters.removals.forEach(Runnable::run);
			}
		}

		@Override
		public void onProbe(ProbeOutcome outcome, long nanos) {
			if (outcome != ProbeOutcome.TIMEOUT) {
				record((outcome == ProbeOutcome.DIRECT) ? GossipMetrics.this.directProbeTimers
						: GossipMetrics.this.indirectProbeTimers, nanos);
			}
		}

		@Override
		public void onUpdate(UpdateSource source, long ageNanos) {
			// A joiner's snapshot says nothing about how fast updates spread.
			if (source != UpdateSource.SNAPSHOT) {
				record(GossipMetrics.this.convergenceTimers, ageNanos);
			}
		}

		@Override
		public void onStall(long nanos) {
			record(GossipMetrics.this.stallTimers, nanos);
		}

		private void record(List<Timer> timers, long nanos) {
			// Ages and scheduled times come from peers, and a sum holds only 292 years.
			long boundedNanos = Math.clamp(nanos, 0, TimeUnit.DAYS.toNanos(1));
			for (int i = 0; i < timers.size(); i++) {
				try {
					timers.get(i).record(boundedNanos, TimeUnit.NANOSECONDS);
				}
				catch (RuntimeException | LinkageError ex) {
					this.services.reportFailure("a measurement", ex);
				}
			}
		}

	}

}
