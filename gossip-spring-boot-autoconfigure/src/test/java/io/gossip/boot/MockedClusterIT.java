package io.gossip.boot;

import java.net.http.HttpResponse;

import io.gossip.ClusterValues;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.Ownership;
import io.gossip.Topic;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mockito;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;

/** Tests an application in which the cluster and its features are mocks. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "management.endpoints.web.exposure.include=*", "management.endpoint.health.show-details=always",
				"spring.application.name=shop" })
@ExtendWith(OutputCaptureExtension.class)
@DirtiesContext
class MockedClusterIT {

	@MockitoBean
	private GossipCluster cluster;

	@MockitoBean
	private Ownership ownership;

	@MockitoBean
	private ClusterValues values;

	@MockitoBean
	private Topic<String> news;

	@Autowired
	private ConfigurableApplicationContext context;

	@Test
	void theApplicationStartsAndServesRequests(CapturedOutput output) throws Exception {
		TestNode.awaitPhase(this.context, NodePhase.JOINED);
		HttpResponse<String> response = TestNode.get(this.context, "/actuator/health");
		assertThat(response.body()).contains("\"status\":\"UP\"", "\"phase\":\"joined\"");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(output).doesNotContain("Exception");
	}

	@Test
	void theBeansOfTheApplicationGetTheMocks() {
		given(this.ownership.owns("report")).willReturn(true);
		given(this.cluster.localMember()).willReturn(Member.of("mocked", "10.0.0.7:7946"));
		this.context.getBean(Reports.class).run();
		then(this.news).should().publish("report by mocked");
	}

	@Test
	void theBeansOfTheLibraryUseTheRealNode() throws Exception {
		TestNode.awaitPhase(this.context, NodePhase.JOINED);
		TestNode.cluster(this.context).values().put("flow", "real");
		assertThat(TestNode.get(this.context, "/actuator/gossipvalues/flow").body()).isEqualTo("real");
		assertThat(TestNode.get(this.context, "/actuator/gossip").body()).contains("\"gossip.service\":\"shop\"",
				"\"gossip.http.port\"");
		TestNode.await("this instance",
				() -> this.context.getBean(DiscoveryClient.class).getInstances("shop").size() == 1);
		then(this.cluster).shouldHaveNoInteractions();
		then(this.ownership).shouldHaveNoInteractions();
		then(this.values).shouldHaveNoInteractions();
	}

	@Test
	void theContextCloses(CapturedOutput output) {
		TestNode.web(Mocked.class).close();
		assertThat(output).doesNotContain("Exception");
	}

	record Reports(GossipCluster cluster, Ownership ownership, Topic<String> news) {

		void run() {
			if (this.ownership.owns("report")) {
				this.news.publish("report by " + this.cluster.localMember().name());
			}
		}

	}

	/**
	 * It is no {@code @Configuration}, so that the context of the test does not use it.
	 */
	@EnableAutoConfiguration
	static class Mocked {

		@Bean
		GossipCluster cluster() {
			return Mockito.mock();
		}

		@Bean
		Topic<String> news() {
			return Mockito.mock();
		}

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@Import(Reports.class)
	static class Application {

		@Bean
		Topic<String> news(GossipCluster cluster) {
			return cluster.topic("news", Codec.string());
		}

	}

}
