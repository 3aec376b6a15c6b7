package io.gossip.boot.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.boot.lifecycle.GossipLifecycle;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationBuilder;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Runs Spring applications on the nodes of a simulated cluster. Their listeners are
 * called on the test's thread, and only while virtual time passes.
 */
public final class SimulatedApplications implements AutoCloseable {

	private final Simulation world;

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	public SimulatedApplications() {
		this(GossipConfig.defaults());
	}

	/**
	 * Creates a cluster whose nodes, which no property configures, have these settings.
	 */
	public SimulatedApplications(GossipConfig config) {
		this(Simulation.builder().config(config));
	}

	/**
	 * Creates a cluster whose nodes are instances of these services. Their URIs have the
	 * invented addresses, which tell them apart and must not be called.
	 */
	public SimulatedApplications(String... services) {
		this(Simulation.builder()
			.configure((node, config) -> config.set(Settings.SERVICE, services[node.index() % services.length])
				.set(Settings.HTTP_HOST, null)));
	}

	/** Creates a cluster of four nodes from a builder with further settings. */
	public SimulatedApplications(SimulationBuilder builder) {
		this(builder.nodes(4).seedNodes(1).build());
	}

	public SimulatedApplications(Simulation world) {
		this.world = world;
	}

	/**
	 * Starts an application on the next node, beginning with {@code node-0}, and lets ten
	 * seconds pass.
	 */
	public ConfigurableApplicationContext start(Class<?> source, String... arguments) {
		return start(TestNode.application(source), arguments);
	}

	/**
	 * Like {@link #start(Class, String...)}, for an application with further settings.
	 */
	public ConfigurableApplicationContext start(SpringApplicationBuilder application, String... arguments) {
		GossipNode node = this.world.node(this.contexts.size()).gossipNode();
		ConfigurableApplicationContext context = application.web(WebApplicationType.NONE)
			.initializers((GenericApplicationContext starting) -> starting.registerBean(GossipNode.class, () -> node))
			.run(arguments);
		stopNodeAtClose(context);
		this.contexts.add(context);
		run(10);
		return context;
	}

	/** Stops an application, which can be started again, and lets ten seconds pass. */
	public void stop(ConfigurableApplicationContext context) {
		stopNode(context);
		context.stop();
		run(10);
	}

	/**
	 * Stops the node on the test's thread. Spring would stop it in the background and
	 * then wait until its timeout, because no virtual time passes meanwhile.
	 */
	private static void stopNode(ConfigurableApplicationContext context) {
		context.getBean(GossipLifecycle.class).stop();
		context.getBean("gossipNodeShutdown", Lifecycle.class).stop();
	}

	/** Stops the node on the thread of the test when the application closes. */
	public static void stopNodeAtClose(ConfigurableApplicationContext context) {
		context.addApplicationListener((event) -> {
			if (event instanceof ContextClosedEvent && event.getSource() == context) {
				stopNode(context);
			}
		});
	}

	/** Lets virtual time pass. */
	public void run(double seconds) {
		this.world.run(Duration.ofMillis(Math.round(1000 * seconds)));
	}

	public Simulation world() {
		return this.world;
	}

	@Override
	public void close() {
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

}
