package io.gossip.internal.seeds;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Hashtable;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

import io.gossip.config.InvalidSettingException;

/**
 * Looks up SRV and address records with the DNS client of the JDK, which caches nothing.
 * A lookup may block for some seconds.
 */
public final class DnsServices implements SeedResolver.ServiceLookup {

	/** The JNDI URL that stands for the name servers of this host. */
	public static final String HOST_SERVERS = "dns:";

	/** The maximum number of records that are read. Real services have far fewer. */
	static final int MAX_RECORDS = 4096;

	/**
	 * The timeout of the first query to a name server. The JDK doubles it for the second
	 * query.
	 */
	private static final String TIMEOUT_MILLIS = "1000";

	private static final String SHORT_TIMEOUT_MILLIS = "250";

	private static final String TRIES = "2";

	private static final Pattern RECORD = Pattern.compile("(\\d{1,5}) (\\d{1,5}) (\\d{1,5}) (\\S{1,255})");

	private static final boolean IS_IPV4_ONLY = Boolean.getBoolean("java.net.preferIPv4Stack");

	private final String servers;

	/**
	 * Creates a lookup.
	 * @param servers the JNDI URL of the name servers to ask
	 */
	public DnsServices(String servers) {
		this.servers = servers;
	}

	/** The content of an SRV record. */
	private record Service(int priority, int weight, SeedAddress address) {
	}

	@Override
	public List<SeedAddress> services(String name) throws SeedResolver.NotFound {
		try {
			return services(records(name, "SRV", true));
		}
		catch (NameNotFoundException ex) {
			throw new SeedResolver.NotFound("the name does not exist", ex);
		}
		catch (NamingException ex) {
			throw new SeedResolver.NotFound(ex.getMessage(), ex);
		}
	}

	/**
	 * Returns the addresses of a full name, none if it does not exist. Like the JVM's own
	 * resolver, this leaves out IPv6 with {@code java.net.preferIPv4Stack}.
	 * @throws IOException if no server answers
	 */
	List<InetAddress> addresses(String name) throws IOException {
		List<InetAddress> found = new ArrayList<>();
		try {
			// One query for both types would ask for ANY, which many servers refuse.
			for (String type : IS_IPV4_ONLY ? List.of("A") : List.of("A", "AAAA")) {
				// Some resolvers never answer for AAAA, which must not hold up the rest.
				for (String literal : records(name, type, found.isEmpty())) {
					found.add(InetAddress.getByName(literal));
				}
			}
		}
		catch (NamingException ex) {
			if (found.isEmpty() && !(ex instanceof NameNotFoundException)) {
				throw new IOException(ex.getMessage(), ex);
			}
		}
		return found;
	}

	/**
	 * JNDI is safe here: the callers have checked the name, so it cannot select another
	 * JNDI provider. The DNS provider returns texts only, never objects.
	 */
	@SuppressWarnings({ "BanJNDI", "JdkObsolete" }) // JNDI requires a Hashtable
	private List<String> records(String name, String type, boolean isPatient) throws NamingException {
		Hashtable<String, String> environment = new Hashtable<>();
		environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
		environment.put(Context.PROVIDER_URL, this.servers);
		environment.put("com.sun.jndi.dns.timeout.initial", isPatient ? TIMEOUT_MILLIS : SHORT_TIMEOUT_MILLIS);
		environment.put("com.sun.jndi.dns.timeout.retries", isPatient ? TRIES : "1");
		InitialDirContext context = new InitialDirContext(environment);
		if (IS_IPV4_ONLY) {
			// JDK 25 would give up at an IPv6 server. The context lists those of the
			// host.
			String all = String.valueOf(context.getEnvironment().get(Context.PROVIDER_URL));
			context.close();
			environment.put(Context.PROVIDER_URL, all.replaceAll("dns://\\[\\S+ ?", "").strip());
			context = new InitialDirContext(environment);
		}
		try {
			Attribute records = context.getAttributes(name.endsWith(".") ? name : name + ".", new String[] { type })
				.get(type);
			return (records == null) ? List.of()
					: Collections.list(records.getAll()).stream().limit(MAX_RECORDS).map(String::valueOf).toList();
		}
		finally {
			context.close();
		}
	}

	/**
	 * Returns the addresses, sorted by priority and weight. If there are too many, the
	 * caller uses only the first. Other clients choose among equal priorities at random.
	 * This is not needed here, because the node asks its seeds in random order anyway.
	 */
	private static List<SeedAddress> services(List<String> records) throws SeedResolver.NotFound {
		List<Service> services = new ArrayList<>();
		records.forEach((record) -> add(record, services));
		if (services.isEmpty()) {
			throw new SeedResolver.NotFound("there are no SRV records that can be used", null);
		}
		services.sort(Comparator.comparingInt(Service::priority).thenComparingInt((service) -> -service.weight()));
		return services.stream().map(Service::address).distinct().toList();
	}

	private static void add(String record, List<Service> services) {
		Matcher fields = RECORD.matcher(record);
		if (!fields.matches()) {
			return;
		}
		String target = fields.group(4);
		// A single dot as the target means that the service is not available.
		// A name keeps its final dot, so that no search domain is tried, but an address
		// loses it.
		String host = target.matches("[0-9.]*\\.") ? target.substring(0, target.length() - 1) : target;
		try {
			if (!host.isEmpty() && host.indexOf(':') < 0) {
				services.add(new Service(Integer.parseInt(fields.group(1)), Integer.parseInt(fields.group(2)),
						SeedAddress.parse(host + ":" + fields.group(3))));
			}
		}
		catch (InvalidSettingException ex) {
			// Ignore this record, because its host or port is not valid.
			return;
		}
	}

}
