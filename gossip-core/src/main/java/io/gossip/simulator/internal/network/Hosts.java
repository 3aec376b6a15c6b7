package io.gossip.simulator.internal.network;

import java.util.Arrays;

import io.gossip.Address;
import org.jspecify.annotations.Nullable;

/**
 * The hosts of the simulation: their numbers, their addresses in 10.0.0.0/8, and the node
 * on each host. A node that moves gets a new host or that of a stopped node. Its old host
 * stays empty.
 */
public final class Hosts {

	static final int PORT = 7946;

	private static final int NETWORK = 10 << 24;

	private Address[] addresses = new Address[16];

	private @Nullable NetworkNode[] residents = new NetworkNode[16];

	private int count = 1;

	/** Places a node on a new host and returns the number of the host. */
	public int add(NetworkNode node) {
		if (this.count == this.addresses.length) {
			this.addresses = Arrays.copyOf(this.addresses, 2 * this.count);
			this.residents = Arrays.copyOf(this.residents, 2 * this.count);
		}
		int host = this.count++;
		this.addresses[host] = Address.ofIpv4(NETWORK | host, PORT);
		this.residents[host] = node;
		return host;
	}

	/** Places a node on an existing host. */
	public void occupy(int host, NetworkNode node) {
		this.residents[host] = node;
	}

	/** Removes a node from a host, unless another node has taken the host meanwhile. */
	@SuppressWarnings("ReferenceEquality")
	public void vacate(int host, NetworkNode node) {
		if (this.residents[host] == node) {
			this.residents[host] = null;
		}
	}

	/** Returns the address of a host. It is always the same object. */
	public Address address(int host) {
		return this.addresses[host];
	}

	/** Returns the node on a host, or null if the host is empty or does not exist. */
	public @Nullable NetworkNode resident(int host) {
		return (host > 0 && host < this.count) ? this.residents[host] : null;
	}

	/**
	 * Returns the number of the host with the given address, or 0 if the address is
	 * outside of the simulated network.
	 */
	public int host(Address address) {
		int ip = (int) address.low();
		return (address.isIpv4() && (ip & 0xFF000000) == NETWORK) ? ip & 0xFFFFFF : 0;
	}

	/**
	 * Packs the host and the port of an address into one number, which an event can hold.
	 */
	long packed(Address address) {
		return ((long) host(address) << 16) | address.port();
	}

	public Address unpacked(long packed) {
		int host = (int) (packed >>> 16);
		int port = (int) (packed & 0xFFFF);
		if (port == PORT && host > 0 && host < this.count) {
			return this.addresses[host];
		}
		return Address.ofIpv4(NETWORK | host, port);
	}

}
