package io.gossip;

import java.net.URI;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a node publishes about itself to all other members. Only that node can change it.
 * Each change raises the content version. The state and incarnation of the member are not
 * part of this record. They are in the {@link ClusterView}.
 *
 * @param id the identity
 * @param instance a random number that is new at each start of the node
 * @param name the name; at most 128 bytes of UTF-8
 * @param address the UDP and TCP address at which other members reach the node
 * @param zone the failure domain, such as an availability zone
 * @param metadata keys and values that the application publishes, unmodifiable
 * @param contentVersion the version of address, zone and metadata; 1 or more
 * @param protocolMin the lowest protocol version that the member understands
 * @param protocolMax the highest protocol version that the member understands
 */
public record Member(NodeId id, int instance, String name, Address address, Zone zone,
		SortedMap<String, String> metadata, int contentVersion, int protocolMin, int protocolMax) {

	/**
	 * Creates a member for tests of code that handles members and events.
	 * @param name the name
	 * @param address the address, such as {@code 10.0.0.7:7946}
	 */
	public static Member of(String name, String address) {
		return of(name, address, Map.of());
	}

	/**
	 * Creates a member with metadata for tests.
	 * @param name the name
	 * @param address the address, such as {@code 10.0.0.7:7946}
	 * @param metadata keys and values
	 */
	public static Member of(String name, String address, Map<String, String> metadata) {
		return new Member(NodeId.ofName("default", name), 1, name, Address.parse(address), Zone.NONE,
				Collections.unmodifiableSortedMap(new TreeMap<>(metadata)), 1, 1, 1);
	}

	/**
	 * Returns the URI of the member's web server, such as {@code http://10.0.0.7:8080}.
	 * {@link ClusterView#members(String)} returns only members that have one.
	 * @throws IllegalStateException if the member publishes no HTTP port, or an invalid
	 * host or port
	 */
	public URI uri() {
		String port = this.metadata.get(ServiceMetadata.HTTP_PORT);
		Optional<String> problem = (port != null) ? ServiceMetadata.findProblem(this.metadata)
				: Optional.of("'" + ServiceMetadata.HTTP_PORT + "' is missing");
		if (problem.isPresent()) {
			throw new IllegalStateException(this + " cannot be called: its metadata " + problem.get());
		}
		String host = this.metadata.getOrDefault(ServiceMetadata.HTTP_HOST, this.address.host());
		String scheme = Boolean.parseBoolean(this.metadata.get(ServiceMetadata.SECURE)) ? "https://" : "http://";
		return URI.create(scheme + ServiceMetadata.inUriForm(host) + ":" + port);
	}

	/** Returns name and address. */
	@Override
	public String toString() {
		String text = this.address.toString();
		return this.name.endsWith(text) ? this.name : this.name + " (" + text + ")";
	}

}
