package io.gossip.internal.transport;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

import io.gossip.Address;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.support.SocketAddresses;
import org.slf4j.LoggerFactory;

/**
 * Chooses the address that this node binds and the address that it advertises to other
 * members. The advertised address is never a wildcard such as 0.0.0.0. Looking up a name
 * may block, so the event loop must not call these methods.
 */
final class HostAddresses {

	/**
	 * The names of network interfaces for containers, virtual machines and tunnels. Other
	 * hosts can seldom reach their addresses.
	 */
	private static final Pattern INNER = Pattern
		.compile("(docker|br-|veth|virbr|vmnet|vboxnet|cni|flannel|cali|tun|tap).*");

	private HostAddresses() {
	}

	static InetAddress toBind(GossipConfig transport) {
		String text = transport.get(Settings.BIND_ADDRESS);
		InetAddress host = resolve("transport.bind-address", text);
		try {
			if (!host.isAnyLocalAddress() && NetworkInterface.getByInetAddress(host) == null
					&& !host.isLoopbackAddress()) {
				throw new InvalidSettingException("transport.bind-address", "'" + text + "'",
						"must be an address of this host, such as 0.0.0.0 for all of them");
			}
		}
		catch (SocketException ex) {
			return host;
		}
		return host;
	}

	static Address toAdvertise(GossipConfig transport, InetAddress bound, int boundPort) {
		int port = (transport.get(Settings.ADVERTISE_PORT) != 0) ? transport.get(Settings.ADVERTISE_PORT) : boundPort;
		String text = transport.find(Settings.ADVERTISE_ADDRESS).orElse(null);
		if (text != null) {
			InetAddress host = resolve("transport.advertise-address", text);
			if (host.isAnyLocalAddress() || host.isMulticastAddress()) {
				throw new InvalidSettingException("transport.advertise-address", "'" + text + "'",
						"must be an address that other members can send to, neither a wildcard nor multicast");
			}
			return SocketAddresses.of(host, port);
		}
		return SocketAddresses.of((bound.isAnyLocalAddress()) ? best(candidates()) : bound, port);
	}

	private static InetAddress resolve(String setting, String text) {
		String host = (text.startsWith("[") && text.endsWith("]")) ? text.substring(1, text.length() - 1) : text;
		try {
			return InetAddress.getByName(host);
		}
		catch (UnknownHostException ex) {
			throw new InvalidSettingException(setting, "'" + text + "'",
					"must be an IP address, or a name that can be resolved on this host");
		}
	}

	/**
	 * Returns the address that other hosts can most likely reach. If other hosts can
	 * reach none of them, returns the loopback address.
	 */
	static InetAddress best(List<Candidate> candidates) {
		return candidates.stream()
			.filter(Candidate::isReachable)
			.min(Comparator.comparingInt(Candidate::rank)
				.thenComparingInt(Candidate::index)
				.thenComparing((candidate) -> candidate.address().getHostAddress()))
			.map(Candidate::address)
			.orElseGet(InetAddress::getLoopbackAddress);
	}

	private static List<Candidate> candidates() {
		List<Candidate> candidates = new ArrayList<>();
		try {
			for (NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
				boolean up = network.isUp() && !network.isLoopback();
				for (InetAddress address : Collections.list(network.getInetAddresses())) {
					candidates.add(new Candidate(address, network.getName(), network.getIndex(), up));
				}
			}
		}
		catch (SocketException ex) {
			LoggerFactory.getLogger(HostAddresses.class).debug("The network interfaces cannot be listed", ex);
		}
		return candidates;
	}

	/**
	 * An address of this host.
	 *
	 * @param address the address
	 * @param network the name of the interface
	 * @param index the index of the interface
	 * @param up whether the interface is up and is not the loopback interface
	 */
	record Candidate(InetAddress address, String network, int index, boolean up) {

		boolean isReachable() {
			return this.up && !this.address.isAnyLocalAddress() && !this.address.isLoopbackAddress()
					&& !this.address.isLinkLocalAddress() && !this.address.isMulticastAddress();
		}

		/**
		 * Returns the rank of this address; lower is better. The interfaces that
		 * {@link #INNER} names come last. Among equal interfaces, IPv4 comes before IPv6.
		 */
		int rank() {
			return ((INNER.matcher(this.network).matches()) ? 2 : 0) + ((this.address instanceof Inet4Address) ? 0 : 1);
		}

	}

}
