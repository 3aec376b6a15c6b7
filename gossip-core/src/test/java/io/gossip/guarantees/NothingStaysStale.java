package io.gossip.guarantees;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MessagesMissed;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.Topic;
import io.gossip.config.Settings;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/**
 * What shared caches rely on. An eviction reaches every instance of its service, or that
 * instance gets a report that makes it clear its cache, whatever becomes of the
 * publisher. The exception is a publisher that is gone before that instance has ever seen
 * it. Neither another service nor a graceful deployment causes such a report.
 */
final class NothingStaysStale implements Guarantee {

	/**
	 * The bound of {@code cache-invalidation.md}, less the second over which clears are
	 * spread.
	 */
	private static final Duration BOUND = Duration.ofSeconds(9);

	/**
	 * The 30 seconds of {@code cache-invalidation.md}, less the second by which start
	 * times are rounded.
	 */
	private static final Duration HIDDEN_AGE = Duration.ofSeconds(29);

	private static final Duration FIRST_REPEAT = Duration.ofSeconds(30);

	private static final Duration EVER = Duration.ofDays(1);

	private final Experiment experiment;

	private final Deliveries deliveries;

	/** Which process of which instance has had which process in its view. */
	private final Set<List<Object>> met = new HashSet<>();

	/** When each of these processes was declared failed there, unless it has returned. */
	private final Map<List<Object>, Duration> failures = new HashMap<>();

	/** When each instance last saw a failed member return. */
	private final Map<Instance, Duration> returns = new HashMap<>();

	/**
	 * An instance that reaches no seed in time looks like the far side of a partition.
	 */
	private boolean wasAnySeedless;

	NothingStaysStale(Experiment experiment) {
		this.experiment = experiment;
		this.deliveries = new Deliveries(experiment, (one, other) -> one.service.equals(other.service));
	}

	@Override
	public void observe(Instance instance) {
		Predicate<Member> isPeer = (member) -> instance.service.equals(member.metadata().get(ServiceMetadata.SERVICE));
		Topic<String> topic = instance.node.gossipNode()
			.services()
			.reservedTopic(NodeServices.CACHE_TOPIC_PREFIX + "prices", Codec.string(), isPeer);
		this.deliveries.observe(instance, topic, (missed, debt) -> true);
		instance.cluster.subscribe(MemberEvent.class, (event) -> onEvent(instance, event));
		instance.cluster.subscribe(NodeEvent.PhaseChanged.class, (change) -> {
			if (change.phase() == NodePhase.JOINED
					&& Stream.of(HIDDEN_AGE, this.experiment.plan.config().get(Settings.JOIN_TIMEOUT))
						.anyMatch((limit) -> instance.uptime().compareTo(limit) >= 0)) {
				this.wasAnySeedless = true;
			}
		});
		topic.onMissed((missed) -> {
			if (missed.cause() != MessagesMissed.Cause.JOINED && !isJustified(instance, missed, isPeer)) {
				this.experiment.fail("NothingStaysStale: " + instance + " clears its cache without need: " + missed);
			}
		});
	}

	private void onEvent(Instance instance, MemberEvent event) {
		List<Object> pair = List.of(instance, instance.process(), event.member().startId());
		this.met.add(pair);
		if (event instanceof MemberEvent.Failed) {
			this.failures.put(pair, this.experiment.world.now());
		}
		else if (event instanceof MemberEvent.Joined && this.failures.remove(pair) != null) {
			this.returns.put(instance, this.experiment.world.now());
		}
	}

	private boolean isJustified(Instance instance, MessagesMissed missed, Predicate<Member> isPeer) {
		History history = this.experiment.history;
		Member sender = missed.sender();
		boolean wasDivided = this.wasAnySeedless
				|| Stream.of(History.Kind.PARTITION, History.Kind.PARTIAL_PARTITION, History.Kind.SPLIT)
					.anyMatch((kind) -> history.isRecent(kind, EVER));
		boolean hadOwnFault = Stream.of(History.Kind.CRASH, History.Kind.PAUSE)
			.flatMap((kind) -> history.recent(kind, EVER))
			.anyMatch((fault) -> fault.instance().service.equals(instance.service));
		return (sender == null || isPeer.test(sender)) && (wasDivided || hadOwnFault);
	}

	@Override
	public @Nullable String violation() {
		return this.deliveries.findOverdue(this::boundOf,
				(debt) -> debt.isPublisherGone() && !this.met.contains(pairOf(debt)));
	}

	/** If nobody returns, the report comes when the publisher's absence has doubled. */
	private Duration boundOf(Deliveries.Debt debt) {
		Duration failed = this.failures.get(pairOf(debt));
		if (failed == null || !debt.isPublisherGone()
				|| this.returns.getOrDefault(debt.subscriber(), Duration.ZERO).compareTo(debt.time()) > 0) {
			return BOUND;
		}
		return BOUND.plus(Collections.max(List.of(FIRST_REPEAT, debt.time().minus(failed))));
	}

	private static List<Object> pairOf(Deliveries.Debt debt) {
		return List.of(debt.subscriber(), debt.subscriberProcess(), debt.publisherInstance());
	}

}
