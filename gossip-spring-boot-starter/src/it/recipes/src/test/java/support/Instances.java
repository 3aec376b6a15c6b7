package support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.GossipCluster;
import io.gossip.NodePhase;
import io.gossip.node.GossipNode;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Instances of one application in the test's JVM, with real sockets, which form a cluster. */
public final class Instances implements AutoCloseable {

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	private final Class<?> application;

	private final List<String> common;

	public Instances(Class<?> application, String... arguments) {
		this.application = application;
		this.common = List.of(arguments);
	}

	/** Returns a wait whose deadline only a broken program reaches. */
	public static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20));
	}

	/** Starts an instance, and waits until all the others know it. */
	public ConfigurableApplicationContext join(String service, String... arguments) {
		String seed = this.contexts.isEmpty() ? "" : cluster(this.contexts.get(0)).localMember().address().toString();
		ConfigurableApplicationContext context = run(service, seed, arguments);
		this.contexts.add(context);
		await().until(() -> this.contexts.stream()
			.filter(ConfigurableApplicationContext::isActive)
			.allMatch((each) -> cluster(each).view().members().contains(cluster(context).localMember())));
		return context;
	}

	/** Starts an instance whose seed does not exist, so that it keeps trying to join. */
	public ConfigurableApplicationContext startWithoutJoining(String service) throws IOException {
		int port;
		try (ServerSocket unused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			port = unused.getLocalPort();
		}
		ConfigurableApplicationContext context = run(service, "127.0.0.1:" + port, "--gossip.join.timeout=1h");
		await().until(() -> context.getBean(GossipNode.class).phase() == NodePhase.JOINING);
		return context;
	}

	private ConfigurableApplicationContext run(String service, String seed, String... arguments) {
		List<String> all = new ArrayList<>(List.of("--spring.application.name=" + service, "--gossip.seeds=" + seed,
				"--server.address=127.0.0.1", "--server.port=0", "--gossip.transport.port=0",
				"--gossip.failure-detection.tolerated-pause=1m", "--gossip.leave.drain-delay=0s",
				"--spring.main.banner-mode=off"));
		all.addAll(this.common);
		all.addAll(List.of(arguments));
		return SpringApplication.run(this.application, all.toArray(String[]::new));
	}

	public static GossipCluster cluster(ConfigurableApplicationContext context) {
		return context.getBean(GossipCluster.class);
	}

	public static String address(ConfigurableApplicationContext context) {
		return "127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
	}

	@Override
	public void close() {
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

}
