package io.gossip;

import java.net.URI;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.gossip.internal.text.HttpAddresses;
import io.gossip.internal.text.Names;

/**
 * An immutable snapshot of what a node publishes about itself. Its state, such as alive
 * or suspected, is in the {@link ClusterView}.
 *
 * <p>
 * Two members are equal if they have the same {@link #id()}, even if their metadata or
 * address differ, so members work as map keys and in sets. A set keeps the snapshot that
 * was added first: to follow {@link MemberEvent.Updated}, remove it before adding the new
 * one. Applications should not implement this interface; tests can use
 * {@link #of(String, String)}.
 */
@JsonPropertyOrder({ "id", "name", "address", "zone", "metadata", "startId", "contentVersion" })
public interface Member {

	/**
	 * Creates a member for use in tests.
	 * @param name the name, from which the id is derived
	 * @param address the address, such as {@code 10.0.0.7:7946}
	 */
	static Member of(String name, String address) {
		return of(name, address, Map.of());
	}

	/**
	 * Creates a member with metadata for use in tests. To make it an instance of a
	 * service, include {@link ServiceMetadata#SERVICE} and
	 * {@link ServiceMetadata#HTTP_PORT}.
	 * @see #of(String, String)
	 */
	static Member of(String name, String address, Map<String, String> metadata) {
		return new FixedMember(NodeId.ofName("default", name), name, Address.parse(address), Zone.NONE,
				Collections.unmodifiableSortedMap(new TreeMap<>(metadata)), 1, 1);
	}

	/** Returns the identity, which a named node keeps across restarts. */
	@JsonProperty
	NodeId id();

	/**
	 * Returns the configured node name, or a generated one such as {@code
	 * orders@10.0.0.7:7946}.
	 */
	@JsonProperty
	String name();

	/** Returns the UDP and TCP address at which other members reach the node. */
	@JsonProperty
	Address address();

	/** Returns the failure domain, or {@link Zone#NONE}. */
	@JsonProperty
	Zone zone();

	/**
	 * Returns the unmodifiable entries that the member publishes: the labels of its
	 * application, and the {@linkplain ServiceMetadata entries of the library}, whose
	 * keys begin with {@code gossip.}.
	 */
	@JsonProperty
	SortedMap<String, String> metadata();

	/**
	 * Returns the name of the member's service, which with Spring Boot is by default its
	 * {@code spring.application.name}, or empty if it has declared none.
	 */
	default Optional<String> service() {
		return Optional.ofNullable(metadata().get(ServiceMetadata.SERVICE)).filter(Names::isService);
	}

	/**
	 * Returns a random number that is chosen at each start of the node, and so
	 * distinguishes a restarted member from its predecessor.
	 */
	@JsonProperty
	int startId();

	/** Returns a number that increases whenever the address, zone or metadata changes. */
	@JsonProperty
	int contentVersion();

	/**
	 * Returns the URI of the member's web server, such as {@code http://10.0.0.7:8080}.
	 * Without a web server, it has the port of the member's gRPC or RSocket server.
	 * {@link ClusterView#instancesOf(String)} returns only members that have one.
	 * @throws IllegalStateException if the member publishes no port, as before its server
	 * has started, or an invalid host or port
	 */
	default URI uri() {
		String port = ServiceMetadata.portOf(metadata());
		Optional<String> problem = (port != null)
				? HttpAddresses.findProblem(metadata().get(ServiceMetadata.HTTP_HOST), port)
				: Optional.of("it publishes no port. Wait until its server has started, or set gossip.discovery.port");
		if (problem.isPresent()) {
			throw new IllegalStateException(this + " cannot be called: " + problem.get());
		}
		String host = metadata().getOrDefault(ServiceMetadata.HTTP_HOST, address().host());
		String scheme = Boolean.parseBoolean(metadata().get(ServiceMetadata.SECURE)) ? "https://" : "http://";
		return URI.create(scheme + HttpAddresses.inUriForm(host) + ":" + port);
	}

}
