package shop;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** A service that calls others by name, and knows nothing of gossip. */
@SpringBootApplication
public class ShopApplication {

	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

	@Bean
	@LoadBalanced
	RestClient.Builder restClientBuilder() {
		return RestClient.builder();
	}

	@RestController
	static class Calls implements ApplicationRunner {

		private final AtomicInteger received = new AtomicInteger();

		private final RestClient client;

		private final ApplicationContext context;

		Calls(RestClient.Builder builder, ApplicationContext context) {
			this.client = builder.build();
			this.context = context;
		}

		/** Keeps the instance from becoming ready until the test writes a line. */
		@Override
		public void run(ApplicationArguments arguments) throws IOException {
			System.out.println("Warming up on port " + property("local.server.port") + " with Spring Boot "
					+ SpringBootVersion.getVersion() + ";");
			System.in.read();
		}

		@GetMapping("/call/{service}")
		String call(@PathVariable String service) {
			return this.client.get().uri("http://" + service + "/name").retrieve().body(String.class);
		}

		@GetMapping("/name")
		String name() {
			this.received.incrementAndGet();
			return property("gossip.node.name");
		}

		@GetMapping("/received")
		int received() {
			return this.received.get();
		}

		@GetMapping("/instances/{service}")
		String instances(@PathVariable String service) {
			return this.context.getBean(DiscoveryClient.class)
				.getInstances(service)
				.stream()
				.map((instance) -> instance.getMetadata().get("shop.label"))
				.sorted()
				.toList()
				.toString();
		}

		@GetMapping("/readiness/{state}")
		void readiness(@PathVariable ReadinessState state) {
			AvailabilityChangeEvent.publish(this.context, state);
		}

		private String property(String name) {
			return this.context.getEnvironment().getProperty(name);
		}

	}

}
