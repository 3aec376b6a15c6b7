package io.gossip.boot.autoconfigure;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.SlowMachine;
import org.awaitility.Awaitility;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * Starts applications with a real node on the loopback interface. No node is suspected or
 * declared failed because the machine is busy. Timeouts and failure detection are tested
 * with {@link SimulatedApplications}.
 */
public final class TestNode {

	/** A client for all tests, because each new one takes time and keeps threads. */
	public static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	/**
	 * The argument for a node whose seeds never answer, so that its start does not wait
	 * for them.
	 */
	public static final String SHORT_JOIN_ATTEMPTS = "--gossip.advanced.join.attempt-timeout=200ms";

	/**
	 * The argument for the nodes of a test that calls {@link #crash}, with which the
	 * ordinary failure detection finds the crash if the closed connection has not.
	 */
	public static final String DETECTING_CRASHES = "--spring.profiles.active=crash";

	/**
	 * The argument for an application that needs the unrelated auto-configurations, too.
	 */
	public static final String ALL_AUTO_CONFIGURATIONS = "--spring.autoconfigure.exclude=";

	/**
	 * Auto-configurations on the test class path that few tests need. They account for a
	 * quarter of the beans of a web application, and thus of the time that it takes to
	 * start.
	 */
	private static final Pattern UNRELATED = Pattern
		.compile("\\.(rsocket|restclient|http\\.client|openfeign|observation)\\."
				+ "|\\.metrics\\.autoconfigure\\.(jvm|system|logging|ssl|startup|task)\\."
				+ "|TomcatMetrics|Multipart|DiskSpace|SslHealth|CompatibilityVerifier");

	private static final String EXCLUSIONS = ImportCandidates.load(AutoConfiguration.class, null)
		.getCandidates()
		.stream()
		.filter(UNRELATED.asPredicate())
		.collect(Collectors.joining(",", "spring.autoconfigure.exclude=", ""));

	private static final String[] PROPERTIES = { "gossip.transport.bind-address=127.0.0.1", "gossip.transport.port=0",
			"gossip.failure-detection.probe-interval=10s", "gossip.advanced.failure-detection.probe-timeout=100ms",
			"gossip.failure-detection.tolerated-pause=10m", "gossip.advanced.dissemination.gossip-interval=20ms",
			"gossip.advanced.join.initial-retry-interval=50ms", "gossip.advanced.join.max-retry-interval=200ms",
			"gossip.advanced.join.attempt-timeout=30s", "gossip.leave.timeout=30s", "gossip.leave.drain-delay=0",
			"gossip.values.store=memory", "spring.main.banner-mode=off", "spring.main.log-startup-info=false",
			"spring.jmx.enabled=false", "spring.reactor.netty.shutdown-quiet-period=0s" };

	private TestNode() {
	}

	/** Runs an application without a web server, with further sources and arguments. */
	public static ConfigurableApplicationContext run(Class<?> source, String... arguments) {
		return application(source).web(WebApplicationType.NONE).run(arguments);
	}

	/** Runs an application with a web server, health and the gossip endpoint. */
	public static ConfigurableApplicationContext web(Class<?> source, String... arguments) {
		return application(source).web(WebApplicationType.SERVLET)
			.properties("server.port=0", "server.address=127.0.0.1",
					"management.endpoints.web.exposure.include=health,gossip",
					"management.endpoint.health.show-details=always")
			.run(arguments);
	}

	/** Sends a GET request to the web server of an application. */
	public static HttpResponse<String> get(ConfigurableApplicationContext context, String path)
			throws IOException, InterruptedException {
		String port = context.getEnvironment().getRequiredProperty("local.server.port");
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
		return HTTP.send(request, HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
	}

	/** Returns an application that does not run yet. */
	public static SpringApplicationBuilder application(Class<?> source) {
		return new SpringApplicationBuilder(Application.class, source).properties(PROPERTIES)
			.properties(EXCLUSIONS)
			.initializers(new QuickStart());
	}

	/** Returns the properties of such a node for a context runner. */
	public static String[] properties() {
		return PROPERTIES.clone();
	}

	/** Returns the argument with which another node joins through this one. */
	public static String seed(ApplicationContext context) {
		return "--gossip.seeds=" + cluster(context).localMember().address();
	}

	/** Returns the node of an application. */
	public static GossipNode node(ApplicationContext context) {
		return context.getBean(GossipNode.class);
	}

	/** Returns the cluster as the node of an application sees it. */
	public static GossipCluster cluster(ApplicationContext context) {
		return node(context).cluster();
	}

	/** Returns the status of the node of an application. */
	public static NodeStatus status(ApplicationContext context) {
		return node(context).diagnostics().status();
	}

	/** Returns the warnings of a node in real time, without those of a slow machine. */
	public static List<String> relevantWarnings(ApplicationContext context) {
		return SlowMachine.unexplained(status(context).warnings());
	}

	/**
	 * Ends a node like a killed process. The observer first opens a connection to it,
	 * because a closed connection usually reveals a crash before the tolerated pause is
	 * over. Both nodes need {@link #DETECTING_CRASHES}.
	 */
	public static void crash(ApplicationContext victim, ApplicationContext observer) {
		cluster(observer).topic("connection", Codec.string()).send(cluster(victim).localMember(), "");
		node(victim).halt();
	}

	/** Waits until the node of an application is in a phase. */
	public static void awaitPhase(ApplicationContext context, NodePhase phase) {
		await(phase.name(), () -> node(context).phase() == phase);
	}

	/** Waits until a node sees this number of living members. */
	public static void awaitAlive(ConfigurableApplicationContext context, int members) {
		await("the view of " + members + " living members",
				() -> cluster(context).view().count(MemberState.ALIVE) == members);
	}

	/**
	 * Waits until a condition holds. Fails after the deadline, with the name of the
	 * condition.
	 */
	public static void await(String what, Callable<Boolean> condition) {
		Awaitility.await(what)
			.atMost(Eventually.LIMIT)
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(10))
			.until(condition);
	}

	/** An application that has only a node. */
	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	public static class Application {

	}

}
