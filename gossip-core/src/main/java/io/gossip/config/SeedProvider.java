package io.gossip.config;

import java.nio.file.Path;
import java.util.List;

/**
 * A source of seeds, the addresses through which a node joins the cluster. The node asks
 * the provider about once a second in the minute after its start and after the loss of a
 * member, every three seconds while it is alone, and otherwise every ten seconds to a
 * minute. The provider runs on a background thread, and may block.
 *
 * <p>
 * A seed has one of these forms:
 * <ul>
 * <li>{@code host:port}, {@code host} (with port 7946) or {@code [ipv6]:port}: all
 * addresses of the host;</li>
 * <li>{@code srv:_gossip._udp.example.org}: the hosts and ports in the SRV records of
 * this name, which must be a full domain name;</li>
 * <li>{@code file:/etc/gossip/seeds}: the seeds in this file, one per line. A {@code #}
 * starts a comment.</li>
 * </ul>
 * Names and files are looked up again each time, and DNS answers bypass the address cache
 * of the JVM. A name that cannot be resolved has no address for the time being. If the
 * provider throws or a file cannot be read, the node keeps their last seeds.
 */
@FunctionalInterface
public interface SeedProvider {

	/**
	 * Returns the current seeds, or an empty list if there are none.
	 */
	List<String> seeds();

	/**
	 * Returns a provider of the seeds in a file, which the node reads again each time. An
	 * orchestrator may write the file, for example.
	 * @param file the file, which may not exist yet
	 */
	static SeedProvider ofFile(Path file) {
		List<String> seeds = List.of("file:" + file.toAbsolutePath());
		return () -> seeds;
	}

}
