package io.gossip.demo;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import io.gossip.Address;
import io.gossip.ClusterValues;
import io.gossip.ClusterView;
import io.gossip.MemberStatus;
import io.gossip.diagnostics.JobStatus;
import io.gossip.node.GossipNode;
import io.gossip.sample.QuoteClient;
import io.gossip.sample.SampleApplication;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * One node of the demo: a {@link SampleApplication} of its own, with its own web server
 * and its own gossip sockets.
 */
final class DemoNode {

	private static final String LOOPBACK = "127.0.0.1";

	private final int number;

	private final DemoSettings settings;

	private @Nullable Running running;

	private boolean hasStarted;

	/**
	 * Creates a node that is not started yet.
	 * @param number 1 or more
	 * @param settings the ports to ask for, and the properties that all nodes get
	 */
	DemoNode(int number, DemoSettings settings) {
		this.number = number;
		this.settings = settings;
	}

	/** Returns the name, such as {@code node-1}. */
	String name() {
		return "node-" + this.number;
	}

	/**
	 * Returns whether the load balancer of this node retries a failed call on another
	 * instance. The first node does not retry, so that the demo shows the difference.
	 */
	boolean isRetryingCalls() {
		return this.number > 1;
	}

	/**
	 * Starts the application. Returns when the application is up, which may be before its
	 * node has joined.
	 * @param seeds the addresses to join through
	 */
	void start(List<Address> seeds) {
		Map<String, String> properties = new LinkedHashMap<>();
		properties.put("spring.main.log-startup-info", "false");
		properties.put("spring.main.banner-mode", "off");
		properties.put("spring.main.cloud-platform", "none");
		properties.put("logging.level.root", "warn");
		properties.put("logging.level.io.gossip", "error");
		properties.put("logging.pattern.console", "%clr(%d{HH:mm:ss.SSS}){faint} %clr(%-5p) %m%n%wEx{short}");
		properties.put("server.address", LOOPBACK);
		properties.put("server.port", Integer.toString(this.settings.httpPort(this.number)));
		properties.put("gossip.cluster", "demo");
		properties.put("gossip.node.name", name());
		// Each run of the demo begins with the default flags.
		properties.put("gossip.values.store", "memory");
		properties.put("gossip.transport.bind-address", LOOPBACK);
		properties.put("gossip.transport.advertise-address", LOOPBACK);
		properties.put("gossip.transport.port", Integer.toString(this.settings.gossipPort(this.number)));
		properties.put("spring.cloud.loadbalancer.retry.enabled", Boolean.toString(isRetryingCalls()));
		properties.put("sample.report.cron", "* * * * * *");
		properties.put("gossip.seeds", seeds.stream().map(Address::toString).collect(Collectors.joining(",")));
		properties.putAll(this.settings.nodeProperties());
		SpringApplication application = new SpringApplication(SampleApplication.class, DemoEvents.class,
				DemoPause.class);
		if (this.hasStarted) {
			// After a context has closed, this listener would reset the logging of the
			// whole JVM, which lets debug messages of the other nodes through.
			application.setListeners(application.getListeners()
				.stream()
				.filter((listener) -> !(listener instanceof LoggingApplicationListener))
				.toList());
		}
		this.hasStarted = true;
		ConfigurableApplicationContext context = application.run(properties.entrySet()
			.stream()
			.map((entry) -> "--" + entry.getKey() + "=" + entry.getValue())
			.toArray(String[]::new));
		this.running = new Running(context, context.getBean(GossipNode.class), context.getBean(DemoEvents.class));
	}

	/**
	 * Crashes the node as if its process was killed: the sockets close, and the other
	 * nodes get no message. Then closes the rest of the application.
	 */
	void crash() {
		running().node().halt();
		close();
	}

	/** Pauses the node, but not its web server. */
	void pause(Duration pause) {
		running().context().getBean(DemoPause.class).begin(pause);
	}

	/**
	 * Stops the application, which leaves the cluster first. Does nothing if the
	 * application is not running.
	 */
	void close() {
		if (this.running != null) {
			this.running.context().close();
			this.running = null;
		}
	}

	/**
	 * Sets whether the application is ready for requests.
	 * @param state the new state
	 */
	void setReadiness(ReadinessState state) {
		AvailabilityChangeEvent.publish(running().context(), state);
	}

	/** Returns whether the application runs. */
	boolean isUp() {
		return this.running != null;
	}

	/** Returns the members as this node knows them. */
	ClusterView view() {
		return running().node().cluster().view();
	}

	/**
	 * Returns what this node knows about another one.
	 * @param other the other node
	 * @return its status, or empty if it is unknown
	 */
	Optional<MemberStatus> statusOf(DemoNode other) {
		return view().all().stream().filter((status) -> status.member().name().equals(other.name())).findFirst();
	}

	/** Returns the events that the application has received since it started. */
	DemoEvents events() {
		return running().events();
	}

	/** Returns the values that all nodes share, as this node knows them. */
	ClusterValues values() {
		return running().node().cluster().values();
	}

	/** Returns the sample's scheduled job, as this node sees it. */
	JobStatus job() {
		return running().node().diagnostics().jobs().getFirst();
	}

	/** Returns the client with which the application calls the quote service. */
	QuoteClient quoteClient() {
		return running().context().getBean(QuoteClient.class);
	}

	/** Returns the gossip address. */
	Address gossipAddress() {
		return running().node().cluster().localMember().address();
	}

	/** Returns the name of the cluster. */
	String cluster() {
		return running().context().getEnvironment().getRequiredProperty("gossip.cluster");
	}

	/**
	 * Returns how many packets the node has ignored because they were not encrypted.
	 */
	long ignoredPackets() {
		return running().node().diagnostics().status().drops().getOrDefault("not-encrypted", 0L);
	}

	/** Returns the address of the page that shows the cluster. */
	String page() {
		return "http://" + LOOPBACK + ":" + httpPort() + "/actuator/gossip";
	}

	/** Returns the port of the web server. */
	int httpPort() {
		return running().context().getEnvironment().getRequiredProperty("local.server.port", Integer.class);
	}

	private Running running() {
		if (this.running == null) {
			throw new IllegalStateException(name() + " is not running");
		}
		return this.running;
	}

	/** A started application, and the two beans that the demo reads. */
	private record Running(ConfigurableApplicationContext context, GossipNode node, DemoEvents events) {
	}

}
