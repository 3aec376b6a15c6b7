package io.gossip.internal.transport;

import java.io.IOException;
import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.gossip.Address;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.seeds.UncachedResolver;
import io.gossip.internal.support.SocketAddresses;
import org.jspecify.annotations.Nullable;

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

	private static final Pattern LITERAL = Pattern.compile("[0-9.]+|\\[?[0-9a-fA-F.]*:[0-9a-fA-F:.]*]?");

	/**
	 * Addresses that are reserved for documentation, so only a default route has them.
	 */
	private static final List<Address> ELSEWHERE = List.of(Address.parse("198.51.100.1:9"),
			Address.parse("[2001:db8:ffff::1]:9"));

	private static final int MAX_ROUTES = 8;

	private final @Nullable String setting;

	private final InetAddress bound;

	HostAddresses(GossipConfig config, InetAddress bound) {
		this.setting = config.find(Settings.ADVERTISE_ADDRESS).map(String::strip).orElse(null);
		this.bound = bound;
	}

	static InetAddress toBind(GossipConfig transport) {
		String text = transport.get(Settings.BIND_ADDRESS);
		try {
			InetAddress host = UncachedResolver.ofHost().addresses(text)[0];
			if (!host.isAnyLocalAddress() && !host.isLoopbackAddress() && !isAssigned(host)) {
				throw new InvalidSettingException(Settings.BIND_ADDRESS.name(), "'" + text + "'",
						"must be an address of this host, such as 0.0.0.0 for all of them");
			}
			return host;
		}
		catch (UnknownHostException ex) {
			throw new InvalidSettingException(Settings.BIND_ADDRESS.name(), "'" + text + "'",
					"must be an IP address, or a name that can be resolved on this host");
		}
	}

	private static boolean isAssigned(InetAddress host) {
		try {
			return NetworkInterface.getByInetAddress(host) != null;
		}
		catch (SocketException ex) {
			return true;
		}
	}

	/** Returns whether the value of a setting is neither an address nor an interface. */
	static boolean isHostName(@Nullable String text) {
		try {
			return text != null && !text.isEmpty() && !text.contains("/") && !LITERAL.matcher(text).matches()
					&& NetworkInterface.getByName(text) == null;
		}
		catch (SocketException ex) {
			return false;
		}
	}

	/** Returns whether the routes to the seeds decide which address to advertise. */
	boolean followsRoutes() {
		return this.setting == null;
	}

	/** Returns whether {@link #toAdvertise} may have another result later. */
	boolean mayChange() {
		return (this.setting != null) ? !LITERAL.matcher(this.setting).matches() : this.bound.isAnyLocalAddress();
	}

	/**
	 * Returns the address to advertise.
	 * @param seeds the seeds, whose route decides unless the settings do
	 * @param current the address that is advertised, which stays if no other is better
	 * @throws InvalidSettingException if no address matches the setting
	 * @throws IOException if the operating system cannot be asked at the moment
	 */
	InetAddress toAdvertise(List<Address> seeds, @Nullable InetAddress current) throws IOException {
		if (current != null && isHostName(this.setting) && isAssigned(current)) {
			// Another answer for the name could only be stale, or wrong.
			return current;
		}
		List<InetAddress> choices = (this.setting != null) ? matching(this.setting)
				: this.bound.isAnyLocalAddress() ? detected(seeds, current) : List.of(this.bound);
		return (current != null && choices.contains(current)) ? current : choices.getFirst();
	}

	private static List<InetAddress> detected(List<Address> seeds, @Nullable InetAddress current) throws IOException {
		List<InetAddress> sources = sourcesOfRoutes(seeds);
		if (sources.isEmpty()) {
			sources = sourcesOfRoutes(ELSEWHERE);
		}
		if (!sources.isEmpty()) {
			return sources;
		}
		// A link that is down for a moment has lost its routes, but not its address.
		boolean stays = current != null && !current.isLoopbackAddress() && isAssigned(current);
		return List.of(stays ? current : best(candidates()));
	}

	/**
	 * Connecting a UDP socket selects a route and a source address, but sends nothing.
	 */
	private static List<InetAddress> sourcesOfRoutes(List<Address> targets) throws IOException {
		List<InetAddress> sources = new ArrayList<>();
		for (Address target : targets.subList(0, Math.min(targets.size(), MAX_ROUTES))) {
			DatagramChannel socket = DatagramChannel.open();
			try (socket) {
				InetAddress source = socket.connect(SocketAddresses.of(target)).socket().getLocalAddress();
				if (isRoutable(source)) {
					sources.add(source);
				}
			}
			catch (SocketException | UnsupportedAddressTypeException ex) {
				// There is no route to this target.
			}
		}
		sources.sort(Comparator.comparing((source) -> source instanceof Inet6Address));
		return sources;
	}

	private static boolean isRoutable(InetAddress address) {
		return !address.isAnyLocalAddress() && !address.isLoopbackAddress() && !address.isLinkLocalAddress()
				&& !address.isMulticastAddress();
	}

	private static List<InetAddress> matching(String text) throws IOException {
		if (text.contains("/")) {
			Predicate<InetAddress> subnet = subnet(text);
			return ofThisHost(text, (candidate) -> subnet.test(candidate.address()));
		}
		if (!LITERAL.matcher(text).matches() && NetworkInterface.getByName(text) != null) {
			return ofThisHost(text, (candidate) -> candidate.network().equals(text));
		}
		try {
			List<InetAddress> named = List.of(UncachedResolver.ofHost().addresses(text));
			if (text.isEmpty()
					|| named.stream().anyMatch((host) -> host.isAnyLocalAddress() || host.isMulticastAddress())) {
				throw invalid(text,
						"must be an address that other members can send to, neither a wildcard nor multicast");
			}
			return named;
		}
		catch (UnknownHostException ex) {
			throw invalid(text, "must be an IP address, a name that can be resolved, a subnet such as 10.0.0.0/8 or"
					+ " a network interface; this host has " + candidates());
		}
	}

	private static List<InetAddress> ofThisHost(String text, Predicate<Candidate> filter) throws IOException {
		List<Candidate> all = candidates();
		List<InetAddress> found = all.stream()
			.filter(filter)
			.filter((candidate) -> !(candidate.address() instanceof Inet6Address v6 && v6.isLinkLocalAddress()))
			.sorted(Candidate.BEST_FIRST)
			.map(Candidate::address)
			.toList();
		if (found.isEmpty()) {
			throw invalid(text, "must match an address of this host, which has " + all);
		}
		return found;
	}

	private static Predicate<InetAddress> subnet(String cidr) {
		String[] parts = cidr.split("/", 2);
		try {
			if (LITERAL.matcher(parts[0]).matches() && parts[1].matches("\\d{1,3}")) {
				byte[] network = InetAddress.getByName(parts[0]).getAddress();
				int hostBits = network.length * Byte.SIZE - Integer.parseInt(parts[1]);
				BigInteger prefix = new BigInteger(1, network).shiftRight(hostBits);
				if (hostBits >= 0) {
					return (address) -> address.getAddress().length == network.length
							&& new BigInteger(1, address.getAddress()).shiftRight(hostBits).equals(prefix);
				}
			}
		}
		catch (UnknownHostException ex) {
			// It only looks like an IP address.
		}
		throw invalid(cidr, "must be a valid subnet, such as 10.0.0.0/8 or fd00::/8");
	}

	private static InvalidSettingException invalid(String text, String rule) {
		return new InvalidSettingException(Settings.ADVERTISE_ADDRESS.name(), "'" + text + "'", rule);
	}

	/**
	 * Returns the address that other hosts can most likely reach. If other hosts can
	 * reach none of them, returns the loopback address.
	 */
	static InetAddress best(List<Candidate> candidates) {
		return candidates.stream()
			.filter((candidate) -> candidate.up() && isRoutable(candidate.address()))
			.min(Candidate.BEST_FIRST)
			.map(Candidate::address)
			.orElseGet(InetAddress::getLoopbackAddress);
	}

	private static List<Candidate> candidates() throws SocketException {
		List<Candidate> candidates = new ArrayList<>();
		for (NetworkInterface network : NetworkInterface.networkInterfaces().toList()) {
			boolean up = network.isUp() && !network.isLoopback();
			network.inetAddresses()
				.forEach(
						(address) -> candidates.add(new Candidate(address, network.getName(), network.getIndex(), up)));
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

		/** The interfaces that {@link #INNER} names come last, and IPv4 before IPv6. */
		static final Comparator<Candidate> BEST_FIRST = Comparator
			.comparing((Candidate candidate) -> INNER.matcher(candidate.network).matches())
			.thenComparing((candidate) -> candidate.address instanceof Inet6Address)
			.thenComparingInt(Candidate::index)
			.thenComparing((candidate) -> candidate.address.getHostAddress());

		@Override
		public String toString() {
			return SocketAddresses.of(this.address, 0).host() + " on " + this.network;
		}

	}

}
