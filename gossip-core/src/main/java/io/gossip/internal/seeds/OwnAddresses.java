package io.gossip.internal.seeds;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

import io.gossip.Address;
import io.gossip.internal.support.SocketAddresses;

/**
 * The addresses at which a node would reach itself. Seeds with such an address are
 * ignored. The check asks the operating system, which may block, so it must not run on
 * the event loop.
 *
 * @param bound the bound address, which may be a wildcard
 * @param port the bound port, which may differ from the advertised one
 * @param advertised the address at which other members reach this node
 */
public record OwnAddresses(InetAddress bound, int port, Address advertised) {

	boolean contains(InetAddress host, int hostPort) {
		if (SocketAddresses.of(host, hostPort).equals(this.advertised)) {
			return true;
		}
		if (hostPort != this.port) {
			return false;
		}
		// If a specific address is bound, another process may use the port on any
		// other address.
		return this.bound.isAnyLocalAddress() ? isOfThisHost(host) : this.bound.equals(host);
	}

	private static boolean isOfThisHost(InetAddress host) {
		try {
			// All of 127.0.0.0/8 is this host, though the interfaces list only a part
			// of it.
			return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
		}
		catch (SocketException ex) {
			return false;
		}
	}

}
