package io.gossip.boot.endpoint;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

import static org.assertj.core.api.Assertions.assertThat;

/** Asks the endpoint for its page and for JSON, as browsers and other clients do. */
class GossipPageIT {

	private static final String BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,"
			+ "image/apng,*/*;q=0.8";

	private static final int MAX_SOURCE_BYTES = 104 * 1024;

	private static final Pattern FILE = Pattern.compile("(?:href|src)=\"([^\"]+/page/[^\"]+)\"");

	private static ConfigurableApplicationContext run(WebApplicationType type, String... arguments) {
		return TestNode.application(Web.class)
			.web(type)
			.properties("server.port=0", "server.address=127.0.0.1", "management.endpoints.web.exposure.include=gossip")
			.run(arguments);
	}

	private static HttpResponse<String> get(String url, String accept) throws IOException, InterruptedException {
		HttpRequest request = HttpRequest.newBuilder(URI.create(url)).header("Accept", accept).build();
		return TestNode.HTTP.send(request, HttpResponse.BodyHandlers.ofString());
	}

	private static String url(ConfigurableApplicationContext context, String server, String path) {
		return "http://127.0.0.1:" + context.getEnvironment().getRequiredProperty("local." + server + ".port") + path;
	}

	private static String type(HttpResponse<String> response) {
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return response.headers().firstValue("Content-Type").orElseThrow();
	}

	/** Checks that a browser gets the page and its files, and others get JSON. */
	private static void assertThatPageIsAt(String url) throws IOException, InterruptedException {
		HttpResponse<String> page = get(url, BROWSER);
		assertThat(type(page)).isEqualTo("text/html;charset=UTF-8");
		List<String> files = FILE.matcher(page.body()).results().map((MatchResult found) -> found.group(1)).toList();
		assertThat(files).hasSize(3);
		for (String file : files) {
			assertThat(type(get(URI.create(url).resolve(file).toString(), "*/*"))).doesNotContain("html", "octet");
		}
		for (String accept : List.of("*/*", "application/json", "application/vnd.spring-boot.actuator.v3+json")) {
			assertThat(type(get(url, accept))).as(accept).contains("json");
		}
	}

	@ParameterizedTest
	@Sweep(sample = "REACTIVE", rest = "SERVLET")
	void aBrowserGetsThePageAndOthersGetJson(WebApplicationType type) throws Exception {
		try (ConfigurableApplicationContext context = run(type)) {
			assertThatPageIsAt(url(context, "server", "/actuator/gossip"));
		}
	}

	@ParameterizedTest
	@Sweep(sample = "SERVLET", rest = "REACTIVE")
	void thePageFollowsTheEndpointToAnyPortAndPath(WebApplicationType type) throws Exception {
		// The tests have two reactive servers on their class path, of which applications
		// have one.
		try (ConfigurableApplicationContext context = run(type, "--management.server.port=0",
				"--spring.main.allow-bean-definition-overriding=true", "--management.server.address=127.0.0.1",
				"--management.server.base-path=/ops", "--management.endpoints.web.base-path=/",
				"--management.endpoints.web.path-mapping.gossip=who/is-here")) {
			assertThatPageIsAt(url(context, "management", "/ops/who/is-here"));
		}
	}

	@Test
	void onlyTheFilesOfThePageAreServed() throws Exception {
		try (ConfigurableApplicationContext context = run(WebApplicationType.SERVLET)) {
			for (String path : List.of("page/nothing.js", "page/cluster.html", "page/..%2FGossipPage.class",
					"other/cluster.js", "page/GossipPage.class")) {
				assertThat(get(url(context, "server", "/actuator/gossip/" + path), "*/*").statusCode()).as(path)
					.isGreaterThanOrEqualTo(400);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "gossip.endpoint.page=false" })
	void aPropertySwitchesThePageOff(String property) throws Exception {
		try (ConfigurableApplicationContext context = run(WebApplicationType.SERVLET, "--" + property)) {
			assertThat(type(get(url(context, "server", "/actuator/gossip"), BROWSER))).contains("json");
			assertThat(get(url(context, "server", "/actuator/gossip/page/cluster.js"), "*/*").statusCode())
				.isEqualTo(404);
		}
	}

	@Test
	void theSourceOfThePageIsSmall() throws IOException {
		long bytes = 0;
		for (var file : new PathMatchingResourcePatternResolver()
			.getResources("classpath:io/gossip/boot/endpoint/page/*")) {
			bytes += file.contentLength();
		}
		assertThat(bytes).isBetween(10_000L, (long) MAX_SOURCE_BYTES);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Web {

	}

}
