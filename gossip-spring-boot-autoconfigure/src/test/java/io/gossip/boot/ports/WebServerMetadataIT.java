package io.gossip.boot.ports;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.GossipCluster;
import io.gossip.MemberEvent;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.boot.MemberMetadataContributor;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.boot.web.server.servlet.context.ServletWebServerInitializedEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockServletContext;

import static org.assertj.core.api.Assertions.assertThat;

class WebServerMetadataIT {

	@Test
	void theOthersLearnOfThePortWithTheFirstMessage() {
		try (ConfigurableApplicationContext one = TestNode.run(Recorder.class);
				ConfigurableApplicationContext two = web(TestNode.seed(one), "--gossip.node.name=two",
						"--gossip.node.metadata.colour=green")) {
			Recorder recorder = one.getBean(Recorder.class);
			TestNode.await("Joined", () -> !recorder.events.isEmpty());
			assertThat(recorder.events.get(0)).isInstanceOf(MemberEvent.Joined.class);
			assertThat(recorder.events.get(0).member().metadata()).containsEntry(ServiceMetadata.HTTP_PORT, port(two))
				.containsEntry(ServiceMetadata.SERVICE, "application")
				.containsEntry("colour", "green");
		}
	}

	@Test
	void theServerOfTheManagementPortIsPublishedForSpringBootAdmin() {
		try (ConfigurableApplicationContext context = web("--management.server.port=0")) {
			String management = context.getEnvironment().getRequiredProperty("local.management.port");
			assertThat(management).isNotEqualTo(port(context));
			TestNode.await("the management port", () -> management
				.equals(TestNode.cluster(context).localMember().metadata().get(ServiceMetadata.MANAGEMENT_PORT)));
			assertThat(metadata(context)).isEqualTo(port(context));
		}
	}

	@Test
	void theServerOfAChildContextIsPublishedByTheNodeOfItsParent() {
		try (ConfigurableApplicationContext parent = TestNode.run(Nothing.class)) {
			GossipCluster cluster = TestNode.cluster(parent);
			TestNode.awaitPhase(parent, NodePhase.JOINED);
			assertThat(cluster.localMember().metadata()).doesNotContainKey(ServiceMetadata.HTTP_PORT);
			for (int start = 0; start < 2; start++) {
				try (ConfigurableApplicationContext child = new SpringApplicationBuilder(Web.class).parent(parent)
					.web(WebApplicationType.SERVLET)
					.properties("server.port=0", "server.address=127.0.0.1")
					.run()) {
					assertThat(TestNode.cluster(child)).isSameAs(cluster);
					TestNode.await("the port",
							() -> port(child).equals(cluster.localMember().metadata().get(ServiceMetadata.HTTP_PORT)));
				}
				TestNode.await("no port",
						() -> !cluster.localMember().metadata().containsKey(ServiceMetadata.HTTP_PORT));
			}
		}
	}

	@Test
	void aPortThatTheUserGivesWins() {
		try (ConfigurableApplicationContext context = web("--gossip.discovery.port=80")) {
			assertThat(metadata(context)).isEqualTo("80");
		}
	}

	@Test
	void anotherPortAfterARestartReplacesTheFirstAndKeepsWhatTheApplicationPublished() {
		try (ConfigurableApplicationContext context = web()) {
			GossipCluster cluster = TestNode.cluster(context);
			cluster.putMetadata("added", "later");
			TestNode.await("the update", () -> cluster.localMember().metadata().containsKey("added"));
			context.stop();
			context.start();
			assertThat(metadata(context)).isEqualTo(port(context));
			assertThat(cluster.localMember().metadata()).containsEntry("added", "later");
		}
	}

	@Test
	void anInstanceThatOthersMayCallServesOnForTheDrainDelay() throws Exception {
		try (ConfigurableApplicationContext one = TestNode.run(Nothing.class);
				ConfigurableApplicationContext two = web(TestNode.seed(one), "--gossip.leave.drain-delay=1h")) {
			TestNode.await("an instance", () -> TestNode.cluster(one).view().instancesOf("application").size() == 1);
			Thread stopping = new Thread(two::stop);
			stopping.start();
			TestNode.await("no instance", () -> TestNode.cluster(one).view().instancesOf("application").isEmpty());
			HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(two) + "/")).build();
			assertThat(TestNode.HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode()).isEqualTo(404);
			assertThat(stopping.isAlive()).isTrue();
			stopping.interrupt();
			stopping.join();
		}
	}

	@Test
	void nobodyWaitsForTheRequestsOfNobody() {
		try (ConfigurableApplicationContext one = TestNode.run(Nothing.class, "--gossip.leave.drain-delay=1h");
				ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.seed(one))) {
			TestNode.awaitAlive(one, 2);
			one.stop();
			assertThat(two.isRunning()).isTrue();
		}
		try (ConfigurableApplicationContext alone = web("--gossip.leave.drain-delay=1h")) {
			alone.stop();
			assertThat(TestNode.node(alone).phase()).isEqualTo(NodePhase.STOPPED);
		}
	}

	@Test
	void theOthersLearnThatThePortSpeaksTls() {
		MockEnvironment environment = new MockEnvironment().withProperty("server.ssl.bundle", "mine");
		assertThat(published(environment, 8443))
			.containsOnlyKeys(ServiceMetadata.HTTP_PORT, ServiceMetadata.SECURE, ServiceMetadata.STARTED)
			.containsEntry(ServiceMetadata.HTTP_PORT, "8443")
			.containsEntry(ServiceMetadata.SECURE, "true");
		assertThat(published(environment.withProperty("server.ssl.enabled", "false"), 8080))
			.containsOnlyKeys(ServiceMetadata.HTTP_PORT, ServiceMetadata.STARTED);
	}

	private static Map<String, String> published(MockEnvironment environment, int port) {
		try (GossipNode node = GossipNode.builder().standalone().start()) {
			GenericApplicationContext context = new GenericApplicationContext();
			context.setEnvironment(environment);
			new WebServerPorts(node, context).onApplicationEvent(initialized(port));
			return node.cluster().localMember().metadata();
		}
	}

	static WebServerInitializedEvent initialized(int port) {
		WebServer server = new WebServer() {

			@Override
			public void start() {
			}

			@Override
			public void stop() {
			}

			@Override
			public int getPort() {
				return port;
			}

		};
		ServletWebServerApplicationContext context = new ServletWebServerApplicationContext();
		context.setServletContext(new MockServletContext());
		context.refresh();
		return new ServletWebServerInitializedEvent(server, context);
	}

	@Test
	void contributorsOfTheApplicationAreAskedAsWell() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
			.withPropertyValues(TestNode.properties())
			.withUserConfiguration(OwnContributor.class)
			.run((context) -> assertThat(context.getBean(GossipCluster.class).localMember().metadata())
				.containsEntry("commit", "abc")
				.containsEntry(ServiceMetadata.SERVICE, "application"));
	}

	@Test
	void withoutAWebServerOnTheClassPathThereIsNoPort() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipPortsAutoConfiguration.class))
			.withPropertyValues(TestNode.properties())
			.withClassLoader(new FilteredClassLoader(WebServerInitializedEvent.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(WebServerPorts.class));
	}

	@Test
	void withoutARunningWebServerThereIsNoPort() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipPortsAutoConfiguration.class))
			.withPropertyValues(TestNode.properties())
			.run((context) -> assertThat(context.getBean(GossipCluster.class).localMember().metadata())
				.containsOnlyKeys(ServiceMetadata.SERVICE, ServiceMetadata.STARTED));
	}

	private static String port(ConfigurableApplicationContext context) {
		return context.getEnvironment().getRequiredProperty("local.server.port");
	}

	private static String metadata(ConfigurableApplicationContext context) {
		return String.valueOf(TestNode.cluster(context).localMember().metadata().get(ServiceMetadata.HTTP_PORT));
	}

	private static ConfigurableApplicationContext web(String... arguments) {
		return TestNode.application(Web.class)
			.web(WebApplicationType.SERVLET)
			.properties("server.port=0", "server.address=127.0.0.1")
			.run(arguments);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Web {

	}

	@Configuration(proxyBeanMethods = false)
	static class Nothing {

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnContributor {

		@Bean
		MemberMetadataContributor commit() {
			return (metadata) -> metadata.put("commit", "abc");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Recorder {

		private final List<MemberEvent> events = new CopyOnWriteArrayList<>();

		@EventListener
		void on(MemberEvent event) {
			this.events.add(event);
		}

	}

}
