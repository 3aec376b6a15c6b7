package io.gossip.boot.discovery;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.protocol.MemberRecord;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how Spring Cloud sees a member. */
class MemberInstanceTests {

	@Test
	void aMemberIsAnInstanceWithItsNameAddressAndMetadata() {
		MemberInstance instance = instance("10.0.0.7:7946", Zone.NONE, Map.of("http.port", "8082", "version", "2"));
		assertThat(instance.getInstanceId()).isEqualTo("a");
		assertThat(instance.getServiceId()).isEqualTo("quotes");
		assertThat(instance.getUri()).hasToString("http://10.0.0.7:8082");
		assertThat(instance.getMetadata()).containsEntry("version", "2").doesNotContainKey("zone");
	}

	@Test
	void zoneSecurityAndHostArePassedOn() {
		MemberInstance instance = instance("10.0.0.7:7946", new Zone("eu-1"),
				Map.of("http.port", "8443", "http.secure", "true", "http.host", "a.example.org"));
		assertThat(instance.isSecure()).isTrue();
		assertThat(instance.getUri()).hasToString("https://a.example.org:8443");
		assertThat(instance.getMetadata()).containsEntry("zone", "eu-1");
	}

	@Test
	void anIpv6HostIsInBrackets() {
		assertThat(instance("[::1]:7946", Zone.NONE, Map.of("http.port", "80")).getUri())
			.hasToString("http://[0:0:0:0:0:0:0:1]:80");
	}

	@Test
	void thePortIsFoundAlsoIfTheHostNameHasAnUnderscore() {
		MemberInstance instance = instance("10.0.0.7:7946", Zone.NONE,
				Map.of("http.port", "8082", "http.host", "shop_1"));
		assertThat(instance.getHost()).isEqualTo("shop_1");
		assertThat(instance.getPort()).isEqualTo(8082);
		assertThat(instance.getUri()).hasToString("http://shop_1:8082");
	}

	private static MemberInstance instance(String address, Zone zone, Map<String, String> metadata) {
		return new MemberInstance("quotes", new MemberRecord(NodeId.ofName("test", "a"), 1, "a", Address.parse(address),
				zone, Collections.unmodifiableSortedMap(new TreeMap<>(metadata)), 1, 1, 1));
	}

}
