package io.gossip.boot.loadbalancer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.discovery.Availability;
import io.gossip.boot.discovery.CallTargets;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.spi.SharedEventLoop;
import io.gossip.testing.Sweep;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import org.junit.jupiter.params.ParameterizedTest;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Tests that each client avoids a frozen instance with each load balancer. The web server
 * and the node of that instance share an event loop, which the test blocks.
 */
class FrozenInstanceIT {

	private static final String NO_SUSPICION = "--gossip.failure-detection.probe-interval=1m";

	@ParameterizedTest
	@Sweep(sample = "round-robin", rest = "latency")
	void aFrozenInstanceGetsNoCallsUntilItsNodeAnswersAgain(String balancing) throws Exception {
		EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(204, -1);
			exchange.close();
		});
		server.setExecutor(loop);
		server.start();
		ExecutorService users = Executors.newCachedThreadPool();
		try (ConfigurableApplicationContext shop = TestNode.web(CallFeedbackIT.Shop.class,
				"--spring.application.name=shop", NO_SUSPICION);
				ConfigurableApplicationContext caller = TestNode.run(CallFeedbackIT.Clients.class,
						TestNode.ALL_AUTO_CONFIGURATIONS, TestNode.seed(shop),
						"--gossip.discovery.balancing=" + balancing, NO_SUSPICION);
				GossipNode frozen = GossipNode.builder()
					.config(TestNode.node(shop)
						.config()
						.toBuilder()
						.set(Settings.NODE_NAME, "frozen")
						.set(Settings.HTTP_PORT, server.getAddress().getPort())
						.build())
					.seeds(TestNode.cluster(shop).localMember().address().toString())
					.eventLoop(new SharedEventLoop(loop))
					.build()) {
			frozen.start();
			TestNode.await("calls to the new instance", () -> choices(caller).contains("frozen"));
			for (CallFeedbackIT.Client client : CallFeedbackIT.Client.values()) {
				CompletableFuture<Void> resumed = new CompletableFuture<>();
				loop.execute(resumed::join);
				try {
					TestNode.await(client + " has found the freeze", () -> {
						users.execute(() -> client.isAnswered(caller));
						return availability(caller, frozen) == Availability.FROZEN;
					});
					TestNode.await("no calls", () -> !choices(caller).contains("frozen"));
				}
				finally {
					resumed.complete(null);
				}
				TestNode.await("calls again", () -> choices(caller).contains("frozen"));
			}
		}
		finally {
			users.shutdownNow();
			server.stop(0);
			loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
		}
	}

	private static Availability availability(ConfigurableApplicationContext caller, GossipNode callee) {
		return caller.getBean(CallTargets.class)
			.describe(TestNode.cluster(caller).view())
			.get(callee.cluster().localMember().id())
			.availability();
	}

	private static List<String> choices(ConfigurableApplicationContext caller) {
		LoadBalancerClient client = caller.getBean(LoadBalancerClient.class);
		return Stream.generate(() -> client.choose("shop"))
			.limit(20)
			.filter(Objects::nonNull)
			.map(ServiceInstance::getInstanceId)
			.toList();
	}

}
