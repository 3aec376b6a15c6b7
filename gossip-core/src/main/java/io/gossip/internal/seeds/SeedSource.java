package io.gossip.internal.seeds;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

import io.gossip.config.InvalidSettingException;

/**
 * The kinds of seeds: a host, a service whose hosts are in the DNS, or a file of seeds.
 */
public sealed interface SeedSource {

	/**
	 * A host. If it has several addresses, each of them is a seed.
	 *
	 * @param address the host and port
	 * @param isOptional whether a node does not wait for this host if it does not answer
	 */
	record Host(SeedAddress address, boolean isOptional) implements SeedSource {

		/** Returns the name or the IP address, without brackets. */
		public String name() {
			return this.address.host();
		}

	}

	/** A service, given by the full domain name of its SRV records. */
	record Service(String name) implements SeedSource {
	}

	/** A file with a list of seeds. */
	record ListFile(Path path) implements SeedSource {
	}

	/**
	 * Parses a seed.
	 * @throws InvalidSettingException if the text is not a seed
	 */
	static SeedSource parse(String text) {
		String seed = text.strip();
		checkTyping(text, seed);
		int colon = seed.indexOf(':');
		String rest = seed.substring(colon + 1);
		// A host may be called 'srv' or 'file': 'file:7946' is a host and a port.
		if (colon > 0 && !rest.isEmpty() && !rest.chars().allMatch((c) -> c >= '0' && c <= '9')) {
			String kind = seed.substring(0, colon);
			if (kind.equals("srv")) {
				return new Service(domainName(text, rest));
			}
			if (kind.equals("file")) {
				return new ListFile(path(text, rest));
			}
			if (kind.equals("optional")) {
				return new Host(SeedAddress.parse(rest), true);
			}
		}
		return new Host(SeedAddress.parse(text), false);
	}

	private static void checkTyping(String text, String seed) {
		if (seed.matches("(?s)(file:)?[\"'\\p{Pi}].*|.*[\"'\\p{Pf}]")) {
			throw new InvalidSettingException("seeds", "'" + text + "'",
					"must not be in quotes. Remove them, because an env file or a seed file passes them on");
		}
		if (!seed.startsWith("file:") && seed.matches("(?s).*[\\s\\p{Z}\\p{Cf},;].*")) {
			throw new InvalidSettingException("seeds", "'" + text + "'",
					"must be one seed, without spaces, line breaks, invisible characters, semicolons or commas."
							+ " Separate seeds by commas in a property, and by lines in a seed file");
		}
	}

	private static String domainName(String text, String name) {
		String full = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
		if (full.length() > 253 || !full.matches("[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})+")) {
			throw new InvalidSettingException("seeds", "'" + text + "'",
					"must be srv: and a full domain name, such as srv:_gossip._udp.example.org");
		}
		if (ModuleLayer.boot().findModule("jdk.naming.dns").isEmpty()) {
			throw new InvalidSettingException("seeds", "'" + text + "'",
					"needs the module jdk.naming.dns, which this JVM lacks. Add it to the --add-modules of"
							+ " jlink, because jdeps does not find it");
		}
		return full;
	}

	private static Path path(String text, String path) {
		try {
			return Path.of(path.strip());
		}
		catch (InvalidPathException ex) {
			throw new InvalidSettingException("seeds", "'" + text + "'",
					"must be file: and a valid path: " + ex.getMessage());
		}
	}

}
