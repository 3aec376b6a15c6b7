package io.gossip.boot.discovery;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.MemberEvent;
import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.TestNode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

/** Tests real applications that find each other with Spring Cloud. */
class GossipCloudIT {

	@Test
	void theInstancesOfAServiceAreFoundByBothClients() {
		try (ConfigurableApplicationContext one = web("one");
				ConfigurableApplicationContext two = web("two", TestNode.seed(one))) {
			TestNode.awaitAlive(one, 2);
			TestNode.await("both are ready",
					() -> one.getBean(DiscoveryClient.class).getInstances("quotes").size() == 2);
			assertThat(one.getBean(DiscoveryClient.class).getServices()).contains("quotes");
			assertThat(one.getBean(DiscoveryClient.class).getInstances("quotes"))
				.extracting(ServiceInstance::getInstanceId, ServiceInstance::getPort)
				.containsExactly(tuple("one", port(one)), tuple("two", port(two)));
			assertThat(one.getBean(ReactiveDiscoveryClient.class).getInstances("quotes").collectList().block())
				.hasSize(2);
			assertThat(one.getBean(Recorder.class).registered).isOne();
		}
	}

	@Test
	void whatAListenerAddsToTheRegistrationIsPublishedAndTheInitialStatusStays() {
		try (ConfigurableApplicationContext one = web("one", "--gossip.discovery.initial-status=out-of-service")) {
			assertThat(TestNode.cluster(one).localMember().metadata()).containsEntry("color", "blue")
				.containsEntry(ServiceMetadata.STATUS, "OUT_OF_SERVICE");
			assertThatIllegalArgumentException()
				.isThrownBy(() -> one.getBean(Registration.class).getMetadata().put(ServiceMetadata.STATUS, "UP"));
		}
	}

	@Test
	void aDeadMemberIsNotChosenAnyMoreAlthoughItWasCached() {
		try (ConfigurableApplicationContext one = web("one", TestNode.DETECTING_CRASHES);
				ConfigurableApplicationContext two = web("two", TestNode.DETECTING_CRASHES, TestNode.seed(one))) {
			TestNode.awaitAlive(one, 2);
			TestNode.await("both are chosen", () -> chosen(one).equals(Set.of("one", "two")));
			TestNode.crash(two, one);
			TestNode.await("only the living one is chosen", () -> chosen(one).equals(Set.of("one")));
			assertThat(one.getBean(Recorder.class).versions).isNotEmpty().doesNotHaveDuplicates();
		}
	}

	@Test
	void aNewMemberIsChosenAtOnceAlthoughTheOthersWereCached() {
		try (ConfigurableApplicationContext one = web("one")) {
			TestNode.awaitAlive(one, 1);
			TestNode.await("it is ready", () -> chosen(one).equals(Set.of("one")));
			try (ConfigurableApplicationContext two = web("two", TestNode.seed(one))) {
				TestNode.await("both are chosen", () -> chosen(one).equals(Set.of("one", "two")));
				assertThat(two.isActive()).isTrue();
			}
			TestNode.await("the one that left is not", () -> chosen(one).equals(Set.of("one")));
		}
	}

	@Test
	void theStatusOfTheServiceRegistryEndpointReachesTheOthers() throws Exception {
		try (ConfigurableApplicationContext one = web("one");
				ConfigurableApplicationContext two = web("two", TestNode.seed(one))) {
			TestNode.awaitAlive(one, 2);
			assertThat(status(two, null)).isEqualTo("UP");
			status(two, "OUT_OF_SERVICE");
			TestNode.await("one does not choose two", () -> chosen(one).equals(Set.of("one")));
			assertThat(status(two, null)).isEqualTo("OUT_OF_SERVICE");
			two.stop();
			two.start();
			TestNode.awaitAlive(one, 2);
			assertThat(TestNode.cluster(two).localMember().metadata()).as("after a restart")
				.containsEntry(ServiceMetadata.STATUS, "OUT_OF_SERVICE");
			status(two, "up");
			TestNode.await("one chooses two", () -> chosen(one).equals(Set.of("one", "two")));
		}
	}

	@Test
	void evictionsAndHeartbeatsGoOnWhileAListenerOfTheApplicationIsBlocked() {
		try (ConfigurableApplicationContext one = web("one", TestNode.DETECTING_CRASHES)) {
			Recorder recorder = one.getBean(Recorder.class);
			recorder.isBlocking = true;
			try (ConfigurableApplicationContext two = web("two", TestNode.DETECTING_CRASHES, TestNode.seed(one))) {
				TestNode.await("the blocked listener", () -> recorder.blocked.get() == 1);
				TestNode.await("both are chosen", () -> chosen(one).equals(Set.of("one", "two")));
				TestNode.crash(two, one);
				TestNode.await("only the living one is chosen", () -> chosen(one).equals(Set.of("one")));
				int heartbeats = recorder.versions.size();
				TestNode.node(two).start();
				TestNode.await("another heartbeat", () -> recorder.versions.size() > heartbeats);
				assertThat(recorder.blocked).as("member events that have reached the listener").hasValue(1);
			}
			finally {
				recorder.released.countDown();
			}
		}
	}

	private static Set<String> chosen(ConfigurableApplicationContext context) {
		LoadBalancerClient client = context.getBean(LoadBalancerClient.class);
		Set<String> names = new TreeSet<>();
		for (int i = 0; i < 4; i++) {
			ServiceInstance instance = client.choose("quotes");
			if (instance != null) {
				names.add(instance.getInstanceId());
			}
		}
		return names;
	}

	private static String status(ConfigurableApplicationContext context, @Nullable String set) throws Exception {
		HttpRequest.Builder request = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:" + port(context) + "/actuator/serviceregistry"));
		if (set != null) {
			request.header("Content-Type", "application/json")
				.POST(HttpRequest.BodyPublishers.ofString("{\"status\":\"" + set + "\"}"));
		}
		HttpResponse<String> response = TestNode.HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
		assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
		return response.body().replace("\"", "");
	}

	private static int port(ConfigurableApplicationContext context) {
		return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
	}

	private static ConfigurableApplicationContext web(String name, String... arguments) {
		return TestNode.application(Web.class)
			.web(WebApplicationType.SERVLET)
			.properties("server.port=0", "server.address=127.0.0.1", "spring.application.name=quotes",
					"gossip.node.name=" + name, "management.endpoints.web.exposure.include=serviceregistry",
					"spring.cloud.loadbalancer.cache.ttl=1h")
			.run(arguments);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Recorder.class)
	static class Web {

	}

	/** The Spring Cloud events that an application has received. */
	static class Recorder {

		private final List<Object> versions = new CopyOnWriteArrayList<>();

		private final CountDownLatch released = new CountDownLatch(1);

		private final AtomicInteger blocked = new AtomicInteger();

		private volatile boolean isBlocking;

		private volatile int registered;

		@EventListener
		void on(InstancePreRegisteredEvent event) {
			event.getRegistration().getMetadata().put("color", "blue");
		}

		@EventListener
		void on(MemberEvent event) throws InterruptedException {
			if (this.isBlocking) {
				this.blocked.incrementAndGet();
				this.released.await();
			}
		}

		@EventListener
		void on(HeartbeatEvent event) {
			this.versions.add(event.getValue());
		}

		@EventListener
		void on(InstanceRegisteredEvent<?> event) {
			this.registered++;
		}

	}

}
