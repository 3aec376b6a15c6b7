package io.gossip;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The well-known metadata keys that service discovery uses. With Spring Boot, the library
 * sets them automatically.
 */
public final class ServiceMetadata {

	/**
	 * Name of the service, by default {@code spring.application.name}. Service names are
	 * case-insensitive.
	 */
	public static final String SERVICE = "service";

	/**
	 * Host to which other members send requests, if it differs from the host of the
	 * gossip address.
	 */
	public static final String HTTP_HOST = "http.host";

	/** Port of the web server. */
	public static final String HTTP_PORT = "http.port";

	/** {@code true} if the web server uses TLS, otherwise absent. */
	public static final String SECURE = "http.secure";

	/**
	 * Port of the actuator endpoints, if it is not the port of the web server. Spring
	 * Boot Admin reads this key.
	 */
	public static final String MANAGEMENT_PORT = "management.port";

	/** Host of the actuator endpoints, if it is not that of the web server. */
	public static final String MANAGEMENT_ADDRESS = "management.address";

	/**
	 * Scheme of the actuator endpoints, {@code http} or {@code https}, if it may differ
	 * from that of the web server.
	 */
	public static final String MANAGEMENT_SCHEME = "management.scheme";

	/** Full path of the actuator endpoints, if it is not {@code /actuator}. */
	public static final String MANAGEMENT_PATH = "management.context-path";

	/**
	 * {@code true} if the instance also registers with another registry, such as Eureka.
	 */
	public static final String OTHER_REGISTRY = "service.other-registry";

	/** Port of the gRPC server. */
	public static final String GRPC_PORT = "grpc.port";

	/** Port of the RSocket server. */
	public static final String RSOCKET_PORT = "rsocket.port";

	/**
	 * {@code false} while the instance is not ready for requests, otherwise absent.
	 */
	public static final String READY = "service.ready";

	/**
	 * Status of the instance, as set by an operator. If it is absent or {@code UP}, the
	 * instance accepts requests.
	 */
	public static final String STATUS = "service.status";

	/**
	 * {@code true} while the instance refuses requests because it is revoked, or because
	 * it cannot confirm that it is not revoked. Otherwise absent.
	 */
	public static final String REVOKED = "service.revoked";

	/**
	 * Present if the instance owns no keys. The value is {@code declined} if it does not
	 * take part in {@link Ownership}, or {@code released} if it is temporarily ineligible
	 * and has stopped working on its former keys.
	 */
	public static final String OWNERSHIP = "ownership";

	/**
	 * Start time of the node, such as {@code 2026-05-01T12:00:00Z}. Every node publishes
	 * it, unless the metadata has no room for it.
	 */
	public static final String STARTED = "started";

	/** Underscores are not valid in DNS, but Docker Compose uses them. */
	private static final Pattern HOST_NAME = Pattern.compile("\\w[\\w.-]{0,253}");

	private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

	private ServiceMetadata() {
	}

	/**
	 * Converts a service name to lower case, the form in which names are compared.
	 * @return the normalized name, or null if {@code service} is null (no service)
	 */
	public static @Nullable String normalize(@Nullable String service) {
		return (service != null) ? service.toLowerCase(Locale.ROOT) : null;
	}

	/**
	 * Validates the entries from which other members build the URI of a web server.
	 * @param metadata the metadata of a member
	 * @return a description of the invalid entry, or empty if {@link #HTTP_HOST} and
	 * {@link #HTTP_PORT} are both valid or absent
	 */
	public static Optional<String> findProblem(Map<String, String> metadata) {
		String host = metadata.get(HTTP_HOST);
		if (host != null && !isHost(host)) {
			return problem(HTTP_HOST, host, "a host name or an IP address, without scheme, port or spaces");
		}
		String port = metadata.get(HTTP_PORT);
		if (port != null && !(PORT.matcher(port).matches() && Integer.parseInt(port) <= 0xFFFF)) {
			return problem(HTTP_PORT, port, "a port from 1 to 65535");
		}
		return Optional.empty();
	}

	private static boolean isHost(String host) {
		if (host.indexOf(':') < 0) {
			return HOST_NAME.matcher(host).matches();
		}
		try {
			String literal = inUriForm(host);
			return literal.equals(new URI("http://" + literal).getHost());
		}
		catch (URISyntaxException ex) {
			return false;
		}
	}

	/** Puts an IPv6 address in brackets, unless it already has them. */
	static String inUriForm(String host) {
		return (host.indexOf(':') >= 0 && !host.startsWith("[")) ? "[" + host + "]" : host;
	}

	private static Optional<String> problem(String key, String value, String expected) {
		// The value comes from another process and goes into the log.
		return Optional.of("'" + key + "' is '" + value.replaceAll("\\p{Cntrl}", "?") + "' but must be " + expected);
	}

}
