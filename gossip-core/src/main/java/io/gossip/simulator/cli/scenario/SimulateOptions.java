package io.gossip.simulator.cli.scenario;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import io.gossip.config.GossipConfig;
import io.gossip.simulator.cli.report.Blocks;
import io.gossip.simulator.cli.report.Durations;
import io.gossip.simulator.cli.report.Units;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.network.LinkSettings;
import org.jspecify.annotations.Nullable;

/**
 * The options of the command line.
 *
 * @param scenario the name of the scenario
 * @param nodes the number of nodes
 * @param zones the number of zones
 * @param seeds the number of seed nodes, through which the others join. These are the
 * first nodes.
 * @param seed the random seed of the first run
 * @param runs the number of runs, each with the next random seed
 * @param jobs the maximum number of runs at the same time
 * @param duration the virtual time in which the scenario causes faults and measures. The
 * start of the cluster before it and the wait for one common view after it do not count.
 * @param loss the share of packets that are lost, from 0 to 1
 * @param latency the mean latency within a zone, in one direction
 * @param zoneLatency the mean latency between zones, in one direction
 * @param startsWarm whether the nodes start as a converged cluster
 * @param blocks how many members the scenario blocks (pauses or isolates) repeatedly, and
 * for how long; null if it blocks none
 * @param announced the length of the announced pauses, or zero if pauses are not
 * announced
 * @param config the configuration of all nodes
 * @param settings the settings that the user gave, as name=value
 * @param encryptsDatagrams whether datagrams are really encrypted. If not, a key only
 * makes them longer.
 * @param json whether to print the report as JSON
 * @param picture the file for the picture of the run, or null if none is wanted
 * @param commandWithoutSeed the command that repeats the run, without its random seed
 */
public record SimulateOptions(String scenario, int nodes, int zones, int seeds, long seed, int runs, int jobs,
		Duration duration, double loss, Duration latency, Duration zoneLatency, boolean startsWarm,
		@Nullable Blocks blocks, Duration announced, GossipConfig config, List<String> settings,
		boolean encryptsDatagrams, boolean json, @Nullable Path picture, String commandWithoutSeed) {

	/**
	 * The number of racks in each zone. It is small, so that racks have several nodes
	 * even in small clusters.
	 */
	private static final int RACKS_PER_ZONE = 3;

	/** Returns the same options for a single run with another random seed. */
	public SimulateOptions withSeed(long other) {
		return new SimulateOptions(this.scenario, this.nodes, this.zones, this.seeds, other, 1, 1, this.duration,
				this.loss, this.latency, this.zoneLatency, this.startsWarm, this.blocks, this.announced, this.config,
				this.settings, this.encryptsDatagrams, this.json, this.picture, this.commandWithoutSeed);
	}

	/** Describes the nodes, for people. */
	public String cluster() {
		return String.format(Locale.ROOT, "%,d nodes in %d zone%s, seed %d, %s start", this.nodes, this.zones,
				(this.zones == 1) ? "" : "s", this.seed, this.startsWarm ? "warm" : "cold");
	}

	/** Describes the network, for people. */
	public String network() {
		return "latency " + Durations.words(this.latency)
				+ ((this.zones == 1) ? ""
						: " within a zone and " + Durations.words(this.zoneLatency) + " between zones")
				+ ", loss " + Units.percent(this.loss);
	}

	/** Returns the command that repeats the run. */
	public String command() {
		return this.commandWithoutSeed + " --seed " + this.seed;
	}

	/**
	 * Returns how many members to block (pause or isolate), and for how long. Throws an
	 * exception if the scenario blocks none.
	 */
	Blocks blocked() {
		if (this.blocks == null) {
			throw new IllegalStateException("the scenario " + this.scenario + " blocks no members");
		}
		return this.blocks;
	}

	/** Returns a builder for a simulation with these options. */
	public SimulatedClusterBuilder world() {
		return SimulatedCluster.builder()
			.scenario(this.scenario, command())
			.nodes(this.nodes)
			.zones(this.zones)
			.racksPerZone(RACKS_PER_ZONE)
			.seedNodes(this.seeds)
			.seed(this.seed)
			.config(this.config)
			.withinZone(LinkSettings.ofLatency(this.latency).withLoss(this.loss))
			.betweenZones(LinkSettings.ofLatency(this.zoneLatency).withLoss(this.loss))
			.recordsEvents(false)
			.encryptsDatagrams(this.encryptsDatagrams);
	}

}
