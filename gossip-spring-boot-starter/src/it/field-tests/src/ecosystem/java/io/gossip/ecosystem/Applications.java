package io.gossip.ecosystem;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Semaphore;

import de.codecentric.boot.admin.server.config.EnableAdminServer;
import org.apache.catalina.startup.Tomcat;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

/** The main classes of the processes. */
final class Applications {

	private Applications() {
	}

	/** An application without code of its own, such as a gateway. */
	@EnableAutoConfiguration
	static class Plain {

		public static void main(String[] args) {
			SpringApplication.run(Plain.class, args);
		}

	}

	/** Each line of input lets its requests hang, or ends that. */
	@EnableAutoConfiguration
	@RestController
	static class Callee {

		private final Semaphore pool = new Semaphore(1);

		private final String name;

		Callee(@Value("${instance}") String name) {
			this.name = name;
		}

		public static void main(String[] args) {
			Semaphore pool = SpringApplication.run(Callee.class, args).getBean(Callee.class).pool;
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach((line) -> {
				if (line.equals("hang")) {
					pool.acquireUninterruptibly();
				}
				else {
					pool.release();
				}
			});
		}

		@GetMapping("/who")
		String who() {
			this.pool.acquireUninterruptibly();
			this.pool.release();
			return this.name;
		}

		@PostMapping("/*/upload")
		String upload(InputStream body) throws IOException {
			return body.transferTo(OutputStream.nullOutputStream()) + " bytes";
		}

	}

	/** Passes each request on to the callees, whose name it spells as Eureka does. */
	@EnableAutoConfiguration
	@Import(Caller.Forwarder.class)
	static class Caller {

		public static void main(String[] args) {
			SpringApplication.run(Caller.class, args);
		}

		/** As a default candidate, Eureka's client would use it for its own requests. */
		@Bean(defaultCandidate = false)
		@LoadBalanced
		RestClient.Builder builder(@Value("${read-timeout:3s}") Duration readTimeout) {
			SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
			requests.setConnectTimeout(Duration.ofSeconds(1));
			requests.setReadTimeout(readTimeout);
			return RestClient.builder().requestFactory(requests);
		}

		@RestController
		static class Forwarder {

			private final RestClient client;

			Forwarder(@LoadBalanced RestClient.Builder builder) {
				this.client = builder.baseUrl("http://QUOTES").build();
			}

			@GetMapping("/who")
			String who() {
				try {
					return this.client.get().uri("/who").retrieve().body(String.class);
				}
				catch (RuntimeException ex) {
					LoggerFactory.getLogger(Forwarder.class).warn("A call has failed: {}", ex.toString());
					return Load.FAILED;
				}
			}

		}

	}

	/** Passes each request on with a {@link WebClient} that has one of two timeouts. */
	@EnableAutoConfiguration
	@Import(ReactiveCaller.Forwarder.class)
	static class ReactiveCaller {

		public static void main(String[] args) {
			SpringApplication.run(ReactiveCaller.class, args);
		}

		@Bean
		@LoadBalanced
		WebClient.Builder builder(@Value("${response-timeout:1h}") Duration timeout) {
			return WebClient.builder()
				.clientConnector(new ReactorClientHttpConnector(HttpClient.create().responseTimeout(timeout)));
		}

		@RestController
		static class Forwarder {

			private final Mono<String> call;

			Forwarder(WebClient.Builder builder, @Value("${mono-timeout:1h}") Duration timeout) {
				this.call = builder.build()
					.get()
					.uri("http://quotes/who")
					.retrieve()
					.bodyToMono(String.class)
					.timeout(timeout)
					.onErrorReturn(Load.FAILED);
			}

			@GetMapping("/who")
			Mono<String> who() {
				return this.call;
			}

		}

	}

	@EnableAutoConfiguration
	@EnableEurekaServer
	static class Registry {

		public static void main(String[] args) {
			SpringApplication.run(Registry.class, args);
		}

	}

	@EnableAutoConfiguration
	@EnableAdminServer
	static class Admin {

		public static void main(String[] args) {
			SpringApplication.run(Admin.class, args);
		}

	}

	/** A Tomcat that Spring Boot knows nothing of, with the callee deployed in it. */
	static class War extends SpringBootServletInitializer {

		private static String[] arguments;

		public static void main(String[] args) throws Exception {
			arguments = args;
			SimpleCommandLinePropertySource settings = new SimpleCommandLinePropertySource(args);
			Tomcat tomcat = new Tomcat();
			tomcat.setBaseDir(settings.getProperty("base"));
			tomcat.setPort(0);
			tomcat.getConnector().setProperty("address", "127.0.0.1");
			tomcat.addContext("/shop", null)
				.addServletContainerInitializer((types, context) -> new War().onStartup(context), null);
			tomcat.start();
			System.out.println("Tomcat started on port " + tomcat.getConnector().getLocalPort());
			tomcat.getServer().await();
		}

		@Override
		protected SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
			return builder.sources(Callee.class)
				.initializers((context) -> context.getEnvironment()
					.getPropertySources()
					.addFirst(new SimpleCommandLinePropertySource(arguments)));
		}

		@Override
		protected SpringApplicationBuilder createSpringApplicationBuilder() {
			return super.createSpringApplicationBuilder().properties("spring.config.name=none",
					"spring.cloud.compatibility-verifier.enabled=false");
		}

	}

}
