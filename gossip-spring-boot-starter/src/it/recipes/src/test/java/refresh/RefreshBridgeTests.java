package refresh;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.Codec;
import io.gossip.Topic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import support.Instances;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static support.Instances.await;

/** Tests the recipe with two instances that have the same bus id, and one of another service. */
@ExtendWith(OutputCaptureExtension.class)
class RefreshBridgeTests {

	private static final HttpClient HTTP = HttpClient.newHttpClient();

	/** The events of the bus that the second instance has seen, without acknowledgements. */
	private static final List<ApplicationEvent> EVENTS = new CopyOnWriteArrayList<>();

	/** The messages that the other service has seen on the topic. */
	private static final List<String> PUBLISHED = new CopyOnWriteArrayList<>();

	private static Path configuration;

	private static Instances instances;

	private static ConfigurableApplicationContext first;

	private static ConfigurableApplicationContext second;

	private static ConfigurableApplicationContext billing;

	/** Spring Cloud would otherwise refuse a change of the environment by itself. */
	private static final String ANY_KEY = "--management.endpoint.env.post.valid-keys-regex=.*";

	@BeforeAll
	static void start(@TempDir Path folder) throws Exception {
		configuration = Files.writeString(folder.resolve("greeting.properties"), "greeting.text=initial");
		instances = new Instances(RefreshApplication.class, "--spring.config.import=file:" + configuration);
		first = instances.join("orders", "--spring.cloud.bus.id=orders:8080", ANY_KEY);
		second = instances.join("orders", "--spring.cloud.bus.id=orders:8080", ANY_KEY);
		billing = instances.join("billing", "--management.endpoints.web.exposure.include=*");
		second.addApplicationListener((ApplicationListener<ApplicationEvent>) (event) -> {
			if (event instanceof RemoteApplicationEvent && !(event instanceof AckRemoteApplicationEvent)) {
				EVENTS.add(event);
			}
		});
		topic(billing).subscribe((message) -> PUBLISHED.add(message.payload()));
	}

	@AfterAll
	static void stop() {
		instances.close();
	}

	@BeforeEach
	void reset() {
		List.of(first, second, billing).forEach((each) -> each.getBean(RefreshApplication.class).refreshes.set(0));
		EVENTS.clear();
		PUBLISHED.clear();
	}

	@Test
	void oneRequestRefreshesEveryInstanceOnceWithoutSpringCloudStream() throws Exception {
		assertThat(ClassUtils.isPresent("org.springframework.cloud.stream.function.StreamBridge", null)).isFalse();
		String text = changeConfiguration();
		assertThat(post(first, "busrefresh")).isEqualTo(204);
		flush();
		assertThat(List.of(first, second, billing)).allSatisfy((each) -> {
			assertThat(greeting(each)).isEqualTo(text);
			assertThat(refreshes(each)).isEqualTo(1);
		});
		assertThat(PUBLISHED).containsExactly("{\"destination\":\"**\"}");
	}

	@Test
	void aRequestWithADestinationRefreshesOnlyThatService() throws Exception {
		String forOrders = changeConfiguration();
		assertThat(post(billing, "busrefresh/orders")).isEqualTo(204);
		await().until(() -> refreshes(first) == 1 && refreshes(second) == 1);
		String forBilling = changeConfiguration();
		assertThat(post(first, "busrefresh/billing")).isEqualTo(204);
		flush();
		assertThat(List.of(first, second, billing)).extracting(RefreshBridgeTests::greeting)
			.containsExactly(forOrders, forOrders, forBilling);
		assertThat(List.of(first, second, billing)).extracting(RefreshBridgeTests::refreshes).containsOnly(1);
	}

	@Test
	void eventsThatChangeTheEnvironmentOrShutDownAreLoggedAndNotSent(CapturedOutput output) {
		String origin = first.getBean(ServiceMatcher.class).getBusId();
		first.publishEvent(new EnvironmentChangeRemoteApplicationEvent(this, origin, () -> "**", Map.of("sent", "yes")));
		first.publishEvent(new ShutdownRemoteApplicationEvent(this, origin, () -> "billing:**"));
		flush();
		assertThat(PUBLISHED).isEmpty();
		assertThat(billing.isActive()).isTrue();
		assertThat(second.getEnvironment().getProperty("sent")).isNull();
		assertThat(output).contains("EnvironmentChangeRemoteApplicationEvent is not sent to other instances",
				"ShutdownRemoteApplicationEvent is not sent to other instances");
	}

	@Test
	void eventsThatChangeTheEnvironmentOrShutDownAreNotAccepted() {
		for (RemoteApplicationEvent event : List.of(
				new EnvironmentChangeRemoteApplicationEvent(this, "attacker", () -> "**", Map.of("accepted", "yes")),
				new ShutdownRemoteApplicationEvent(this, "attacker", () -> "**"))) {
			ObjectNode json = JsonMapper.shared().valueToTree(event);
			assertThat(json.path("type").asString()).isEqualTo(event.getClass().getSimpleName());
			topic(first).publish(json.toString());
			topic(first).publish(json.put("destination", "**").toString());
		}
		flush();
		assertThat(EVENTS).hasSize(2).hasOnlyElementsOfType(RefreshRemoteApplicationEvent.class);
		assertThat(second.isActive()).isTrue();
		assertThat(second.getEnvironment().getProperty("accepted")).isNull();
	}

	@Test
	void exposingAllEndpointsOpensOnlyTheRefreshOfTheBus() {
		assertThat(billing.getBean(PathMappedEndpoints.class).getAllRootPaths()).contains("busrefresh", "env")
			.doesNotContain("busenv", "busshutdown");
	}

	@Test
	void theRequestFailsBeforeTheNodeHasJoined() throws Exception {
		try (ConfigurableApplicationContext alone = instances.startWithoutJoining("orders")) {
			assertThat(post(alone, "busrefresh")).isEqualTo(500);
		}
	}

	/**
	 * Waits until all instances have handled what the first has sent, and any echo from
	 * the second. This relies on the order of each instance's messages.
	 */
	private static void flush() {
		awaitMarker(first, second, billing);
		awaitMarker(second, first, billing);
		PUBLISHED.removeIf((json) -> json.contains("marker"));
	}

	private static void awaitMarker(ConfigurableApplicationContext sender, ConfigurableApplicationContext... receivers) {
		String marker = "{\"destination\":\"marker-" + UUID.randomUUID() + "\"}";
		List<String> received = new CopyOnWriteArrayList<>();
		for (ConfigurableApplicationContext receiver : receivers) {
			topic(receiver).subscribe((message) -> received.add(message.payload()));
		}
		topic(sender).publish(marker);
		await().until(() -> received.stream().filter(marker::equals).count() == receivers.length);
	}

	private static Topic<String> topic(ConfigurableApplicationContext instance) {
		return Instances.cluster(instance).topic("bus-refresh", Codec.string());
	}

	private static String changeConfiguration() throws Exception {
		String text = UUID.randomUUID().toString();
		Files.writeString(configuration, "greeting.text=" + text);
		return text;
	}

	private static String greeting(ConfigurableApplicationContext instance) {
		return instance.getBean(RefreshApplication.Greeting.class).getText();
	}

	private static int refreshes(ConfigurableApplicationContext instance) {
		return instance.getBean(RefreshApplication.class).refreshes.get();
	}

	private static int post(ConfigurableApplicationContext instance, String path) throws Exception {
		URI uri = URI.create("http://" + Instances.address(instance) + "/actuator/" + path);
		HttpRequest request = HttpRequest.newBuilder(uri)
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.noBody())
			.build();
		return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
	}

}
