package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.GossipCluster;
import io.gossip.MemberEvent;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class HeartbeatPublisherTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private final ConfigurableApplicationContext context = this.applications.start(Gateway.class);

	private final Gateway gateway = this.context.getBean(Gateway.class);

	private final GossipCluster other = TestNode.cluster(this.applications.start(Object.class));

	private int changes;

	@BeforeEach
	void forgetTheJoin() {
		assertThat(this.gateway.heartbeats).isNotEmpty();
		this.gateway.heartbeats.clear();
	}

	/** Changes the other member, and waits until this node has heard of it. */
	private void change() {
		int before = this.gateway.updates;
		this.other.putMetadata("change", Integer.toString(++this.changes));
		assertThat(this.applications.world().runUntil((world) -> this.gateway.updates > before, Duration.ofSeconds(5)))
			.isTrue();
	}

	@Test
	void changesWithinTheIntervalShareOneEventAndTheLastIsNeverLost() {
		for (int i = 0; i < 40; i++) {
			this.applications.world().addNode().start();
		}
		int before = this.gateway.joins;
		this.applications.run(0.45);
		assertThat(this.gateway.joins - before).isGreaterThan(10);
		assertThat(this.gateway.heartbeats).hasSize(1);
		this.applications.run(0.1);
		assertThat(this.gateway.heartbeats).as("the changes during the pause").hasSize(2);
		this.applications.run(20);
		assertThat(this.gateway.sizeAtLastHeartbeat).isEqualTo(42);
		int settled = this.gateway.heartbeats.size();
		this.applications.run(20);
		assertThat(this.gateway.heartbeats).as("no further change").hasSize(settled);
		change();
		assertThat(this.gateway.heartbeats).hasSize(settled + 1).doesNotHaveDuplicates();
	}

	@Test
	void nothingIsPublishedAfterTheEnd() {
		change();
		this.context.close();
		this.applications.run(5);
		assertThat(this.gateway.heartbeats).as("none for the phases in which the node leaves").hasSize(1);
	}

	@Test
	void aListenerThatThrowsIsLoggedAndNeitherEndsHeartbeatsNorHidesThemFromOthers(CapturedOutput output) {
		this.gateway.isBroken = true;
		for (int i = 0; i < 3; i++) {
			change();
			this.applications.run(5);
		}
		assertThat(this.gateway.heartbeats).hasSize(3);
		assertThat(TestNode.status(this.context).listenerErrors()).isEqualTo(3);
		assertThat(output).containsPattern("ERROR .*HeartbeatPublisherTests\\$Gateway +: The gossip callback ")
			.contains(Gateway.class.getName() + ".first failed on", "planted failure of a listener");
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipDiscoveryAutoConfiguration.class)
	static class Gateway {

		private final List<Object> heartbeats = new ArrayList<>();

		private final GossipCluster cluster;

		private boolean isBroken;

		private int joins;

		private int updates;

		private int sizeAtLastHeartbeat;

		Gateway(GossipCluster cluster) {
			this.cluster = cluster;
		}

		@EventListener
		@Order(1)
		void first(HeartbeatEvent event) {
			if (this.isBroken) {
				throw new IllegalStateException("planted failure of a listener");
			}
		}

		@EventListener
		@Order(2)
		void second(HeartbeatEvent event) {
			this.heartbeats.add(event.getValue());
			this.sizeAtLastHeartbeat = this.cluster.view().size();
		}

		@EventListener
		void on(MemberEvent.Joined event) {
			this.joins++;
		}

		@EventListener
		void on(MemberEvent.Updated event) {
			this.updates++;
		}

	}

}
