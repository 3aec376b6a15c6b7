package io.gossip.boot.discovery;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;
import io.gossip.spi.Formats;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * A {@link ServiceInstance} backed by a member of the cluster. To access the
 * {@link Member}, cast an instance returned by the discovery client to this type. Its
 * metadata has the member's labels, the library's entries, and the keys that Spring Cloud
 * and Spring Boot Admin read, such as {@code zone} and {@code management.port}.
 */
public final class MemberInstance extends DefaultServiceInstance {

	/** The key from which Spring Cloud's load balancer reads the zone. */
	private static final String ZONE_KEY = "zone";

	/** The entries that Spring Boot Admin and RPC clients look up without our prefix. */
	private static final List<String> READ_WITHOUT_PREFIX = List.of(ServiceMetadata.MANAGEMENT_ADDRESS,
			ServiceMetadata.MANAGEMENT_PORT, ServiceMetadata.MANAGEMENT_SCHEME, ServiceMetadata.MANAGEMENT_PATH,
			ServiceMetadata.GRPC_PORT, ServiceMetadata.RSOCKET_PORT);

	private final Member member;

	/**
	 * Describes a member as an instance of a service.
	 * @param service the name of the service
	 * @param member a member that publishes the port of its web server
	 */
	public MemberInstance(String service, Member member) {
		super(member.name(), service, host(member), port(member),
				Boolean.parseBoolean(member.metadata().get(ServiceMetadata.SECURE)), new Metadata(member));
		this.member = member;
	}

	/**
	 * Adds the keys that other libraries read to the metadata of a member. They replace
	 * labels with the same key, so that no label can redirect a call.
	 */
	static Map<String, String> metadata(Map<String, String> published, Zone zone) {
		Map<String, String> metadata = new TreeMap<>(published);
		for (String key : READ_WITHOUT_PREFIX) {
			String value = published.get(key);
			if (value != null) {
				metadata.put(key.substring(ServiceMetadata.PREFIX.length()), value);
			}
		}
		if (!zone.equals(Zone.NONE)) {
			metadata.put(ZONE_KEY, zone.name());
		}
		return metadata;
	}

	/** Returns the host to which requests to a member are sent, in the form of a URI. */
	static String host(Member member) {
		return Formats.uriHost(member.metadata().getOrDefault(ServiceMetadata.HTTP_HOST, member.address().host()));
	}

	private static int port(Member member) {
		// URI.getPort() finds no port if the host name has an underscore.
		String authority = member.uri().getRawAuthority();
		return Integer.parseInt(authority.substring(authority.lastIndexOf(':') + 1));
	}

	/** Returns the cluster member behind this instance. */
	public Member getMember() {
		return this.member;
	}

	/**
	 * Returns the member behind an instance, even if a client has wrapped it, as the
	 * servlet gateway does. Returns null for an instance from another registry.
	 * @hidden
	 */
	@Internal
	public static @Nullable Member memberOf(@Nullable ServiceInstance instance) {
		if (instance instanceof MemberInstance known) {
			return known.member;
		}
		return (instance != null && instance.getMetadata() instanceof Metadata metadata) ? metadata.member : null;
	}

	/** Leaves out the metadata, which may contain credentials. */
	@Override
	public String toString() {
		return getServiceId() + " instance " + getInstanceId() + " at " + getHost() + ":" + getPort();
	}

	/** A wrapper hides the instance, but passes its metadata on. */
	private static final class Metadata extends TreeMap<String, String> {

		private static final long serialVersionUID = 1L;

		private final transient Member member;

		private Metadata(Member member) {
			super(metadata(member.metadata(), member.zone()));
			this.member = member;
		}

	}

}
