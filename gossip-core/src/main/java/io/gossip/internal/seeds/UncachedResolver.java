package io.gossip.internal.seeds;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.slf4j.LoggerFactory;

/**
 * Looks up hosts without the address cache of the JVM, which keeps answers for 30 seconds
 * and failures for 10, and which a library cannot switch off. It asks the name servers in
 * {@code /etc/resolv.conf} itself, with that file's search domains. Everything else is
 * left to the JVM: IP addresses, names in the hosts file, and names that DNS does not
 * know, because the operating system may have other sources.
 */
public final class UncachedResolver implements SeedResolver.Lookup {

	private static final Pattern NAME = Pattern.compile("(?![0-9.]+$)[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})*\\.?");

	private static final Pattern NDOTS = Pattern.compile("ndots:(\\d{1,2})");

	private final DnsServices dns;

	private final Path configuration;

	private final Path hosts;

	UncachedResolver(DnsServices dns, Path configuration, Path hosts) {
		this.dns = dns;
		this.configuration = configuration;
		this.hosts = hosts;
	}

	/** Returns a lookup that uses the name servers of this host. */
	public static SeedResolver.Lookup ofHost() {
		// With this property, the JVM uses that file and nothing else.
		return (System.getProperty("jdk.net.hosts.file") != null) ? InetAddress::getAllByName : new UncachedResolver(
				new DnsServices(DnsServices.HOST_SERVERS), Path.of("/etc/resolv.conf"), Path.of("/etc/hosts"));
	}

	@Override
	public InetAddress[] addresses(String host) throws UnknownHostException {
		try {
			String relative = host.replaceFirst("\\.$", "");
			if (isLocal(relative)) {
				return InetAddress.getAllByName(relative);
			}
			for (String name : namesToAsk(host)) {
				List<InetAddress> found = this.dns.addresses(name);
				if (!found.isEmpty()) {
					return found.toArray(InetAddress[]::new);
				}
			}
		}
		catch (IOException | RuntimeException | LinkageError ex) {
			// The host has no such files, no server answers, or the JVM has no DNS client
			// or one that cannot use the address family of a server.
			LoggerFactory.getLogger(UncachedResolver.class)
				.debug("Leaving the lookup of {} to the JVM: {}", host, ex.toString());
		}
		return InetAddress.getAllByName(host);
	}

	private boolean isLocal(String host) throws IOException {
		return host.equalsIgnoreCase("localhost")
				|| lines(this.hosts).stream().flatMap(List::stream).anyMatch(host::equalsIgnoreCase);
	}

	/** Returns the full names in the order that resolv.conf(5) prescribes. */
	private List<String> namesToAsk(String host) throws IOException {
		if (!NAME.matcher(host).matches()) {
			return List.of();
		}
		if (host.endsWith(".")) {
			return List.of(host);
		}
		List<String> domains = List.of();
		int ndots = 1;
		for (List<String> words : lines(this.configuration)) {
			Matcher option = NDOTS.matcher(String.join(" ", words));
			if (words.get(0).equals("search") || words.get(0).equals("domain")) {
				domains = words.subList(1, words.size());
			}
			else if (words.get(0).equals("options") && option.find()) {
				ndots = Integer.parseInt(option.group(1));
			}
		}
		List<String> names = new ArrayList<>();
		domains.stream().map((domain) -> host + "." + domain).filter(NAME.asMatchPredicate()).forEach(names::add);
		names.add((host.chars().filter((c) -> c == '.').count() >= ndots) ? 0 : names.size(), host);
		return names;
	}

	private static List<List<String>> lines(Path file) throws IOException {
		return Files.readAllLines(file, StandardCharsets.ISO_8859_1)
			.stream()
			.map((line) -> List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+")))
			.toList();
	}

}
