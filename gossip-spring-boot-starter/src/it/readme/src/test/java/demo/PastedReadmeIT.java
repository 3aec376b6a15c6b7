package demo;

import java.time.Duration;

import io.gossip.testing.ChildProcess;
import io.gossip.testing.SlowMachine;
import org.junit.jupiter.api.Test;

import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Follows the README to the letter, so the ports 8080, 8081 and 7946 must be free. */
class PastedReadmeIT {

	@Test
	void twoStartsGiveAClusterOfTwoWithHealthThePageAndTheListener() {
		try (ChildProcess first = start(); ChildProcess second = start("--server.port=8081")) {
			first.awaitOutput("2 members");
			second.awaitOutput("2 members");
			for (int port : new int[] { 8080, 8081 }) {
				assertThat(get(port, "health/gossip", MediaType.APPLICATION_JSON)).contains("\"status\":\"UP\"",
						"\"alive\":2", "\"viewHash\"", "\"divergence\"", "\"suspicionsPerMinute\"");
				assertThat(get(port, "gossip", MediaType.TEXT_HTML)).contains("<html");
			}
			assertThat(first.output()).contains("probe-interval=750ms", "tolerated-pause=4s")
				.doesNotContain("does not exist");

			second.kill();
			first.awaitOutput(" is gone");
			assertThat(get(8080, "health/gossip", MediaType.APPLICATION_JSON)).contains("\"status\":\"UP\"",
					"\"alive\":1", "\"failed\":1");
			for (String meter : new String[] { "gossip.view.hash", "gossip.view.divergence", "gossip.suspicions.rate" }) {
				assertThat(get(8080, "metrics/" + meter, MediaType.APPLICATION_JSON)).contains(meter, "\"VALUE\"");
			}
		}
	}

	@Test
	void theJobIsScheduledAnEvictionReachesTheOtherInstanceAndTheListenerHearsOfItsStop() {
		String profile = "--spring.profiles.active=orders";
		try (ChildProcess first = start(profile); ChildProcess second = start(profile, "--server.port=8081")) {
			first.awaitOutput("2 members");
			second.awaitOutput("2 members");
			assertThat(get(8080, "gossip", MediaType.APPLICATION_JSON)).contains("Orders.deleteExpiredOrders");
			int before = loads();
			assertThat(loads()).isEqualTo(before);
			RestClient.create().post().uri("http://localhost:8081/price?item=tea&cents=350").retrieve().toBodilessEntity();
			await().atMost(Duration.ofSeconds(60)).until(() -> loads() > before);
			assertThat(SlowMachine.unexplainedIn(first.output())).isEmpty();

			second.stop();
			first.awaitOutput(" is gone");
			assertThat(get(8080, "health/gossip", MediaType.APPLICATION_JSON)).contains("\"left\":1", "\"failed\":0");
		}
	}

	/** Reads the cache of the first instance, and returns how often that has loaded. */
	private static int loads() {
		return RestClient.create().get().uri("http://localhost:8080/loads?item=tea").retrieve().body(Integer.class);
	}

	private static ChildProcess start(String... arguments) {
		ChildProcess process = ChildProcess.java("-jar", "target/demo-1.jar").arguments(arguments).start();
		process.awaitOutput("Started DemoApplication");
		return process;
	}

	private static String get(int port, String endpoint, MediaType type) {
		return RestClient.create()
			.get()
			.uri("http://localhost:" + port + "/actuator/" + endpoint)
			.accept(type)
			.retrieve()
			.body(String.class);
	}

}
