package io.gossip.internal.seeds;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.gossip.Address;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.SeedProvider;
import io.gossip.internal.support.SocketAddresses;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the addresses of the seeds. It calls the {@link SeedProvider}, reads seed files
 * and asks name servers.
 *
 * <p>
 * If the provider fails or a file cannot be read, their last seeds are used. A name that
 * cannot be resolved has no address, because its last one may have gone to another
 * deployment.
 */
public final class SeedResolver {

	/** The maximum number of hosts that are looked up for one service. */
	static final int SERVICE_HOSTS_MAX = 64;

	private static final Logger LOGGER = LoggerFactory.getLogger(SeedResolver.class);

	private final SeedProvider provider;

	private final Lookup lookup;

	private final ServiceLookup services;

	private final Supplier<OwnAddresses> own;

	private List<String> lastTexts = List.of();

	private final Map<String, List<String>> lastLines = new HashMap<>();

	public SeedResolver(SeedProvider provider, Lookup lookup, ServiceLookup services, Supplier<OwnAddresses> own) {
		this.provider = provider;
		this.lookup = lookup;
		this.services = services;
		this.own = own;
	}

	/** Returns a resolver that uses the name servers of this host. */
	public static SeedResolver ofHost(SeedProvider provider, Supplier<OwnAddresses> own) {
		DnsServices dns = new DnsServices(DnsServices.HOST_SERVERS);
		return new SeedResolver(provider, UncachedResolver.ofHost(dns), dns, own);
	}

	/** Looks up host names. */
	@FunctionalInterface
	public interface Lookup {

		/** Returns all addresses of a host. */
		InetAddress[] addresses(String host) throws UnknownHostException;

	}

	/** Looks up the SRV records of services. */
	@FunctionalInterface
	interface ServiceLookup {

		/**
		 * Returns the hosts and ports of a service, at least one. Those with the best
		 * priority come first.
		 */
		List<SeedAddress> services(String name) throws NotFound;

	}

	/** Reports that no host of a service was found. */
	static final class NotFound extends Exception {

		private static final long serialVersionUID = 1L;

		NotFound(@Nullable String problem, @Nullable Throwable cause) {
			super(problem, cause);
		}

	}

	/**
	 * The result of a search.
	 *
	 * @param texts the seeds as the provider returned them
	 * @param addresses the addresses of the seeds, without duplicates and without this
	 * node
	 * @param own the seeds that are this node itself
	 * @param bySeed the addresses of each name, including those of this node
	 * @param problems what went wrong, one sentence each
	 * @param isNone whether there are no seeds other than this node; false if there are
	 * seeds that cannot be found
	 */
	public record Seeds(List<String> texts, List<Address> addresses, List<Address> own, List<List<Address>> bySeed,
			List<String> problems, boolean isNone) {

		/**
		 * Returns the addresses whose route tells which address to advertise. If a seed
		 * names this node, that is how the others expect to reach it.
		 */
		public List<Address> routes() {
			List<Address> named = this.own.stream().filter((address) -> !address.isLoopback()).toList();
			return named.isEmpty() ? this.addresses : named;
		}

	}

	/** Looks up the seeds. This may block, and one thread at a time may call it. */
	public Seeds resolve() {
		SeedAnswer answer = new SeedAnswer();
		try {
			this.lastTexts = List.copyOf(this.provider.seeds());
		}
		catch (Throwable ex) {
			// The provider is code of the application and may throw anything. Continue
			// with its last known seeds. If the search ended here, a node that is alone
			// would never find other members again.
			answer.problem("the seed provider has failed: " + ex);
			LOGGER.debug("The seed provider has failed", ex);
		}
		this.lastLines.keySet().retainAll(this.lastTexts);
		for (String text : this.lastTexts) {
			resolve(text, false, answer);
		}
		return answer.toSeeds(this.lastTexts);
	}

	private void resolve(String text, boolean isInFile, SeedAnswer answer) {
		try {
			SeedSource source = SeedSource.parse(text);
			answer.nextSeed();
			if (source instanceof SeedSource.Host host) {
				resolve(text, host.address(), answer);
			}
			else if (source instanceof SeedSource.Service service) {
				resolve(text, service, answer);
			}
			else if (source instanceof SeedSource.ListFile file && !isInFile) {
				for (String line : lines(text, file, answer)) {
					resolve(line, true, answer);
				}
			}
			else {
				answer.problem(text, "is in a seed file, but a seed file cannot name another one");
			}
		}
		catch (InvalidSettingException ex) {
			answer.problem(text, "is not a seed: it " + ex.rule());
		}
	}

	private List<String> lines(String text, SeedSource.ListFile file, SeedAnswer answer) {
		try {
			this.lastLines.put(text, SeedFile.read(file.path()));
		}
		catch (IOException ex) {
			answer.problem(text, String.valueOf(ex.getMessage()));
		}
		return this.lastLines.getOrDefault(text, List.of());
	}

	private void resolve(String text, SeedSource.Service service, SeedAnswer answer) {
		if (!answer.takeLookup()) {
			return;
		}
		for (SeedAddress host : hosts(text, service.name(), answer)) {
			resolve(text, host, answer);
		}
	}

	private List<SeedAddress> hosts(String text, String service, SeedAnswer answer) {
		try {
			List<SeedAddress> found = this.services.services(service);
			return found.stream().limit(SERVICE_HOSTS_MAX).toList();
		}
		catch (NotFound ex) {
			answer.problem(text, "cannot be resolved: " + ex.getMessage());
			return List.of();
		}
		catch (RuntimeException | LinkageError ex) {
			// Name services that are plugged into the JVM may throw this.
			answer.problem(text, "cannot be resolved: " + ex);
			return List.of();
		}
	}

	private void resolve(String text, SeedAddress seed, SeedAnswer answer) {
		if (!answer.takeLookup()) {
			return;
		}
		for (InetAddress host : addresses(text, seed.host(), answer)) {
			if (host.isAnyLocalAddress()) {
				answer.problem(text, "is a wildcard address, at which no node can be reached");
			}
			else if (this.own.get().contains(host, seed.port())) {
				answer.self(SocketAddresses.of(host, seed.port()));
			}
			else {
				answer.address(SocketAddresses.of(host, seed.port()));
			}
		}
	}

	private List<InetAddress> addresses(String text, String host, SeedAnswer answer) {
		try {
			List<InetAddress> found = List.of(this.lookup.addresses(host));
			// 'localhost' is often both 127.0.0.1 and ::1. A node that is bound to one of
			// them cannot reach the other, and would wait for it as for a silent seed.
			InetAddress bound = this.own.get().bound();
			boolean isOwnLoopback = bound.isLoopbackAddress() && found.contains(bound);
			return found.stream()
				.filter((address) -> !isOwnLoopback || address.getAddress().length == bound.getAddress().length)
				.limit(SeedAnswer.ADDRESSES_MAX)
				.toList();
		}
		catch (UnknownHostException ex) {
			answer.problem(text, "cannot be resolved" + (text.contains(host) ? "" : ": no host " + host));
			return List.of();
		}
		catch (RuntimeException | LinkageError ex) {
			answer.problem(text, "cannot be resolved: " + ex);
			return List.of();
		}
	}

}
