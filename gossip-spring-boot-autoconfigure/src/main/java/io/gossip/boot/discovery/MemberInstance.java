package io.gossip.boot.discovery;

import java.util.LinkedHashMap;
import java.util.Map;

import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * A {@link ServiceInstance} backed by a member of the cluster. To access the
 * {@link Member}, cast an instance returned by the discovery client to this type.
 */
public class MemberInstance extends DefaultServiceInstance {

	private static final String ZONE_KEY = "zone";

	private final Member member;

	/**
	 * Describes a member as an instance of a service.
	 * @param service the name of the service
	 * @param member a member that publishes the port of its web server
	 */
	public MemberInstance(String service, Member member) {
		super(member.name(), service, host(member), port(member),
				Boolean.parseBoolean(member.metadata().get(ServiceMetadata.SECURE)), metadata(member));
		this.member = member;
	}

	private static Map<String, String> metadata(Member member) {
		Map<String, String> metadata = new LinkedHashMap<>(member.metadata());
		if (!member.zone().equals(Zone.NONE)) {
			// Spring Cloud's load balancer reads the zone from this key.
			metadata.putIfAbsent(ZONE_KEY, member.zone().name());
		}
		return metadata;
	}

	/** Returns the host to which requests to a member are sent, in the form of a URI. */
	static String host(Member member) {
		String host = member.metadata().getOrDefault(ServiceMetadata.HTTP_HOST, member.address().host());
		return (host.contains(":") && !host.startsWith("[")) ? "[" + host + "]" : host;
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

}
