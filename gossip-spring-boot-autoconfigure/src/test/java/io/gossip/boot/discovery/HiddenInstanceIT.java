package io.gossip.boot.discovery;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.gossip.ClusterView;
import io.gossip.Ownership;
import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.InstanceStatus;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests an instance that is not registered, as is typical of a worker. */
class HiddenInstanceIT {

	private static final String HIDDEN = "--spring.cloud.service-registry.auto-registration.enabled=false";

	private static final String EXPOSED = "--management.endpoints.web.exposure.include=gossip,serviceregistry";

	private static final String SETTLING = "--gossip.ownership.settling-time=100ms";

	@ParameterizedTest
	@Sweep(sample = "--spring.cloud.discovery.enabled=true", rest = { "--spring.cloud.discovery.enabled=false",
			"--gossip.discovery.enabled=false", "--spring.main.lazy-initialization=true" })
	void aHiddenInstanceRunsItsJobsButGetsNoCalls(String setting) {
		try (ConfigurableApplicationContext worker = TestNode.web(Worker.class, HIDDEN, SETTLING, setting)) {
			TestNode.await("a run", () -> worker.getBean(Worker.class).runs.get() > 0);
			ClusterView view = TestNode.cluster(worker).view();
			assertThat(view.instancesOf("application")).isEmpty();
			assertThat(view.services()).isEmpty();
		}
	}

	@ParameterizedTest
	@Sweep(sample = "--gossip.discovery.enabled=false", rest = "--spring.cloud.discovery.enabled=false")
	void turningDiscoveryOffDoesNotHideAnInstance(String setting) {
		try (ConfigurableApplicationContext worker = TestNode.web(Worker.class, setting)) {
			assertThat(TestNode.cluster(worker).view().instancesOf("application")).hasSize(1);
		}
	}

	@Test
	void theEndpointsShowWhetherAHiddenInstanceIsOutOfService() throws Exception {
		try (ConfigurableApplicationContext worker = TestNode.web(Worker.class, HIDDEN, SETTLING, EXPOSED)) {
			Ownership ownership = worker.getBean(Ownership.class);
			TestNode.await("the key", () -> ownership.owns("key"));
			assertThatEndpointsShow(worker, "UNREGISTERED");
			setStatus(worker, "OUT_OF_SERVICE");
			assertThatEndpointsShow(worker, "OUT_OF_SERVICE");
			assertThat(ownership.owns("key")).isFalse();
			setStatus(worker, "UP");
			assertThatEndpointsShow(worker, "UNREGISTERED");
			TestNode.await("the key again", () -> ownership.owns("key"));
		}
	}

	@Test
	void anInstanceThatRegistersItselfGetsCallsAndKeepsItsKeysWhenItDeregisters() {
		try (ConfigurableApplicationContext worker = TestNode.web(Registering.class, HIDDEN, SETTLING)) {
			Ownership ownership = worker.getBean(Ownership.class);
			TestNode.await("the key", () -> ownership.owns("key"));
			assertThat(TestNode.cluster(worker).view().instancesOf("application")).hasSize(1);
			worker.getBean(GossipServiceRegistry.class).deregister(worker.getBean(GossipRegistration.class));
			assertThat(TestNode.cluster(worker).view().instancesOf("application")).isEmpty();
			assertThat(ownership.owns("key")).isTrue();
		}
	}

	@Test
	void theEventsOfAnotherMemberTellDeregisteringFromBecomingReady() throws Exception {
		try (ConfigurableApplicationContext observer = TestNode.web(Worker.class);
				ConfigurableApplicationContext worker = TestNode.web(Worker.class, TestNode.seed(observer))) {
			TestNode.await("two instances",
					() -> TestNode.cluster(observer).view().instancesOf("application").size() == 2);
			worker.getBean(GossipServiceRegistry.class).deregister(null);
			awaitNewestChange(observer, "unregistered");
			TestNode.node(worker).setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
			awaitNewestChange(observer, "out-of-service");
			TestNode.node(worker).setInstanceStatus(InstanceStatus.UP);
			awaitNewestChange(observer, "ready");
		}
	}

	private static void awaitNewestChange(ConfigurableApplicationContext context, String change) {
		Pattern changes = Pattern.compile("\"change\":\"(ready|unregistered|out-of-service)\"");
		TestNode.await(change, () -> {
			Matcher newest = changes.matcher(TestNode.get(context, "/actuator/gossip").body());
			return newest.find() && newest.group(1).equals(change);
		});
	}

	private static void assertThatEndpointsShow(ConfigurableApplicationContext context, String status)
			throws Exception {
		assertThat(TestNode.get(context, "/actuator/serviceregistry").body()).isEqualTo(status);
		TestNode.await(status,
				() -> TestNode.get(context, "/actuator/gossip").body().contains("\"availability\":\"" + status));
	}

	private static void setStatus(ConfigurableApplicationContext context, String status) throws Exception {
		URI uri = TestNode.cluster(context).localMember().uri().resolve("/actuator/serviceregistry");
		HttpRequest request = HttpRequest.newBuilder(uri)
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"status\":\"" + status + "\"}"))
			.build();
		assertThat(TestNode.HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode()).isEqualTo(200);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Worker {

		private final AtomicInteger runs = new AtomicInteger();

		@ClusterScheduled(fixedDelayString = "1h")
		void work() {
			this.runs.incrementAndGet();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Registering {

		@Bean
		InitializingBean registrar(GossipServiceRegistry registry, GossipRegistration registration) {
			return () -> registry.register(registration);
		}

	}

}
