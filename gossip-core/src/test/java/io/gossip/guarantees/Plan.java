package io.gossip.guarantees;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.network.SeededRandom;

/**
 * The cluster of one experiment, drawn from its seed.
 *
 * @param seed the seed
 * @param sizes the number of instances of each service
 * @param zones the number of zones
 * @param seeds the number of seed nodes
 * @param loss the share of packets that the network loses
 * @param firewalled one node in this many gets no UDP, or none if it is 0
 * @param hasQuorum whether the services that are large enough have a quorum
 * @param incidents the kinds of incident that happen. Leaving some out finds more bugs
 * than mixing all of them in every run (Groce et al., "Swarm Testing", 2012).
 * @param config the common settings
 */
record Plan(long seed, SortedMap<String, Integer> sizes, int zones, int seeds, double loss, int firewalled,
		boolean hasQuorum, List<Incident> incidents, GossipConfig config) {

	private static final int MAX_PAUSE_MILLIS = 15_000;

	static Plan draw(long seed) {
		RandomGenerator random = new SplittableRandom(SeededRandom.shifted(seed));
		int nodes = random.nextInt(2, 13);
		int orders = random.nextInt((nodes + 1) / 2, nodes);
		boolean hasQuorum = random.nextInt(5) < 2;
		List<Incident> incidents = Stream.of(Incident.values())
			.filter((incident) -> incident != Incident.SCALE_DOWN)
			.filter((incident) -> incident == Incident.DEPLOYMENT || (hasQuorum && incident == Incident.PARTITION)
					|| random.nextInt(5) < 2)
			.toList();
		GossipConfig.Builder config = GossipConfig.builder()
			.set(Settings.CLUSTER, "cluster-" + Integer.toHexString(random.nextInt()));
		sometimes(random, config, Settings.PROBE_INTERVAL, 500, 2000);
		sometimes(random, config, Settings.TOLERATED_PAUSE, 0, MAX_PAUSE_MILLIS);
		sometimes(random, config, Settings.ZONE_UNREACHABLE_TIMEOUT, 0, 60_000);
		sometimes(random, config, Settings.JOIN_TIMEOUT, 2000, 40_000);
		sometimes(random, config, Settings.LEAVE_TIMEOUT, 1000, 10_000);
		sometimes(random, config, Settings.SETTLING_TIME, 3000, 12_000);
		sometimes(random, config, AdvancedSettings.GOSSIP_INTERVAL, 100, 400);
		sometimes(random, config, AdvancedSettings.HEALING_INTERVAL, 2000, 15_000);
		return new Plan(seed, new TreeMap<>(Map.of("orders", orders, "quotes", nodes - orders)), random.nextInt(1, 4),
				random.nextInt(1, Math.min(nodes, 3) + 1), (random.nextInt(3) == 0) ? 0.01 : 0,
				Math.max(0, random.nextInt(-6, 3)), hasQuorum, incidents, config.build());
	}

	/** Returns this plan with a sound network, and only starts and graceful stops. */
	Plan withoutFaults() {
		return new Plan(this.seed, this.sizes, this.zones, this.seeds, 0, 0, this.hasQuorum,
				List.of(Incident.DEPLOYMENT, Incident.SCALE_DOWN), this.config);
	}

	/** Returns this plan with deployments and crashes, but no stalls or partitions. */
	Plan withDeploymentsAndCrashes() {
		return new Plan(this.seed, this.sizes, this.zones, this.seeds, this.loss, this.firewalled, this.hasQuorum, List
			.of(Incident.DEPLOYMENT, Incident.CRASH, (this.seed % 2 == 0) ? Incident.OVERRUN : Incident.NOT_READY),
				this.config);
	}

	boolean hasFaults() {
		return !equals(withoutFaults());
	}

	private static void sometimes(RandomGenerator random, GossipConfig.Builder config, Setting<Duration> setting,
			int minMillis, int maxMillis) {
		if (random.nextInt(3) == 0) {
			config.set(setting, Duration.ofMillis(random.nextInt(minMillis, maxMillis + 1)));
		}
	}

	/** Returns more than half of the instances that run at once during a deployment. */
	int quorum(String service) {
		int size = this.sizes.get(service);
		return (this.hasQuorum && size > 1) ? (size + 1) / 2 + 1 : 1;
	}

	Duration probes(int intervals) {
		return this.config.get(Settings.PROBE_INTERVAL).multipliedBy(intervals);
	}

	/**
	 * Gives some nodes settings of their own. The probe interval is the same within a
	 * service, as quorums require, and never longer than the common one, from which the
	 * bounds follow.
	 */
	void vary(int node, String service, GossipConfig.Builder builder) {
		RandomGenerator random = new SplittableRandom(this.seed << 16 | node);
		sometimes(random, builder, Settings.TOLERATED_PAUSE, 0, MAX_PAUSE_MILLIS);
		sometimes(random, builder, Settings.LEAVE_TIMEOUT, 1000, 10_000);
		sometimes(random, builder, AdvancedSettings.GOSSIP_INTERVAL, 100, 400);
		sometimes(random, builder, AdvancedSettings.IDLE_TIMEOUT, 5000, 60_000);
		sometimes(new SplittableRandom(this.seed + service.hashCode()), builder, Settings.PROBE_INTERVAL, 400,
				(int) probes(1).toMillis());
	}

	static Duration toleratedPause(GossipConfig config) {
		return Collections
			.max(List.of(config.get(Settings.TOLERATED_PAUSE), config.get(Settings.PROBE_INTERVAL).multipliedBy(2)));
	}

	Duration settlingTime() {
		return this.config.get(Settings.SETTLING_TIME);
	}

	/** Returns how long a new owner waits unless its predecessor confirms. */
	Duration takeover(String service) {
		return settlingTime().plus(probes((quorum(service) > 1) ? 3 : 0));
	}

	/** Returns how long a new cluster waits for an older one to find it. */
	Duration discovery() {
		return this.config.get(AdvancedSettings.HEALING_INTERVAL).plus(probes(1));
	}

	/** Returns how long it may take until every member has noticed a fault. */
	Duration detection() {
		return Duration.ofMillis(MAX_PAUSE_MILLIS).plus(probes(45));
	}

	/**
	 * Returns how long it may take until the parts of a cluster have found each other.
	 */
	Duration healing() {
		return this.config.get(AdvancedSettings.HEALING_INTERVAL).multipliedBy(6).plus(probes(30));
	}

	@Override
	public String toString() {
		return this.sizes + " in " + this.zones + " zones, " + this.seeds + " seeds, loss " + this.loss
				+ ", no UDP at one node in " + this.firewalled + ", quorums "
				+ this.sizes.keySet().stream().map(this::quorum).toList() + ", "
				+ Setting.all()
					.stream()
					.filter((setting) -> !this.config.find(setting).equals(GossipConfig.defaults().find(setting)))
					.map((setting) -> setting + "=" + this.config.get(setting))
					.toList();
	}

	enum Incident {

		DEPLOYMENT, NOT_READY, CRASH, ZONE_OUTAGE, PAUSE, PARTITION, PARTIAL_PARTITION, OVERRUN, SCALE_DOWN

	}

}
