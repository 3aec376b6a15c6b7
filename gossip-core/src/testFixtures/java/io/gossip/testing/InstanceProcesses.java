package io.gossip.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

import io.gossip.GossipCluster;

/** Instances of an application, each in a process of its own on the loopback interface. */
public final class InstanceProcesses implements AutoCloseable {

	private static final Duration DEADLINE = Duration.ofMinutes(3);

	private final Class<?> application;

	private final GossipCluster seed;

	private final List<String> settings;

	private final Map<String, ChildProcess> running = new TreeMap<>();

	/**
	 * Creates no process yet.
	 * @param application the main class
	 * @param seed the node through which they join
	 * @param settings the arguments of all processes
	 */
	public InstanceProcesses(Class<?> application, GossipCluster seed, String... settings) {
		this.application = application;
		this.seed = seed;
		this.settings = List.of(settings);
	}

	/** Returns the arguments of a node that others on this host can join. */
	public static String[] arguments(String cluster, String name, String... more) {
		List<String> arguments = new ArrayList<>(List.of("--server.address=127.0.0.1", "--server.port=0",
				"--gossip.cluster=" + cluster, "--gossip.node.name=" + name,
				"--gossip.transport.bind-address=127.0.0.1", "--gossip.transport.advertise-address=127.0.0.1",
				"--gossip.transport.port=0", "--spring.main.banner-mode=off", "--logging.level.root=warn"));
		arguments.addAll(List.of(more));
		return arguments.toArray(String[]::new);
	}

	/** Starts an instance. Returns before it has joined. */
	public void start(String name) {
		ChildProcess.Command command = ChildProcess.java("-Xmx128m", this.application.getName())
			.arguments(arguments("calls", name, "--gossip.seeds=" + this.seed.localMember().address()))
			.arguments(this.settings);
		this.running.put(name, command.start());
	}

	/** Kills an instance like {@code kill -9}. */
	public void kill(String name) {
		this.running.get(name).kill();
	}

	/** Lets an instance shut down gracefully, and waits until it has ended. */
	public void stop(String name) {
		this.running.get(name).stop();
	}

	/** Returns what the instances have printed. */
	public String output() {
		StringBuilder text = new StringBuilder();
		this.running
			.forEach((name, process) -> text.append(name).append(" said: ").append(process.output()).append('\n'));
		return text.toString();
	}

	/** Waits until a condition holds. A failure quotes the output of the instances. */
	public void await(String what, BooleanSupplier condition) {
		try {
			Eventually.eventually(what, DEADLINE, Duration.ofMillis(20), condition);
		}
		catch (RuntimeException | AssertionError ex) {
			throw new AssertionError(what + " did not happen; " + output(), ex);
		}
	}

	@Override
	public void close() {
		this.running.values().forEach(ChildProcess::kill);
	}

}
