package io.gossip.ecosystem;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests the routes of the guide in a gateway that already has one for uploads. */
@Tag("system")
class GatewayRecipeIT {

	private static final String OWN_ROUTE = """
			- id: files
			  uri: lb://quotes
			  predicates:
			    - Path=/files/**
			""".indent(12);

	@AutoClose
	private final Fleet fleet = new Fleet();

	/** Returns the guide's configuration, which ends with the list of routes. */
	static String yaml() throws IOException {
		return Pattern.compile("(?s)## Gateways.*?```yaml(.*?)```")
			.matcher(Files.readString(Path.of("../../../docs/service-discovery.md")))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
	}

	/** The gateway has 256 MB of direct memory. */
	@Test
	void anUploadThatIsLargerThanTheGatewaysMemoryPassesEveryRoute(@TempDir Path directory) throws Exception {
		this.fleet.callee("quotes-1", Set.of(Library.GOSSIP)).ready();
		Path configuration = Files.writeString(directory.resolve("gateway.yml"), yaml() + OWN_ROUTE);
		// The timeout includes the upload, which a busy machine may slow down.
		Stream<String> settings = Stream.of("--spring.config.import=" + configuration.toUri(),
				HungInstanceIT.WEBFLUX + "httpclient.response-timeout=3m");
		Fleet.Instance gateway = this.fleet
			.start("gateway", "gateway", Applications.Plain.class,
					Set.of(Library.GATEWAY, Library.LOAD_BALANCER, Library.GOSSIP),
					Stream.concat(HungInstanceIT.ON_NETTY.stream(), settings).toArray(String[]::new))
			.ready();
		await().atMost(Fleet.MAX_WAIT).until(() -> gateway.get("/actuator/health").contains("\"quotes\""));
		HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
		for (String path : List.of("/files/upload", "/quote/upload")) {
			HttpRequest upload = HttpRequest.newBuilder(gateway.uri(path))
				.timeout(Fleet.MAX_WAIT)
				.POST(HttpRequest.BodyPublishers.ofByteArrays(Collections.nCopies(3000, new byte[100_000])))
				.build();
			assertThat(client.send(upload, HttpResponse.BodyHandlers.ofString()).body()).as(path)
				.isEqualTo("300000000 bytes");
		}
	}

}
