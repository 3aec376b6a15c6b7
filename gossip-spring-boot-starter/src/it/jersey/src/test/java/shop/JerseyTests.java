package shop;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

import io.gossip.ServiceMetadata;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.model.ResourceMethod;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import support.Instances;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;

import static org.assertj.core.api.Assertions.assertThat;

class JerseyTests {

	private static final HttpClient HTTP = HttpClient.newHttpClient();

	private static final String BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

	private static final String REFUSE = "--gossip.revocation.when-unconfirmed=refuse";

	@AutoClose
	private final Instances instances = new Instances(ShopApplication.class, "--gossip.node.name=one",
			"--management.endpoints.web.exposure.include=health,gossip,gossipvalues",
			"--management.endpoint.health.probes.add-additional-paths=true");

	@ParameterizedTest
	@CsvSource({ "--spring.jersey.type=servlet, /api",
			"--spring.jersey.type=filter --server.servlet.register-default-servlet=true, /api",
			"--spring.jersey.application-path=/rest/*, /rest", "--management.endpoints.web.base-path=/, /api",
			"--management.server.port=0 --management.endpoints.web.base-path=/admin, /api" })
	void aRefusingInstanceAnswersItsProbesWhereItSaysAndNothingElse(String settings, String prefix) throws Exception {
		ConfigurableApplicationContext shop = this.instances.join("shop", (settings + " " + REFUSE).split(" "));
		Map<String, String> metadata = Instances.cluster(shop).localMember().metadata();
		String actuator = "127.0.0.1:"
				+ metadata.getOrDefault(ServiceMetadata.MANAGEMENT_PORT, metadata.get(ServiceMetadata.HTTP_PORT))
				+ metadata.getOrDefault(ServiceMetadata.MANAGEMENT_PATH, "/actuator");
		assertThat(get(actuator + "/health/liveness", "*/*").statusCode()).isEqualTo(200);
		assertThat(get(actuator + "/gossip", "application/json").body()).contains("REVOKED");
		assertThat(get(Instances.address(shop) + prefix + "/livez", "*/*").statusCode()).isEqualTo(200);
		assertThat(get(Instances.address(shop) + prefix + "/livez/", "*/*").statusCode()).isEqualTo(200);
		assertThat(get(Instances.address(shop) + prefix + "/admin/users", "*/*").statusCode()).isEqualTo(503);
	}

	@Test
	void aBrowserGetsThePageAndCurlGetsJson() throws Exception {
		ConfigurableApplicationContext shop = this.instances.join("shop");
		assertThat(get(Instances.address(shop) + "/api/admin/users", "*/*").body()).isEqualTo("Ann");
		String endpoint = Instances.address(shop) + "/api/actuator/gossip";
		assertThat(type(get(endpoint, BROWSER))).isEqualToIgnoringCase("text/html;charset=UTF-8");
		assertThat(type(get(endpoint + "/page/cluster.js", "*/*"))).startsWith("text/javascript");
		assertThat(type(get(endpoint, "*/*"))).contains("json");
		assertThat(shop.getBean(ResourceConfig.class).getResources())
			.as("without a lower quality for the page, Jersey chooses anew at each start")
			.flatMap((resource) -> resource.getChildResources().isEmpty() ? resource.getResourceMethods()
					: resource.getChildResources().get(0).getResourceMethods())
			.flatMap(ResourceMethod::getProducedTypes)
			.filteredOn((produced) -> produced.getSubtype().equals("html"))
			.singleElement()
			.satisfies((page) -> assertThat(page.getParameters()).containsKey("qs"));
	}

	@Test
	void aValueWhoseKeyHasASlashCanBeSetAndRead() throws Exception {
		ConfigurableApplicationContext shop = this.instances.join("shop", "--gossip.values.store=memory",
				"--management.endpoint.gossipvalues.access=unrestricted");
		String value = Instances.address(shop) + "/api/actuator/gossipvalues/eu/sms";
		HttpRequest post = HttpRequest.newBuilder(URI.create("http://" + value))
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"value\": \"off\"}"))
			.build();
		assertThat(HTTP.send(post, HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(204);
		assertThat(Instances.cluster(shop).values().get("eu/sms")).contains("off");
		assertThat(get(value, "*/*").body()).isEqualTo("off");
	}

	@Test
	void theGuidesFilterChainTakesNoPostThatAnotherSiteCouldSend() throws Exception {
		// Spring Boot's EndpointRequest needs an application path that begins with a slash.
		ConfigurableApplicationContext shop = this.instances.join("shop", "--gossip.values.store=memory",
				"--management.endpoint.gossipvalues.access=unrestricted", "--spring.profiles.active=documented-security",
				"--spring.security.user.password=secret", "--spring.security.user.roles=CLUSTER_OPERATOR",
				"--spring.jersey.application-path=/api");
		String value = "http://" + Instances.address(shop) + "/api/actuator/gossipvalues/a";
		assertThat(status(asOperator(value + "?value=1").POST(HttpRequest.BodyPublishers.noBody()))).isIn(401, 403);
		assertThat(Instances.cluster(shop).values().get("a")).isEmpty();
		assertThat(status(asOperator(value).header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"value\": \"1\"}")))).isEqualTo(204);
		assertThat(status(asOperator(value).DELETE())).isEqualTo(204);
	}

	private static HttpRequest.Builder asOperator(String uri) {
		return HttpRequest.newBuilder(URI.create(uri))
			.header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth("user", "secret", null));
	}

	private static int status(HttpRequest.Builder request) throws Exception {
		return HTTP.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
	}

	private static String type(HttpResponse<String> response) {
		return response.headers().firstValue("Content-Type").orElseThrow();
	}

	private static HttpResponse<String> get(String address, String accept) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address)).header("Accept", accept).build();
		return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
	}

}
