package io.gossip.boot.loadbalancer;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.gossip.boot.autoconfigure.TestNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.function.client.WebClient;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks how long a cancelled call counts as open. */
class CancelledCallsIT {

	/** They must fit into the backlog of a socket, which macOS limits to 128. */
	private static final int CALLS = 100;

	@Test
	void noCancelledCallCountsAsOpenAfterOneMinute() throws Exception {
		// Connections to this socket succeed, but nobody answers.
		try (ServerSocket silent = new ServerSocket(0, CALLS, InetAddress.getLoopbackAddress());
				ConfigurableApplicationContext shop = TestNode.run(Nothing.class, "--spring.application.name=shop",
						"--gossip.discovery.port=" + silent.getLocalPort());
				ConfigurableApplicationContext caller = TestNode.run(Caller.class, TestNode.seed(shop),
						"--gossip.discovery.balancing=latency")) {
			DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
			TestNode.await("the instance", () -> discovery.getInstances("shop").size() == 1);
			ServiceInstance instance = discovery.getInstances("shop").get(0);
			assertThat(caller.getBean(LoadBalancerClientFactory.class).getInstance("shop"))
				.isInstanceOf(LatencyLoadBalancer.class);
			CallLatencies latencies = caller.getBean(CallLatencies.class);
			WebClient client = caller.getBean(WebClient.Builder.class).build();
			for (int i = 0; i < CALLS; i++) {
				Disposable call = client.get().uri("http://shop/").retrieve().toBodilessEntity().subscribe();
				int started = i + 1;
				Awaitility.await("the call is open")
					.pollInSameThread()
					.pollDelay(Duration.ZERO)
					.pollInterval(Duration.ofMillis(1))
					.atMost(Duration.ofSeconds(30))
					.until(() -> latencies.open(instance) == started);
				call.dispose();
			}
			AtomicLong nanos = caller.getBean(Caller.class).nanos;
			nanos.addAndGet(CallLatencies.MAX_OPEN_NANOS - 1);
			assertThat(latencies.open(instance)).isEqualTo(CALLS);
			nanos.incrementAndGet();
			assertThat(latencies.open(instance)).isZero();
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Nothing {

	}

	/** An application whose clock stands still. */
	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Caller {

		private final AtomicLong nanos = new AtomicLong();

		@Bean
		CallLatencies gossipCallLatencies() {
			return new CallLatencies(this.nanos::get);
		}

		@Bean
		@LoadBalanced
		WebClient.Builder loadBalancedWebClient() {
			return WebClient.builder();
		}

	}

}
