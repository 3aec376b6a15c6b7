package io.gossip.boot;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

import io.gossip.GossipCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mockito;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests an application in which the cluster is a mock. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "management.endpoints.web.exposure.include=*",
				"management.endpoint.health.show-details=always" })
@ExtendWith(OutputCaptureExtension.class)
class MockedClusterIT {

	@MockitoBean
	private GossipCluster cluster;

	@Autowired
	private Environment environment;

	@Test
	void theApplicationStartsAndServesRequests(CapturedOutput output) throws Exception {
		URI health = URI.create(
				"http://127.0.0.1:" + this.environment.getRequiredProperty("local.server.port") + "/actuator/health");
		HttpResponse<String> response = HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(health).build(), HttpResponse.BodyHandlers.ofString());
		assertThat(response.body()).contains("\"status\":\"UP\"");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(this.cluster).isNotNull();
		assertThat(output).doesNotContain("Exception");
	}

	@Test
	void theContextCloses(CapturedOutput output) {
		new SpringApplicationBuilder(Application.class, Mocked.class).run("--server.port=0").close();
		assertThat(output).doesNotContain("Exception");
	}

	@Configuration(proxyBeanMethods = false)
	static class Mocked {

		@Bean
		GossipCluster mock() {
			return Mockito.mock(GossipCluster.class);
		}

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Application {

	}

}
