package io.gossip.simulator.cli.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import io.gossip.MemberEvent;
import io.gossip.config.Settings;
import io.gossip.simulator.cli.report.Durations;
import io.gossip.simulator.cli.report.Report;
import io.gossip.simulator.cli.report.StatusLine;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.invariant.Validations;
import io.gossip.simulator.internal.statistics.BurstMeter;
import io.gossip.simulator.internal.statistics.FalsePositives;
import io.gossip.simulator.internal.statistics.Statistics;
import io.gossip.simulator.internal.world.Node;
import org.jspecify.annotations.Nullable;

/** One run of a scenario: its options, its simulation and its measurements. */
public final class ScenarioRun {

	private static final Duration MAX_BRING_UP = Duration.ofMinutes(10);

	private static final Duration SETTLE = Duration.ofSeconds(10);

	private static final Duration MAX_REST = Duration.ofMinutes(10);

	private final SimulateOptions options;

	private final SimulatedCluster simulation;

	private final PropagationTracker spreads;

	private final ViewRecorder views;

	private final Disagreement disagreement;

	private final RandomGenerator random;

	private final Report figures = new Report();

	private @Nullable BroadcastReceipts receipts;

	private @Nullable Progress progress;

	private Report load = new Report();

	public ScenarioRun(SimulateOptions options) {
		this.options = options;
		this.simulation = options.world().build();
		this.spreads = new PropagationTracker(this.simulation);
		this.views = new ViewRecorder(this.simulation, options.duration().toNanos());
		this.disagreement = new Disagreement(this.simulation, (options.picture() != null) ? this.views::look : () -> {
		});
		this.random = this.simulation.random();
	}

	public SimulateOptions options() {
		return this.options;
	}

	public SimulatedCluster simulation() {
		return this.simulation;
	}

	PropagationTracker spreads() {
		return this.spreads;
	}

	/**
	 * Returns how many members each node saw over time. This is recorded only if the user
	 * wants a picture.
	 */
	public ViewRecorder views() {
		return this.views;
	}

	/**
	 * Returns the record of which nodes received which broadcasts. The first call starts
	 * the recording.
	 */
	BroadcastReceipts receipts() {
		if (this.receipts == null) {
			this.receipts = new BroadcastReceipts(this.simulation);
		}
		return this.receipts;
	}

	RandomGenerator random() {
		return this.random;
	}

	/** Returns the part of the report to which the scenario adds its own measurements. */
	public Report figures() {
		return this.figures;
	}

	/** Shows the progress on a status line. */
	public void showProgress(StatusLine line) {
		this.progress = new Progress(line, this.simulation);
	}

	/**
	 * Starts all nodes, waits until they have the same view, and then waits ten seconds
	 * more. Then resets the statistics, so that the start is not measured.
	 */
	void bringUp() {
		comeUp();
		settle();
	}

	/** Starts all nodes and waits until they have the same view. */
	void comeUp() {
		expect(SETTLE.plus(this.options.duration()));
		if (this.options.startsWarm()) {
			this.simulation.startConverged();
		}
		else {
			this.simulation.startAll();
		}
		if (!this.simulation.runUntil(ScenarioRun::isUp, MAX_BRING_UP)) {
			this.simulation.validate();
			throw this.simulation.failure("not all nodes joined within " + Durations.text(MAX_BRING_UP));
		}
	}

	/**
	 * Lets ten seconds pass, in which the nodes send the last updates about the start.
	 * Then resets the statistics, so that the start is not measured.
	 */
	void settle() {
		expect(SETTLE.plus(this.options.duration()));
		this.simulation.run(SETTLE);
		this.simulation.statistics().reset();
		this.disagreement.begin();
	}

	private void expect(Duration more) {
		if (this.progress != null) {
			this.progress.expect(more);
		}
	}

	private static boolean isUp(SimulatedCluster simulation) {
		return simulation.nodes().stream().allMatch(Node::isRunning) && simulation.isConverged();
	}

	/** Records the traffic since the last reset of the statistics, for the report. */
	void measureLoad() {
		Statistics statistics = this.simulation.statistics();
		long nanos = this.simulation.world().nowNanos() - statistics.sinceNanos();
		this.load = LoadFigures.of(statistics, this.simulation.nodes().size(), this.options.zones(), nanos);
	}

	/**
	 * Records the most bytes that a node has sent within a second. The seed nodes get a
	 * figure of their own, because every joiner asks one of them first.
	 */
	void measureBursts() {
		BurstMeter bursts = this.simulation.statistics().bursts();
		int nodes = this.simulation.nodes().size();
		int seeds = Math.min(this.options.seeds(), nodes);
		int otherBytes = IntStream.range(seeds, nodes).map(bursts::max).max().orElse(0);
		figures().number("seedBytesInOneSecondMax", IntStream.range(0, seeds).map(bursts::max).max().orElse(0));
		figures().number("otherBytesInOneSecondMax", otherBytes);
	}

	/**
	 * Waits until all nodes have the same view and few rumors are queued. Then checks the
	 * rules of {@link SimulatedCluster#validate()}.
	 */
	void rest() {
		boolean rested = this.simulation.runUntil((world) -> isUp(world) && isQuiet(world), MAX_REST);
		this.disagreement.end();
		this.simulation.validate();
		if (!rested) {
			throw this.simulation.failure("the cluster did not come to rest within " + Durations.text(MAX_REST));
		}
	}

	private static boolean isQuiet(SimulatedCluster simulation) {
		return Validations.QUEUES_ARE_SMALL.check(simulation.world()) == null;
	}

	/**
	 * Returns a random node for which {@link #isFree} is true. If there is none, returns
	 * any node.
	 */
	Node anyone() {
		List<Node> nodes = this.simulation.nodes();
		Node node = nodes.get(this.random.nextInt(nodes.size()));
		for (int i = 0; i < nodes.size() && !isFree(node); i++) {
			node = nodes.get((node.index() + 1) % nodes.size());
		}
		return node;
	}

	/** Returns the given number of distinct random nodes. */
	List<Node> some(int count) {
		List<Node> nodes = new ArrayList<>(this.simulation.nodes());
		for (int i = 0; i < count; i++) {
			Collections.swap(nodes, i, i + this.random.nextInt(nodes.size() - i));
		}
		return List.copyOf(nodes.subList(0, count));
	}

	/**
	 * Returns whether the next incident, such as a crash, may hit this node. The node
	 * must be healthy and not leaving, and no update about an earlier incident of it may
	 * still be spreading.
	 */
	boolean isFree(Node node) {
		return node.isStaying() && node.isHealthy() && !this.spreads.isBusy(node);
	}

	/**
	 * Changes one entry of a node's metadata, and measures how soon the others have it.
	 */
	void update(Node node) {
		int version = node.engine().self().contentVersion() + 1;
		this.spreads.watch(node, (event) -> event.member().contentVersion() >= version
				&& (event instanceof MemberEvent.Updated || event instanceof MemberEvent.Joined), () -> {
				});
		Map<String, String> metadata = new TreeMap<>(this.options.config().get(Settings.METADATA));
		metadata.put("version", Integer.toString(version));
		node.replaceMetadata(metadata);
	}

	/**
	 * Makes the number of healthy members that were declared failed the headline of the
	 * report.
	 */
	void answerFailures() {
		long deaths = this.simulation.statistics().falsePositives().deaths();
		this.figures.answer((deaths == 0) ? "No healthy member was declared failed"
				: deaths + ((deaths == 1) ? " healthy member was" : " healthy members were") + " declared failed");
	}

	/**
	 * Returns the complete report of this run.
	 * @param wall the real time that the run took
	 */
	public Report report(Duration wall, long heapPeakMegabytes, int violations) {
		Report report = new Report();
		Statistics statistics = this.simulation.statistics();
		FalsePositives mistakes = statistics.falsePositives();
		double virtualSeconds = this.simulation.now().toNanos() / 1e9;
		double wallSeconds = wall.toNanos() / 1e9;
		report.word("scenario", this.options.scenario());
		report.number("nodes", this.options.nodes());
		report.number("zones", this.options.zones());
		report.number("seed", this.options.seed());
		report.decimal("virtualSeconds", virtualSeconds);
		report.decimal("wallSeconds", wallSeconds);
		report.decimal("speedup", virtualSeconds / Math.max(1e-9, wallSeconds));
		report.number("events", this.simulation.eventsDone());
		report.number("heapPeakMegabytes", heapPeakMegabytes);
		report.word("traceHash", String.format("%016x", this.simulation.traceHash()));
		report.number("invariantViolations", violations);
		report.addAll(this.figures);
		report.number("suspicionsOfHealthy", mistakes.suspicions());
		report.number("deathsOfHealthy", mistakes.deaths());
		report.number("deathsOfHealthyByHealthy", mistakes.deathsByHealthy());
		report.addAll(this.load);
		if (statistics.copiesPerRumor() > 0) {
			report.decimal("copiesPerRumorPerNode", statistics.copiesPerRumor());
			report.millis("rumorAgeMillis", statistics.updateAges());
		}
		report.number("viewHashesAtEnd", viewHashes());
		report.decimal("divergenceSeconds", this.disagreement.seconds());
		report.decimal("divergence", statistics.divergence());
		return report;
	}

	private long viewHashes() {
		return this.simulation.nodes()
			.stream()
			.filter(Node::isRunning)
			.mapToLong((node) -> node.engine().viewHash())
			.distinct()
			.count();
	}

}
