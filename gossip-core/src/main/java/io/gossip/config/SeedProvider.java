package io.gossip.config;

import java.util.List;

/**
 * A source of seeds, the addresses through which a node joins the cluster. The node polls
 * the provider about once per second for a minute after it starts or loses a member,
 * every three seconds while it is alone, and every 10 to 60 seconds otherwise. The
 * provider runs on a background thread, and may block.
 *
 * <p>
 * A seed has one of these forms:
 * <ul>
 * <li>{@code host:port}, {@code host} (with port 7946) or {@code [ipv6]:port}: all
 * addresses of the host;</li>
 * <li>{@code srv:_gossip._udp.example.org}: the hosts and ports in the SRV records of
 * this name, which must be fully qualified;</li>
 * <li>{@code file:/etc/gossip/seeds}: the seeds in this file, one per line. A {@code #}
 * starts a comment;</li>
 * <li>{@code optional:host:port}: a host that may be gone. If a starting node has only
 * such seeds and none of them answers, it is the first member at once, instead of waiting
 * for the join timeout.</li>
 * </ul>
 * Names are resolved and files are read on every poll, bypassing the JVM's DNS cache. A
 * name that cannot be resolved contributes no seeds to that poll. If the provider throws
 * an exception or a file cannot be read, the node keeps the seeds that it last obtained
 * from that source.
 *
 * <p>
 * A node with a provider needs a {@linkplain Settings#KEY key} or certificates, whatever
 * the provider returns.
 */
@FunctionalInterface
public interface SeedProvider {

	/**
	 * Returns the current seeds, or an empty list if there are none.
	 */
	List<String> seeds();

}
