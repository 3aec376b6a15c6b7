package io.gossip.ecosystem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests each kind of caller while one of three instances accepts connections and answers
 * none, and prints how many calls the first half minute costs.
 */
@Tag("system")
class HungInstanceIT {

	private static final int PER_SECOND = 20;

	private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(4);

	static final String WEBFLUX = "--spring.cloud.gateway.server.webflux.";

	static final String WEBMVC = "--spring.cloud.gateway.server.webmvc.";

	static final List<String> ON_NETTY = List
		.of("--spring.main.web-application-type=reactive", "--spring.autoconfigure.exclude="
				+ "org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration");

	enum Caller {

		WEB_CLIENT_WITH_RESPONSE_TIMEOUT, WEB_CLIENT_WITH_MONO_TIMEOUT, GATEWAY_WITH_RESPONSE_TIMEOUT,
		GATEWAY_WITH_CIRCUIT_BREAKER, GATEWAY_WHOSE_CLIENTS_GIVE_UP, SERVLET_GATEWAY_WITH_READ_TIMEOUT

	}

	@AutoClose
	private final Fleet fleet = new Fleet();

	private final List<Fleet.Instance> callees = IntStream.rangeClosed(1, 3)
		.mapToObj((i) -> this.fleet.callee("quotes-" + i, Set.of(Library.GOSSIP)).ready())
		.toList();

	private final Fleet.Instance hung = this.callees.get(0);

	@ParameterizedTest
	@EnumSource
	void aHungInstanceIsEjectedAndReportedUntilItRecovers(Caller kind) {
		Fleet.Instance caller = start(kind);
		try (Load load = new Load(caller, PER_SECOND, CLIENT_TIMEOUT)) {
			load.awaitCallees(this.callees);
			this.hung.hang();
			System.out.printf("%s: %d of %d calls lost%n", kind, load.next(30 * PER_SECOND).get(Load.FAILED),
					30 * PER_SECOND);
			assertThat(load.next(10 * PER_SECOND).getOrDefault(Load.FAILED, 0L)).as("trial calls").isLessThan(5);
			assertThat(ejected(caller)).hasSize(1);
			assertThat(caller.get("/actuator/gossip")).containsOnlyOnce("\"EJECTED\"");
			await().atMost(Fleet.MAX_WAIT)
				.until(() -> caller.log().contains("has not answered any call at " + this.hung.uri("")));

			this.hung.recover();
			load.awaitCallees(this.callees);
			assertThat(ejected(caller)).isEmpty();
			assertThat(caller.log().lines().filter((line) -> line.matches(".* WARN .*has not answered any call.*")))
				.hasSize(1);
		}
	}

	@Test
	void theGatewayOfTheGuideRetriesOnAnotherInstance(@TempDir Path directory) throws IOException {
		String yaml = GatewayRecipeIT.yaml().replace("/quote/**", "/who");
		Fleet.Instance gateway = start(Applications.Plain.class, Set.of(Library.GATEWAY),
				Stream.concat(ON_NETTY.stream(), Stream
					.of("--spring.config.import=" + Files.writeString(directory.resolve("guide.yml"), yaml).toUri())));
		try (Load load = new Load(gateway, PER_SECOND)) {
			load.awaitCallees(this.callees);
		}
		this.hung.hang();
		await().atMost(Fleet.MAX_WAIT).until(() -> {
			assertThat(gateway.get("/who")).startsWith("quotes-");
			return ejected(gateway).iterator().hasNext();
		});
	}

	private Fleet.Instance start(Caller kind) {
		return switch (kind) {
			case WEB_CLIENT_WITH_RESPONSE_TIMEOUT -> webClient("--response-timeout=2s");
			case WEB_CLIENT_WITH_MONO_TIMEOUT -> webClient("--mono-timeout=2s");
			case GATEWAY_WITH_RESPONSE_TIMEOUT -> gateway(Set.of(), WEBFLUX + "httpclient.response-timeout=2s");
			case GATEWAY_WITH_CIRCUIT_BREAKER ->
				gateway(Set.of(Library.CIRCUIT_BREAKER), WEBFLUX + "default-filters[0]=CircuitBreaker=quotes",
						"--resilience4j.timelimiter.configs.default.timeout-duration=2s");
			case GATEWAY_WHOSE_CLIENTS_GIVE_UP -> gateway(Set.of());
			case SERVLET_GATEWAY_WITH_READ_TIMEOUT -> start(Applications.Plain.class, Set.of(Library.SERVLET_GATEWAY),
					Stream.concat(route(WEBMVC), Stream.of("--spring.http.clients.read-timeout=2s")));
		};
	}

	private Fleet.Instance webClient(String timeout) {
		return start(Applications.ReactiveCaller.class, Set.of(), Stream.concat(ON_NETTY.stream(), Stream.of(timeout)));
	}

	private Fleet.Instance gateway(Set<Library> others, String... settings) {
		Set<Library> libraries = EnumSet.of(Library.GATEWAY);
		libraries.addAll(others);
		return start(Applications.Plain.class, libraries,
				Stream.concat(Stream.concat(ON_NETTY.stream(), route(WEBFLUX)), Stream.of(settings)));
	}

	private static Stream<String> route(String prefix) {
		return Stream.of("id=quotes", "uri=lb://quotes", "predicates[0]=Path=/who")
			.map((setting) -> prefix + "routes[0]." + setting);
	}

	private Fleet.Instance start(Class<?> main, Set<Library> others, Stream<String> settings) {
		Set<Library> libraries = EnumSet.of(Library.GOSSIP, Library.LOAD_BALANCER);
		libraries.addAll(others);
		return this.fleet.start("caller", "caller", main, libraries, settings.toArray(String[]::new)).ready();
	}

	static Iterable<?> ejected(Fleet.Instance caller) {
		return JsonMapper.shared().readTree(caller.get("/actuator/health")).at("/components/gossip/details/ejected");
	}

}
