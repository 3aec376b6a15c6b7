package io.gossip.boot.loadbalancer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.Reading;
import io.gossip.Readings;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;
import io.gossip.boot.discovery.MemberInstance;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

import static org.assertj.core.api.Assertions.assertThat;

class SharedLatenciesTests {

	private final List<Reading> readings = new ArrayList<>();

	private final SharedLatencies shared = new SharedLatencies((service) -> new Readings(this.readings.stream()
		.filter((each) -> service.equals(each.member().metadata().get(ServiceMetadata.SERVICE)))
		.toList(), 10));

	private ServiceInstance instance(String service, String name, double seconds) {
		Member member = new MemberRecord(NodeId.ofName("test", name), 1, name, Address.ofIpv4(1, 1), Zone.NONE,
				Collections.unmodifiableSortedMap(
						new TreeMap<>(Map.of(ServiceMetadata.SERVICE, service, ServiceMetadata.HTTP_PORT, "80"))),
				1, 1, 1);
		this.readings.add(new Reading(member, seconds, Duration.ZERO));
		return new MemberInstance(service, member);
	}

	@Test
	void anInstanceIsAsSlowAsItSaysComparedWithItsService() {
		ServiceInstance slow = instance("quotes", "slow", 0.2);
		ServiceInstance usual = instance("quotes", "usual", 0.02);
		ServiceInstance failing = instance("quotes", "failing", 0.001);
		ServiceInstance other = instance("reports", "other", 5);
		assertThat(this.shared.slowness(slow)).isEqualTo(10);
		assertThat(this.shared.slowness(usual)).isOne();
		assertThat(this.shared.slowness(failing)).as("an instance that fails at once").isOne();
		assertThat(this.shared.slowness(other)).as("a service that takes longer").isOne();
		assertThat(this.shared.slowness(new DefaultServiceInstance("i", "quotes", "h", 1, false))).isOne();
		assertThat(SharedLatencies.NONE.slowness(slow)).isOne();
	}

	@Test
	void aCallerThatKnowsNothingAvoidsAnInstanceThatSaysItIsSlow() {
		ServiceInstance slow = instance("quotes", "slow", 0.2);
		ServiceInstance one = instance("quotes", "one", 0.02);
		instance("quotes", "two", 0.02);
		CallLatencies latencies = new CallLatencies(() -> 5, this.shared);
		double median = latencies.medianNanos(List.of(slow, one));
		assertThat(latencies.quicker(slow, one, median)).isSameAs(one);
		assertThat(latencies.quicker(one, slow, median)).isSameAs(one);
		assertThat(new CallLatencies(() -> 5).quicker(slow, one, median)).as("without readings").isSameAs(slow);
	}

}
