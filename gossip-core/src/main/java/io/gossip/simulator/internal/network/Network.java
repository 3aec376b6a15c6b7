package io.gossip.simulator.internal.network;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.Address;
import io.gossip.internal.counters.Counters;
import org.jspecify.annotations.Nullable;

/**
 * The simulated datagram network. It decides with its own random generator whether and
 * when a datagram arrives. It also holds the partitions, which apply to connections too.
 */
public final class Network {

	private static final long MIN_REPLAY_NANOS = Duration.ofSeconds(1).toNanos();

	private static final long MAX_REPLAY_NANOS = Duration.ofSeconds(30).toNanos();

	/** A datagram that takes longer may miss the timeout of a ping. */
	private static final long LATE_NANOS = Duration.ofMillis(100).toNanos();

	private final EventHeap events;

	private final PacketSlab packets;

	private final Hosts hosts;

	private final Links links;

	private final SeededRandom random;

	private final long clogSeed;

	private final NetworkEncryption encryption;

	private final List<Cut> partitions = new ArrayList<>();

	/** The partitions that let connections pass. */
	private final List<Cut> firewalls = new ArrayList<>();

	private long datagramsLost;

	public Network(EventHeap events, PacketSlab packets, Hosts hosts, Links links, NetworkEncryption encryption,
			long seed) {
		this.events = events;
		this.packets = packets;
		this.hosts = hosts;
		this.links = links;
		this.encryption = encryption;
		this.random = new SeededRandom(seed);
		this.clogSeed = SeededRandom.derive(seed, 1);
	}

	public Links links() {
		return this.links;
	}

	/**
	 * Returns how many datagrams were lost, blocked by a partition, or sent to an address
	 * without a node.
	 */
	public long datagramsLost() {
		return this.datagramsLost;
	}

	public void cut(Cut partition, List<? extends NetworkNode> nodes) {
		for (NetworkNode node : nodes) {
			partition.place(node);
		}
		this.partitions.add(partition);
	}

	public void blockDatagrams(Cut firewall) {
		this.firewalls.add(firewall);
	}

	private boolean isFiltered(int from, int to) {
		return !this.firewalls.isEmpty()
				&& this.firewalls.stream().anyMatch((firewall) -> !firewall.isHealed() && firewall.blocks(from, to));
	}

	public void placeInPartitions(NetworkNode node) {
		for (Cut partition : this.partitions) {
			partition.place(node);
		}
	}

	public void healAll() {
		for (Cut partition : this.partitions) {
			partition.heal();
		}
		this.partitions.clear();
		this.firewalls.forEach(Cut::heal);
	}

	/** Returns whether a partition blocks packets from one node to another. */
	public boolean isBlocked(int from, int to) {
		boolean blocked = false;
		for (int i = this.partitions.size() - 1; i >= 0; i--) {
			Cut partition = this.partitions.get(i);
			if (partition.isHealed()) {
				this.partitions.remove(i);
			}
			else {
				blocked |= partition.blocks(from, to);
			}
		}
		return blocked;
	}

	public void send(long nowNanos, NetworkNode from, Address to, byte[] buffer, int offset, int length) {
		int host = this.hosts.host(to);
		@Nullable NetworkNode target = this.hosts.resident(host);
		if (target == null || to.port() != Hosts.PORT) {
			this.datagramsLost++;
			return;
		}
		if (isBlocked(from.index(), target.index()) || isFiltered(from.index(), target.index())) {
			lose(from, target);
			return;
		}
		Link link = this.links.between(from, target);
		int copies = this.encryption.begin(from);
		for (int copy = 0; copy < copies; copy++) {
			if (length + this.encryption.overheadBytes(from) > link.largestDatagramBytes
					|| this.random.chance(link.loss)) {
				lose(from, target);
			}
			else {
				carry(nowNanos, from, target, link, this.encryption.store(from, copy, buffer, offset, length));
			}
		}
	}

	private void lose(NetworkNode from, NetworkNode target) {
		this.datagramsLost++;
		from.disturb();
		target.disturb();
	}

	private void carry(long nowNanos, NetworkNode from, NetworkNode target, Link link, int packet) {
		int host = target.host();
		long delay = delayNanos(link, nowNanos, from.index(), target.index());
		if (delay > LATE_NANOS) {
			from.disturb();
			target.disturb();
		}
		this.events.push(nowNanos + delay, EventKind.DATAGRAM, host, from.host(), packet, 0);
		if (this.random.chance(link.duplication)) {
			long again = delayNanos(link, nowNanos, from.index(), target.index());
			this.events.push(nowNanos + again, EventKind.DATAGRAM, host, from.host(), this.packets.copy(packet), 0);
		}
		if (this.random.chance(link.replay)) {
			long later = this.random.nextLong(MIN_REPLAY_NANOS, MAX_REPLAY_NANOS);
			this.events.push(nowNanos + later, EventKind.DATAGRAM, host, from.host(), this.packets.copy(packet), 0);
		}
	}

	/** Returns how much longer encryption makes a datagram of the node. */
	public int encryptionBytes(NetworkNode from) {
		return this.encryption.overheadBytes(from);
	}

	/**
	 * Decrypts a datagram that has arrived, if datagrams are encrypted.
	 * @param source the number of the host that has sent it
	 * @return the handle of the packet, or {@link PacketSlab#NONE} if the receiver
	 * refuses it
	 */
	public int decrypt(long nowNanos, NetworkNode to, int source, int packet, Counters counters) {
		int decrypted = this.encryption.decrypt(nowNanos, to, this.hosts.address(source), packet, counters);
		@Nullable NetworkNode from = this.hosts.resident(source);
		if (decrypted == PacketSlab.NONE && from != null) {
			from.disturb();
			to.disturb();
		}
		return decrypted;
	}

	private long delayNanos(Link link, long nowNanos, int from, int to) {
		return link.latencyNanos(this.random) + link.reorderingNanos(this.random)
				+ link.cloggedNanos(nowNanos, this.clogSeed, from, to);
	}

}
