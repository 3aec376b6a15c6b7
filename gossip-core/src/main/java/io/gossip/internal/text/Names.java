package io.gossip.internal.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The rule for the names of members, zones, services, topics and jobs, and for the keys
 * of metadata and cluster values. It is the same in the API, on the wire and in files. A
 * valid name cannot forge a log line, and survives a store that keeps it as a line of
 * text.
 */
public final class Names {

	/** The rule in words, for error messages. */
	public static final String RULE = "no control characters, and no space at either end";

	/** The maximum length of the name of a service in bytes of UTF-8. */
	public static final int MAX_SERVICE_BYTES = 255;

	/** The maximum length of the name of a scheduled job. */
	public static final int MAX_JOB_CHARS = 200;

	private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

	private Names() {
	}

	public static boolean isValid(String name) {
		return clean(name).equals(name);
	}

	/** Returns whether a name is valid, and has an allowed number of bytes in UTF-8. */
	public static boolean isValid(String name, int minBytes, int maxBytes) {
		int bytes = name.getBytes(StandardCharsets.UTF_8).length;
		return bytes >= minBytes && bytes <= maxBytes && isValid(name);
	}

	/**
	 * Returns whether a received text can be the name of a service. This counts
	 * characters, because the {@linkplain #normalizeService normalized} name may have
	 * more bytes.
	 */
	public static boolean isService(String name) {
		return !name.isEmpty() && name.length() <= MAX_SERVICE_BYTES && isValid(name);
	}

	/** Cuts a description, so that it follows the rule for the names of jobs. */
	public static String fitJob(String text) {
		return clean(text.substring(0, Math.min(text.length(), MAX_JOB_CHARS)));
	}

	public static boolean isJob(String name) {
		return !name.isEmpty() && name.length() <= MAX_JOB_CHARS && isValid(name);
	}

	/**
	 * Converts a service name to lower case, the form in which such names are compared.
	 * @return the normalized name, or null for no service
	 */
	public static @Nullable String normalizeService(@Nullable String service) {
		return (service != null) ? service.toLowerCase(Locale.ROOT) : null;
	}

	/** Lists the first few of some things for a message, and counts the others. */
	public static String list(Collection<?> all, int maxShown) {
		String shown = String.join(", ", all.stream().limit(maxShown).map(Object::toString).toList());
		return (all.size() > maxShown) ? shown + " and " + (all.size() - maxShown) + " more" : shown;
	}

	/** Cuts a valid name to a number of bytes in UTF-8. */
	public static String cut(String name, int maxBytes) {
		CharBuffer fitting = CharBuffer.wrap(name);
		StandardCharsets.UTF_8.newEncoder().encode(fitting, ByteBuffer.allocate(maxBytes), true);
		// A name that is cut off may end with a space, which would make it invalid.
		return fitting.flip().toString().strip();
	}

	/** Makes any text a valid name, which may be empty. */
	public static String clean(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
				return CONTROL.matcher(text).replaceAll(" ").strip();
			}
		}
		return text.strip();
	}

}
