package io.gossip.internal.text;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** The rules for the host and port from which members build the URI of a web server. */
public final class HttpAddresses {

	/** The rule for hosts in words, for error messages. */
	public static final String HOST_RULE = "a host name or an IP address, without scheme, port or spaces";

	/** Underscores are not valid in DNS, but Docker Compose uses them. */
	private static final Pattern HOST_NAME = Pattern.compile("\\w[\\w.-]{0,253}");

	private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

	private HttpAddresses() {
	}

	/**
	 * Validates the host and port that a member has published.
	 * @return a description of the invalid one, or empty if both are valid or absent
	 */
	public static Optional<String> findProblem(@Nullable String host, @Nullable String port) {
		if (host != null && !isHost(host)) {
			return problem("host", host, HOST_RULE);
		}
		if (port != null && !(PORT.matcher(port).matches() && Integer.parseInt(port) <= 0xFFFF)) {
			return problem("port", port, "a port from 1 to 65535");
		}
		return Optional.empty();
	}

	public static boolean isHost(String host) {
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
	public static String inUriForm(String host) {
		return (host.indexOf(':') >= 0 && !host.startsWith("[")) ? "[" + host + "]" : host;
	}

	private static Optional<String> problem(String part, String value, String expected) {
		// The value comes from another process and goes into the log.
		return Optional
			.of("its HTTP " + part + " is '" + value.replaceAll("\\p{Cntrl}", "?") + "' but must be " + expected);
	}

}
