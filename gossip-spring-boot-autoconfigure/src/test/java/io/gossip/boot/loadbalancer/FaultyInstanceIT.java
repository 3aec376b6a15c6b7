package io.gossip.boot.loadbalancer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.gossip.Address;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.discovery.EndlessEjections;
import io.gossip.boot.discovery.OutlierDetector;
import io.gossip.testing.Eventually;
import io.gossip.testing.FaultyInstanceContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.client.WebClient;

/** Runs the table of faults with the clients that are no gateways. */
@Tag("slow")
@SuppressWarnings("removal") // applications still call through RestTemplate
class FaultyInstanceIT extends FaultyInstanceContract<FaultyInstanceIT.Client> {

	private static final String URL = "http://shop/price?call={call}";

	private final Map<String, ConfigurableApplicationContext> contexts = new HashMap<>();

	enum Client {

		REST_TEMPLATE, REST_CLIENT, WEB_CLIENT, FEIGN

	}

	@AfterAll
	void stop() {
		this.contexts.values().forEach(ConfigurableApplicationContext::close);
	}

	@Override
	protected List<Client> clients() {
		return List.of(Client.values());
	}

	@Override
	protected Caller caller(Client client, String balancing) {
		return new Application(client,
				this.contexts.computeIfAbsent(balancing, (absent) -> TestNode.run(WithEndlessEjections.class,
						TestNode.ALL_AUTO_CONFIGURATIONS, "--gossip.discovery.balancing=" + balancing,
						"--spring.cloud.openfeign.client.config.default.read-timeout=" + READ_TIMEOUT.toMillis())));
	}

	private record Application(Client client, ConfigurableApplicationContext context) implements Caller {

		@Override
		public Address seed() {
			return TestNode.cluster(this.context).localMember().address();
		}

		@Override
		public void call(int call, String body) {
			HttpMethod method = (body != null) ? HttpMethod.POST : HttpMethod.GET;
			switch (this.client) {
				case REST_TEMPLATE -> this.context.getBean(RestTemplate.class)
					.exchange(URL, method, new HttpEntity<>(body), Void.class, call);
				case REST_CLIENT -> {
					RestClient.RequestBodySpec request = this.context.getBean(RestClient.Builder.class)
						.build()
						.method(method)
						.uri(URL, call);
					((body != null) ? request.body(body) : request).retrieve().toBodilessEntity();
				}
				case WEB_CLIENT -> this.context.getBean(WebClient.Builder.class)
					.build()
					.method(method)
					.uri(URL, call)
					.body((body != null) ? BodyInserters.fromValue(body) : BodyInserters.empty())
					.retrieve()
					.toBodilessEntity()
					.block(Eventually.LIMIT);
				case FEIGN -> {
					Shop shop = this.context.getBean(Shop.class);
					if (body != null) {
						shop.post(call, body);
					}
					else {
						shop.get(call);
					}
				}
			}
		}

		@Override
		public boolean hasEjected(String name) {
			return this.context.getBean(OutlierDetector.class)
				.ejected()
				.stream()
				.anyMatch((member) -> member.name().equals(name));
		}

	}

	@FeignClient("shop")
	interface Shop {

		@GetMapping("/price")
		void get(@RequestParam int call);

		@PostMapping("/price")
		void post(@RequestParam int call, @RequestBody String body);

	}

	@Configuration(proxyBeanMethods = false)
	@Import({ Clients.class, EndlessEjections.class })
	static class WithEndlessEjections {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableFeignClients(clients = Shop.class)
	static class Clients {

		/** Uses {@code HttpURLConnection}, as {@code new RestTemplate()} does. */
		@Bean
		@LoadBalanced
		RestTemplate restTemplate() {
			SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
			requests.setReadTimeout(READ_TIMEOUT);
			return new RestTemplate(requests);
		}

		@Bean
		@LoadBalanced
		RestClient.Builder loadBalancedRestClient() {
			JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory();
			requests.setReadTimeout(READ_TIMEOUT);
			return RestClient.builder().requestFactory(requests);
		}

		@Bean
		@LoadBalanced
		WebClient.Builder loadBalancedWebClient() {
			JdkClientHttpConnector connector = new JdkClientHttpConnector();
			connector.setReadTimeout(READ_TIMEOUT);
			return WebClient.builder().clientConnector(connector);
		}

	}

}
