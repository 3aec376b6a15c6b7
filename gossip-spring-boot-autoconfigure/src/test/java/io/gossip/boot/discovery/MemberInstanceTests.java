package io.gossip.boot.discovery;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.client.DefaultServiceInstance;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how Spring Cloud sees a member. */
class MemberInstanceTests {

	@Test
	void aMemberIsAnInstanceWithItsNameAddressAndMetadata() {
		MemberInstance instance = instance("10.0.0.7:7946", Zone.NONE,
				Map.of(ServiceMetadata.HTTP_PORT, "8082", "version", "2"));
		assertThat(instance.getInstanceId()).isEqualTo("a");
		assertThat(instance.getServiceId()).isEqualTo("quotes");
		assertThat(instance.getUri()).hasToString("http://10.0.0.7:8082");
		assertThat(instance.getMetadata()).containsEntry("version", "2").doesNotContainKey("zone");
	}

	@Test
	void zoneSecurityAndHostArePassedOn() {
		MemberInstance instance = instance("10.0.0.7:7946", new Zone("eu-1"), Map.of(ServiceMetadata.HTTP_PORT, "8443",
				ServiceMetadata.SECURE, "true", ServiceMetadata.HTTP_HOST, "a.example.org"));
		assertThat(instance.isSecure()).isTrue();
		assertThat(instance.getUri()).hasToString("https://a.example.org:8443");
		assertThat(instance.getMetadata()).containsEntry("zone", "eu-1");
	}

	@Test
	void theKeysOfSpringBootAdminAndTheZoneWinOverLabels() {
		MemberInstance instance = instance("10.0.0.7:7946", new Zone("eu-1"),
				Map.of(ServiceMetadata.HTTP_PORT, "80", ServiceMetadata.MANAGEMENT_PORT, "9090",
						ServiceMetadata.MANAGEMENT_SCHEME, "https", ServiceMetadata.MANAGEMENT_ADDRESS, "10.0.0.8",
						ServiceMetadata.MANAGEMENT_PATH, "/ops", "management.context-path", "/mine", "http.port", "1",
						"zone", "dmz", "grpc.port", "9000"));
		assertThat(instance.getMetadata())
			.containsAllEntriesOf(Map.of("management.port", "9090", "management.scheme", "https", "management.address",
					"10.0.0.8", "management.context-path", "/ops", "zone", "eu-1", "grpc.port", "9000"))
			.doesNotContainKey("rsocket.port");
		assertThat(instance.getPort()).isEqualTo(80);
	}

	@Test
	void anIpv6HostIsInBrackets() {
		assertThat(instance("[::1]:7946", Zone.NONE, Map.of(ServiceMetadata.HTTP_PORT, "80")).getUri())
			.hasToString("http://[0:0:0:0:0:0:0:1]:80");
	}

	@Test
	void thePortIsFoundAlsoIfTheHostNameHasAnUnderscore() {
		MemberInstance instance = instance("10.0.0.7:7946", Zone.NONE,
				Map.of(ServiceMetadata.HTTP_PORT, "8082", ServiceMetadata.HTTP_HOST, "shop_1"));
		assertThat(instance.getHost()).isEqualTo("shop_1");
		assertThat(instance.getPort()).isEqualTo(8082);
		assertThat(instance.getUri()).hasToString("http://shop_1:8082");
	}

	@Test
	void theMemberIsFoundBehindAnotherInstanceThatPassesTheMetadataOn() {
		MemberInstance instance = instance("10.0.0.7:7946", Zone.NONE, Map.of(ServiceMetadata.HTTP_PORT, "80"));
		assertThat(MemberInstance
			.memberOf(new DefaultServiceInstance(null, "quotes", "10.0.0.7", 80, false, instance.getMetadata())))
			.isSameAs(instance.getMember());
		assertThat(MemberInstance.memberOf(new DefaultServiceInstance("a", "quotes", "10.0.0.7", 80, false))).isNull();
	}

	private static MemberInstance instance(String address, Zone zone, Map<String, String> metadata) {
		return new MemberInstance("quotes", new MemberRecord(NodeId.ofName("test", "a"), 1, "a", Address.parse(address),
				zone, Collections.unmodifiableSortedMap(new TreeMap<>(metadata)), 1, 1, 1));
	}

}
