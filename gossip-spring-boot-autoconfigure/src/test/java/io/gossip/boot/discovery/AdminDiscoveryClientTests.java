package io.gossip.boot.discovery;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.simulator.SimulatedNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class AdminDiscoveryClientTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications("admin", "quotes", "orders", "orders");

	private final ConfigurableApplicationContext context = this.applications.start(Admin.class);

	private final DiscoveryClient ordinary = this.context.getBean(GossipDiscoveryClient.class);

	private final AtomicInteger refreshes = new AtomicInteger();

	private final OutlierDetector outliers = this.context.getBean(OutlierDetector.class);

	private final DiscoveryClient client = new AdminDiscoveryClient(this.ordinary, TestNode.node(this.context),
			this.outliers::isFrozen, this.refreshes::incrementAndGet);

	private final SimulatedNode quotes = this.applications.world().node(1);

	@BeforeEach
	void startAnInstance() {
		this.quotes.gossipNode().services().putLibraryMetadata(ServiceMetadata.HTTP_PORT, "80");
		this.quotes.start();
		this.applications.run(5);
		assertThat(discover()).hasSize(1);
	}

	private List<ServiceInstance> discover() {
		return this.client.getServices()
			.stream()
			.flatMap((service) -> this.client.getInstances(service).stream())
			.toList();
	}

	@Test
	void aCrashedMemberStaysWithoutAGapForTenMinutes() {
		this.quotes.vanish();
		for (int i = 0; i < 6000; i++) {
			this.applications.run(0.1);
			assertThat(discover()).hasSize(1);
		}
		assertThat(this.ordinary.getInstances("quotes")).isEmpty();
		this.applications.run(10);
		assertThat(this.refreshes).hasValue(1);
		assertThat(discover()).isEmpty();
	}

	@Test
	void aFrozenMemberStays() {
		for (SimulatedNode orders : this.applications.world().nodes().subList(2, 4)) {
			orders.gossipNode().services().putLibraryMetadata(ServiceMetadata.HTTP_PORT, "80");
			orders.start();
		}
		this.applications.run(5);
		assertThat(discover()).hasSize(3);
		SimulatedNode frozen = this.applications.world().node(2);

		frozen.pause();
		this.outliers.onStart(frozen.cluster().localMember(), "call");
		this.applications.run(1.2);

		assertThat(this.ordinary.getInstances("orders")).hasSize(1);
		assertThat(discover()).hasSize(3);
	}

	@Test
	void aMemberThatLeavesDisappears() {
		this.quotes.leave();
		this.applications.run(2);
		assertThat(discover()).isEmpty();
	}

	@Test
	void aMemberThatIsRestartedAfterACrashIsShownOnceAndDoesNotExpire() {
		this.quotes.crash();
		this.applications.run(10);
		discover();
		this.quotes.restartElsewhere();
		for (int i = 0; i < 2; i++) {
			this.applications.run(400);
			assertThat(discover()).extracting(ServiceInstance::getHost).containsExactly(this.quotes.address().host());
		}
	}

	@ImportAutoConfiguration(GossipDiscoveryAutoConfiguration.class)
	static class Admin {

	}

}
