package io.gossip.internal.text;

import java.util.Locale;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The rule for the names of members, zones and metadata keys, in settings, on the wire
 * and in revocations. A valid name cannot forge a log line, and survives a store that
 * keeps it as a line of text.
 */
public final class Names {

	/** The rule in words, for error messages. */
	public static final String RULE = "no control characters, and no space at either end";

	private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

	private Names() {
	}

	public static boolean isValid(String name) {
		return clean(name).equals(name);
	}

	/**
	 * Converts a service name to lower case, the form in which such names are compared.
	 * @return the normalized name, or null for no service
	 */
	public static @Nullable String normalizeService(@Nullable String service) {
		return (service != null) ? service.toLowerCase(Locale.ROOT) : null;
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
