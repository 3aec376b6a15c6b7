package io.gossip.internal.seeds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Hashtable;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

import io.gossip.config.InvalidSettingException;
import org.jspecify.annotations.Nullable;

/**
 * Looks up SRV records with the DNS client of the JDK, which caches nothing. A lookup may
 * block for some seconds.
 */
public final class DnsServices implements SeedResolver.ServiceLookup {

	/** The JNDI URL that stands for the name servers of this host. */
	public static final String HOST_SERVERS = "dns:";

	/** The maximum number of SRV records that are read. Real services have far fewer. */
	static final int RECORDS_MAX = 4096;

	/**
	 * The timeout of the first query to a name server. The JDK doubles it for the second
	 * query.
	 */
	private static final String TIMEOUT_MILLIS = "1000";

	private static final String TRIES = "2";

	private static final Pattern RECORD = Pattern.compile("(\\d{1,5}) (\\d{1,5}) (\\d{1,5}) (\\S{1,255})");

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

	/**
	 * Looks up the SRV records of a name. JNDI is safe here: {@link SeedSource} has
	 * checked the name, so it cannot select another JNDI provider. The DNS provider
	 * returns texts only, never objects.
	 */
	@Override
	@SuppressWarnings({ "BanJNDI", "JdkObsolete" }) // JNDI requires a Hashtable
	public List<SeedAddress> services(String name) throws SeedResolver.NotFound {
		Hashtable<String, String> environment = new Hashtable<>();
		environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
		environment.put(Context.PROVIDER_URL, this.servers);
		environment.put("com.sun.jndi.dns.timeout.initial", TIMEOUT_MILLIS);
		environment.put("com.sun.jndi.dns.timeout.retries", TRIES);
		try {
			InitialDirContext context = new InitialDirContext(environment);
			try {
				return services(context.getAttributes(name + ".", new String[] { "SRV" }).get("SRV"));
			}
			finally {
				context.close();
			}
		}
		catch (NameNotFoundException ex) {
			throw new SeedResolver.NotFound("the name does not exist", ex);
		}
		catch (NamingException ex) {
			throw new SeedResolver.NotFound(ex.getMessage(), ex);
		}
	}

	/**
	 * Returns the addresses, sorted by priority and weight. If there are too many, the
	 * caller uses only the first. Other clients choose among equal priorities at random.
	 * This is not needed here, because the node asks its seeds in random order anyway.
	 */
	private static List<SeedAddress> services(@Nullable Attribute records)
			throws NamingException, SeedResolver.NotFound {
		List<Service> services = new ArrayList<>();
		if (records != null) {
			NamingEnumeration<?> all = records.getAll();
			for (int i = 0; i < RECORDS_MAX && all.hasMore(); i++) {
				add(String.valueOf(all.next()), services);
			}
		}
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
		String host = target.endsWith(".") ? target.substring(0, target.length() - 1) : target;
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
