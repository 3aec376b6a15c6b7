package io.gossip.simulator;

import java.time.Duration;
import java.util.Arrays;

import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.EventHeap;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.network.Links;
import io.gossip.simulator.internal.network.Network;
import io.gossip.simulator.internal.network.NetworkEncryption;
import io.gossip.simulator.internal.network.PacketSlab;
import io.gossip.simulator.internal.network.SeededRandom;

/**
 * The epidemic of Demers et al. (1987), section 1.4: push, with feedback and counter. In
 * each cycle, every interested site pushes the rumor to one random other site. The
 * receiver answers whether it needed the rumor. A site loses interest after k answers in
 * a row that it was not needed.
 *
 * <p>
 * Cycles are synchronous, as in the paper's simulations. A push was needed if the
 * receiver did not know the rumor when the cycle began. So two pushes to the same site in
 * the same cycle can both be needed. The epidemic runs on the simulator's own heap,
 * network and random generators.
 */
final class RumorMongering {

	private static final long CYCLE_NANOS = Duration.ofSeconds(1).toNanos();

	private static final byte[] RUMOR = { 0 };

	private static final byte[] NEEDED = { 0, 0 };

	private static final byte[] NOT_NEEDED = { 0, 0, 0 };

	private final int sites;

	private final int maxInterest;

	private final SimulatedCluster hosts;

	private final EventHeap events = new EventHeap();

	private final PacketSlab packets = new PacketSlab();

	private final Network network;

	private final SeededRandom random;

	/** For each site, the cycle in which it learned the rumor, or -1 if it did not. */
	private final int[] heardIn;

	/** For each site, the number of unneeded pushes in a row until it loses interest. */
	private final int[] interest;

	private int active;

	private int pushes;

	private long cycle;

	RumorMongering(SimulatedCluster hosts, int maxInterest, long seed) {
		this.hosts = hosts;
		this.sites = hosts.nodes().size();
		this.maxInterest = maxInterest;
		LinkSettings link = LinkSettings.ofLatency(Duration.ofMillis(1));
		this.network = new Network(this.events, this.packets, hosts.world().hosts(), new Links(1, link, link),
				new NetworkEncryption(false, this.packets, 0), SeededRandom.derive(SeededRandom.shifted(seed), 1));
		this.random = new SeededRandom(SeededRandom.derive(SeededRandom.shifted(seed), 2));
		this.heardIn = new int[this.sites];
		this.interest = new int[this.sites];
	}

	/** Spreads one rumor from the first site until no site is interested any more. */
	void run() {
		Arrays.fill(this.heardIn, -1);
		Arrays.fill(this.interest, 0);
		this.pushes = 0;
		this.cycle = 0;
		this.active = 0;
		hear(0);
		while (this.active > 0) {
			this.cycle++;
			for (int site = 0; site < this.sites; site++) {
				if (this.interest[site] > 0) {
					this.pushes++;
					int other = (site + 1 + this.random.nextInt(this.sites - 1)) % this.sites;
					send(this.cycle * CYCLE_NANOS, site, other, RUMOR);
				}
			}
			deliver();
		}
	}

	private void deliver() {
		while (!this.events.isEmpty()) {
			this.events.pop();
			int from = resident(this.events.argument());
			int to = resident(this.events.target());
			int length = this.packets.length(this.events.packet());
			this.packets.release(this.events.packet());
			if (length == RUMOR.length) {
				boolean isKnown = this.heardIn[to] >= 0;
				boolean isNeeded = !isKnown || this.heardIn[to] == this.cycle;
				send(this.events.timeNanos(), to, from, isNeeded ? NEEDED : NOT_NEEDED);
				if (!isKnown) {
					hear(to);
				}
			}
			else if (length == NEEDED.length) {
				this.interest[to] = this.maxInterest;
			}
			else if (--this.interest[to] == 0) {
				this.active--;
			}
		}
	}

	private void hear(int site) {
		this.heardIn[site] = (int) this.cycle;
		this.interest[site] = this.maxInterest;
		this.active++;
	}

	private int resident(int host) {
		return this.hosts.world().hosts().resident(host).index();
	}

	private void send(long nowNanos, int from, int to, byte[] packet) {
		this.network.send(nowNanos, this.hosts.node(from), this.hosts.node(to).address(), packet, 0, packet.length);
	}

	/** Returns the share of sites that never learned the rumor. */
	double residue() {
		int missed = 0;
		for (int heard : this.heardIn) {
			missed += (heard < 0) ? 1 : 0;
		}
		return (double) missed / this.sites;
	}

	/** Returns the number of pushes per site. */
	double traffic() {
		return (double) this.pushes / this.sites;
	}

	/** Returns the last cycle in which a site learned the rumor. */
	double lastCycle() {
		int last = 0;
		for (int heard : this.heardIn) {
			last = Math.max(last, heard);
		}
		return last;
	}

}
