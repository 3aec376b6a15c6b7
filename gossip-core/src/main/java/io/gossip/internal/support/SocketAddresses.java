package io.gossip.internal.support;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

import io.gossip.Address;
import org.jspecify.annotations.Nullable;

/**
 * Converts between {@link Address} and {@link InetSocketAddress}. The results are cached,
 * so that packets from and to known peers allocate no new address objects. The caches
 * have a fixed number of slots. If two addresses need the same slot, the newer one
 * replaces the older one.
 */
public final class SocketAddresses {

	static final int SLOTS = 1 << 12;

	private final @Nullable InetSocketAddress[] inboundKeys = new InetSocketAddress[SLOTS];

	private final @Nullable Address[] inboundValues = new Address[SLOTS];

	private final @Nullable Address[] outboundKeys = new Address[SLOTS];

	private final @Nullable InetSocketAddress[] outboundValues = new InetSocketAddress[SLOTS];

	public Address toAddress(InetSocketAddress socketAddress) {
		int slot = slot(socketAddress.hashCode());
		Address known = this.inboundValues[slot];
		if (known != null && socketAddress.equals(this.inboundKeys[slot])) {
			return known;
		}
		Address address = of(socketAddress.getAddress(), socketAddress.getPort());
		this.inboundKeys[slot] = socketAddress;
		this.inboundValues[slot] = address;
		return address;
	}

	public InetSocketAddress toSocketAddress(Address address) {
		int slot = slot(address.hashCode());
		InetSocketAddress known = this.outboundValues[slot];
		if (known != null && address.equals(this.outboundKeys[slot])) {
			return known;
		}
		InetSocketAddress socketAddress = of(address);
		this.outboundKeys[slot] = address;
		this.outboundValues[slot] = socketAddress;
		return socketAddress;
	}

	public static Address of(InetAddress host, int port) {
		return Address.ofOctets(host.getAddress(), port);
	}

	public static InetSocketAddress of(Address address) {
		try {
			return new InetSocketAddress(InetAddress.getByAddress(address.octets()), address.port());
		}
		catch (UnknownHostException ex) {
			throw new IllegalStateException("an address with 4 or 16 octets must be valid", ex);
		}
	}

	private static int slot(int hash) {
		int mixed = hash * 0x9E3779B9;
		return mixed >>> (Integer.SIZE - 12);
	}

}
