package io.gossip.guarantees;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.NodePhase;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.LinkProfile;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.internal.network.SeededRandom;
import io.gossip.simulator.internal.world.SimulationFailure;
import org.jspecify.annotations.Nullable;

/** One run of the randomized test: a cluster, its incidents and the checks. */
final class Experiment {

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

	private static final int INCIDENTS = 6;

	final Plan plan;

	final RandomGenerator random;

	final Simulation world;

	final History history;

	private final List<String> services = new ArrayList<>();

	private final List<Instance> instances = new ArrayList<>();

	private final Set<Instance> members = new LinkedHashSet<>();

	private final List<Guarantee> guarantees = new ArrayList<>();

	private final WarningsEnd warningsEnd;

	private final Nemesis nemesis;

	private final boolean hasAllFeatures;

	private History.@Nullable Episode split;

	private @Nullable String failure;

	private Duration disturbed = Duration.ZERO;

	Experiment(Plan plan) {
		this(plan, true);
	}

	/**
	 * Creates an experiment.
	 * @param hasAllFeatures whether the instances also use values, topics and caches, and
	 * the cluster comes to rest. Both take most of the time.
	 */
	Experiment(Plan plan, boolean hasAllFeatures) {
		long seed = plan.seed();
		this.hasAllFeatures = hasAllFeatures;
		this.plan = plan;
		this.random = new SplittableRandom(~SeededRandom.shifted(seed));
		this.plan.sizes().forEach((service, size) -> this.services.addAll(Collections.nCopies(size, service)));
		Collections.shuffle(this.services, new Random(seed));
		this.world = Simulation.builder()
			.seed(seed)
			.nodes(this.services.size())
			.zones(this.plan.zones())
			.seedNodes(this.plan.seeds())
			.config(this.plan.config())
			.withinZone(LinkProfile.ofLatency(Duration.ofMillis(1)).withLoss(this.plan.loss()))
			.betweenZones(LinkProfile.ofLatency(Duration.ofMillis(3)).withLoss(this.plan.loss()))
			.recordsEvents(false)
			.configure(this::configure)
			.build();
		if (this.plan.firewalled() > 0) {
			this.world.blockUdp((from, to) -> to.index() % this.plan.firewalled() == 0);
		}
		this.history = new History(this.world);
		this.warningsEnd = new WarningsEnd(this);
		NoKeyIsOrphaned owners = new NoKeyIsOrphaned(this);
		Collections.addAll(this.guarantees, new OneOwner(this), owners, new JobsRunOnce(this, owners),
				new NoFalseAlarm(this));
		if (hasAllFeatures) {
			Collections.addAll(this.guarantees, new EventsGiveTheView(), new NoWriteIsLost(this),
					new NoMessageIsLostSilently(this), new NothingStaysStale(this), this.warningsEnd);
		}
		this.nemesis = new Nemesis(this, this.world.nodes().stream().map(this::install).toList());
	}

	private void configure(SimulatedNode node, GossipConfig.Builder config) {
		String service = this.services.get(node.index());
		config.set(Settings.SERVICE, service).set(Settings.QUORUM, this.plan.quorum(service));
		this.plan.vary(node.index(), service, config);
	}

	private Instance install(SimulatedNode node) {
		Instance instance = new Instance(this, node, this.services.get(node.index()));
		this.instances.add(instance);
		this.guarantees.forEach((guarantee) -> guarantee.observe(instance));
		return instance;
	}

	/** Adds an instance with a new name and address, without starting it. */
	Instance add(String service) {
		this.services.add(service);
		return install(this.world.addNode());
	}

	/**
	 * Runs the experiment.
	 * @throws AssertionError with the seed and the timeline if a guarantee is broken
	 */
	void run() {
		try {
			checkRegularly();
			this.instances.forEach((instance) -> this.world.after(upTo(3), () -> instance.start(false)));
			pass(Duration.ofSeconds(10));
			for (int i = 0; i < INCIDENTS; i++) {
				// Some incidents overlap, and after others the cluster comes to rest.
				pass(upTo((this.hasAllFeatures && this.random.nextInt(3) == 0) ? 150 : 20));
				this.nemesis.strike();
			}
			while (this.nemesis.isBusy()) {
				pass(Duration.ofSeconds(1));
			}
			if (!this.hasAllFeatures) {
				pass(Duration.ofSeconds(30));
				return;
			}
			this.warningsEnd.onLastFault();
			pass(this.plan.detection().plus(this.plan.healing()).plusSeconds(30));
			checkAtRest();
			while (this.warningsEnd.isAnyLeft()) {
				pass(Duration.ofSeconds(10));
			}
		}
		catch (SimulationFailure ex) {
			throw new AssertionError(report(ex.getMessage()), ex);
		}
	}

	private void pass(Duration duration) {
		this.world.runUntil((now) -> this.failure != null, duration);
		if (this.failure == null && this.world.now().toHours() > 0) {
			fail("an instance neither starts nor stops");
		}
		if (this.failure != null) {
			throw new AssertionError(this.failure);
		}
	}

	private void checkRegularly() {
		this.world.after(CHECK_INTERVAL, this::checkRegularly);
		if (this.split != null && this.world.isConverged()) {
			this.split.end();
			this.split = null;
		}
		if (!this.world.isConverged()
				|| Stream.of(History.Kind.PARTITION, History.Kind.PARTIAL_PARTITION, History.Kind.PAUSE)
					.anyMatch((fault) -> this.history.isRecent(fault, CHECK_INTERVAL))) {
			this.disturbed = this.world.now();
		}
		check();
	}

	/**
	 * Returns whether a bound has passed since a time, counting only since the last fault
	 * has ended and the views agree.
	 */
	boolean isOverdue(Duration since, Duration bound) {
		return this.world.now().minus(Collections.max(List.of(since, this.disturbed))).compareTo(bound) > 0;
	}

	/** Checks all guarantees. It does not throw, because listeners call it too. */
	void check() {
		for (Instance instance : this.instances) {
			if (instance.node.phase() != NodePhase.JOINED) {
				this.members.remove(instance);
			}
			else if (this.members.add(instance)) {
				onJoined(instance);
			}
		}
		for (Guarantee guarantee : this.guarantees) {
			String violation = (this.failure == null) ? guarantee.violation() : null;
			if (violation != null) {
				fail(guarantee.getClass().getSimpleName() + ": " + violation);
			}
		}
	}

	private void checkAtRest() {
		if (!this.world.isConverged()) {
			this.members.forEach((each) -> this.history.log(each,
					"has the view " + each.cluster.view()
						.all()
						.stream()
						.map((status) -> status.member().name() + " " + status.state())
						.toList()));
			fail("the views still differ long after the last incident");
		}
		for (Instance instance : this.instances) {
			if (instance.node.gossipNode().diagnostics().status().listenerErrors() > 0) {
				fail("a listener of " + instance + " has thrown an exception, see the log");
			}
		}
		pass(Duration.ZERO);
	}

	void fail(String violation) {
		this.failure = (this.failure != null) ? this.failure : report(violation);
	}

	private String report(@Nullable String violation) {
		return "Seed " + this.plan.seed() + " at " + this.world.now().toMillis() / 1000.0 + " s: " + violation + "\n"
				+ this.plan + "\nRepeat it with: mvn test -pl gossip-core -Dtest=GuaranteesTests \"-Dguarantees.seeds="
				+ this.plan.seed() + "\" \"-D" + SeededRandom.SHIFT_PROPERTY + "="
				+ Long.getLong(SeededRandom.SHIFT_PROPERTY, 0) + "\"\n" + this.history;
	}

	/** Records whether an instance has joined the running cluster or founded another. */
	private void onJoined(Instance instance) {
		ClusterView view = instance.cluster.view();
		this.history.record(History.Kind.ARRIVAL, instance);
		if (this.members.stream()
			.noneMatch((other) -> other != instance && view.members().contains(other.cluster.localMember()))) {
			this.history.record(History.Kind.ALONE, instance);
		}
		Duration established = this.plan.discovery().plus(this.plan.takeover(instance.service));
		List<Instance> peers = this.members.stream()
			.filter((other) -> other != instance && other.service.equals(instance.service) && !other.isStopping())
			.filter((other) -> isConnected(instance, other))
			.toList();
		if (peers.stream().filter((peer) -> peer.uptime().compareTo(established) > 0).count() < this.plan
			.quorum(instance.service)) {
			this.history.record(History.Kind.FIRST_ARRIVAL, instance);
		}
		if (this.members.stream()
			.filter((other) -> view.members().contains(other.cluster.localMember()))
			.allMatch((other) -> other.uptime().compareTo(this.plan.discovery().plusSeconds(1)) < 0)) {
			this.history.record(History.Kind.FOUNDING, instance);
		}
		// A member that has only just joined may be unknown even to a seed that answers.
		boolean missesOthers = this.members.stream()
			.filter((other) -> view.size() == 1 || other.uptime().compareTo(instance.uptime().plusSeconds(1)) > 0)
			.anyMatch((other) -> !view.members().contains(other.cluster.localMember()));
		if (missesOthers && !isFoundInTime(instance) && this.split == null) {
			this.history.log(instance, "has not reached the running cluster");
			this.split = this.history.begin(History.Kind.SPLIT, null);
		}
	}

	/** The only seed is no exception if it is back at its address within a minute. */
	private boolean isFoundInTime(Instance instance) {
		Duration downtime = instance.downtime();
		return this.plan.seeds() == 1 && instance.node.index() == 0 && downtime != null && downtime.toSeconds() < 55
				&& !this.history.isRecent(History.Kind.PAUSE, Duration.ofMinutes(1));
	}

	List<Instance> running() {
		return this.instances.stream().filter((each) -> each.node.isRunning()).toList();
	}

	List<Instance> running(String service) {
		return this.instances.stream().filter((each) -> each.node.isRunning() && each.service.equals(service)).toList();
	}

	boolean isConnected(Instance one, Instance other) {
		return this.nemesis.isConnected(one, other);
	}

	boolean isInForce(History.Episode partition) {
		return this.nemesis.isInForce(partition);
	}

	/** Returns a random duration. */
	Duration upTo(double seconds) {
		return Duration.ofNanos((long) (this.random.nextDouble() * seconds * 1e9));
	}

}
