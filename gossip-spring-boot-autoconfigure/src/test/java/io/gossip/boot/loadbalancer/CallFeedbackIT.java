package io.gossip.boot.loadbalancer;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.discovery.EndlessEjections;
import io.gossip.boot.discovery.MemberInstance;
import io.gossip.boot.discovery.OutlierDetector;
import io.gossip.boot.discovery.OutlierDetector.Failure;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.timeout.ReadTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.ExchangeFilterFunctions;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.servlet.function.ServerResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests what an application learns from the calls that it makes with each client. */
class CallFeedbackIT {

	/** A client that calls {@code http://shop/price} and returns the answer. */
	enum Client {

		REST_CLIENT((context) -> context.getBean(RestClient.Builder.class)
			.build()
			.get()
			.uri("http://shop/price")
			.retrieve()
			.body(String.class)),

		WEB_CLIENT((context) -> context.getBean(WebClient.Builder.class)
			.build()
			.get()
			.uri("http://shop/price")
			.retrieve()
			.bodyToMono(String.class)
			.block(Duration.ofSeconds(30))),

		FEIGN((context) -> context.getBean(ShopClient.class).price());

		@SuppressWarnings("ImmutableEnumChecker") // a function without state
		private final Function<ConfigurableApplicationContext, String> call;

		Client(Function<ConfigurableApplicationContext, String> call) {
			this.call = call;
		}

		boolean isAnswered(ConfigurableApplicationContext context) {
			try {
				return "5".equals(this.call.apply(context));
			}
			catch (RuntimeException ex) {
				return false;
			}
		}

	}

	@Test
	void anInstanceThatRefusesThreeCallsGetsNoOthersThoughItsNodeIsAlive() throws IOException {
		try (ConfigurableApplicationContext shop = TestNode.web(Shop.class, "--spring.application.name=shop",
				"--gossip.node.name=open");
				ConfigurableApplicationContext caller = TestNode.run(Caller.class, TestNode.ALL_AUTO_CONFIGURATIONS,
						TestNode.seed(shop))) {
			for (Client client : Client.values()) {
				String name = "closed-" + client;
				try (ConfigurableApplicationContext closed = TestNode.run(Nothing.class, TestNode.seed(shop),
						"--spring.application.name=shop", "--gossip.node.name=" + name,
						"--gossip.discovery.port=" + closedPort())) {
					TestNode.await("two instances", () -> instances(caller).equals(List.of(name, "open")));
					int failed = 0;
					for (int i = 0; i < 20; i++) {
						failed += client.isAnswered(caller) ? 0 : 1;
					}
					assertThat(failed).as(name).isEqualTo(3);
					assertThat(instances(caller)).containsExactly("open");
					assertThat(TestNode.cluster(closed).view().instancesOf("shop")).as("others may still call it")
						.hasSize(2);
				}
				TestNode.await("one instance", () -> TestNode.cluster(caller).view().instancesOf("shop").size() == 1);
			}
		}
	}

	@Test
	void aFilterThatThrowsOnAStatusEjectsNobody() {
		try (ConfigurableApplicationContext shop = TestNode.web(Shop.class, "--spring.application.name=shop");
				ConfigurableApplicationContext caller = TestNode.run(Caller.class, TestNode.ALL_AUTO_CONFIGURATIONS,
						TestNode.seed(shop))) {
			TestNode.await("the instance", () -> instances(caller).size() == 1);
			WebClient client = caller.getBean(WebClient.Builder.class)
				.filter(ExchangeFilterFunctions.statusError(HttpStatus.NOT_FOUND::equals,
						(response) -> new NoSuchElementException()))
				.build();
			for (int i = 0; i < 5; i++) {
				assertThatExceptionOfType(NoSuchElementException.class).isThrownBy(() -> client.get()
					.uri("http://shop/missing")
					.retrieve()
					.toBodilessEntity()
					.block(Duration.ofSeconds(30)));
			}
			assertThat(caller.getBean(OutlierDetector.class).ejected()).isEmpty();
		}
	}

	@Test
	void anErrorIsAnAnswerButAnInstanceThatSendsErrorsIsNotQuick() {
		try (ConfigurableApplicationContext caller = TestNode.run(Caller.class, TestNode.ALL_AUTO_CONFIGURATIONS)) {
			List<Member> ejected = new ArrayList<>();
			caller.getBean(OutlierDetector.class).onChange(ejected::add);
			CallLatencies latencies = new CallLatencies(() -> 0);
			List<LoadBalancerLifecycle<Object, Object, ServiceInstance>> lifecycles = List
				.of(caller.getBean(CallFeedback.class), new LatencyFeedback(latencies));
			MemberInstance instance = new MemberInstance("shop",
					Member.of("one", "10.0.0.7:7946", Map.of(ServiceMetadata.HTTP_PORT, "80")));
			Request<Object> request = new DefaultRequest<>();
			Response<ServiceInstance> response = new DefaultResponse(instance);
			ResponseData error = new ResponseData(HttpStatus.SERVICE_UNAVAILABLE, new HttpHeaders(),
					new LinkedMultiValueMap<>(),
					new RequestData(HttpMethod.GET, URI.create("/"), null, new LinkedMultiValueMap<>(), Map.of()));
			for (int i = 0; i < 5; i++) {
				lifecycles.forEach((lifecycle) -> lifecycle.onStartRequest(request, response));
				assertThat(latencies.open(instance)).isOne();
				lifecycles.forEach((lifecycle) -> lifecycle
					.onComplete(new CompletionContext<>(CompletionContext.Status.SUCCESS, request, response, error)));
			}
			assertThat(ejected).isEmpty();
			assertThat(latencies.open(instance)).isZero();
			ServiceInstance other = new DefaultServiceInstance("two", "shop", "10.0.0.8", 80, false);
			assertThat(latencies.quicker(instance, other, 1)).isSameAs(other);
		}
	}

	/** A call that merely does not count as failed would look as if it were hanging. */
	@Test
	void aRedirectThatFeignCannotFollowIsAnAnswer() {
		assertThat(CallOutcome.of(new CompletionContext<>(CompletionContext.Status.FAILED,
				new HttpRetryException("cannot retry due to redirection", 303), new DefaultRequest<>(),
				new EmptyResponse())))
			.isEqualTo(new CallOutcome(HttpStatus.SEE_OTHER, null));
	}

	@ParameterizedTest
	@CsvSource({ "401, true", "404, true", "429, false", "500, false" })
	void aQuickAnswerAttractsCallsUnlessItIsAServerErrorOr429(int status, boolean attracts) {
		AtomicLong nanos = new AtomicLong();
		CallLatencies latencies = new CallLatencies(nanos::get);
		LatencyFeedback feedback = new LatencyFeedback(latencies);
		ServiceInstance quick = new DefaultServiceInstance("one", "shop", "10.0.0.7", 80, false);
		ServiceInstance other = new DefaultServiceInstance("two", "shop", "10.0.0.8", 80, false);
		Request<Object> request = new DefaultRequest<>();
		feedback.onStartRequest(request, new DefaultResponse(quick));
		nanos.addAndGet(1000);
		feedback.onComplete(new CompletionContext<>(CompletionContext.Status.SUCCESS, request,
				new DefaultResponse(quick), ServerResponse.status(status).build()));
		assertThat(latencies.quicker(other, quick, 20_000)).isSameAs(attracts ? quick : other);
	}

	@Test
	void onlyAnIoErrorOrATimeoutCountsUnlessTheCallWasInterrupted() {
		assertThat(CallFeedback.failure(new ResourceAccessException("", new ConnectException())))
			.isEqualTo(Failure.REFUSED);
		assertThat(CallFeedback.failure(new ConnectException("Connection refused"))).isEqualTo(Failure.REFUSED);
		for (Exception silent : List.of(new ConnectException("Connection timed out"),
				new ConnectTimeoutException("connection timed out after 1000 ms"),
				new HttpConnectTimeoutException("HTTP connect timed out"), new SocketTimeoutException(),
				new SocketException("Connection reset"), new TimeoutException(), ReadTimeoutException.INSTANCE)) {
			assertThat(CallFeedback.failure(new IllegalStateException(silent))).isEqualTo(Failure.SILENT);
		}
		assertThat(CallFeedback.failure(new IllegalStateException(new RuntimeException()))).isNull();
		assertThat(CallFeedback.failure(new IOException(new InterruptedException()))).isNull();
		Thread.currentThread().interrupt();
		Failure ofVirtualThread = CallFeedback.failure(new SocketException("Closed by interrupt"));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(ofVirtualThread).isNull();
	}

	@Test
	void callsStayInTheZoneOfTheNode() {
		try (ConfigurableApplicationContext near = TestNode.run(Nothing.class, "--gossip.node.name=near",
				"--gossip.node.zone=eu-1", "--spring.application.name=shop", "--gossip.discovery.port=80");
				ConfigurableApplicationContext far = TestNode.run(Nothing.class, TestNode.seed(near),
						"--gossip.node.name=far", "--gossip.node.zone=eu-2", "--spring.application.name=shop",
						"--gossip.discovery.port=80");
				ConfigurableApplicationContext caller = TestNode.run(Caller.class, TestNode.ALL_AUTO_CONFIGURATIONS,
						TestNode.seed(near), "--gossip.node.zone=eu-1",
						"--spring.cloud.loadbalancer.configurations=zone-preference")) {
			TestNode.await("two instances", () -> instances(caller).size() == 2);
			LoadBalancerClient client = caller.getBean(LoadBalancerClient.class);
			for (int i = 0; i < 10; i++) {
				assertThat(client.choose("shop").getInstanceId()).isEqualTo("near");
			}
			near.stop();
			TestNode.await("another zone is better than none",
					() -> client.choose("shop") != null && "far".equals(client.choose("shop").getInstanceId()));
			assertThat(far.isActive()).isTrue();
		}
	}

	private static List<String> instances(ConfigurableApplicationContext caller) {
		return caller.getBean(DiscoveryClient.class)
			.getInstances("shop")
			.stream()
			.map(ServiceInstance::getInstanceId)
			.toList();
	}

	private static int closedPort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0)) {
			return socket.getLocalPort();
		}
	}

	@FeignClient("shop")
	interface ShopClient {

		@GetMapping("/price")
		String price();

	}

	@Configuration(proxyBeanMethods = false)
	static class Nothing {

	}

	@Configuration(proxyBeanMethods = false)
	@Import({ Clients.class, EndlessEjections.class })
	static class Caller {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableFeignClients(clients = ShopClient.class)
	static class Clients {

		@Bean
		@LoadBalanced
		RestClient.Builder loadBalancedRestClient() {
			return RestClient.builder();
		}

		@Bean
		@LoadBalanced
		WebClient.Builder loadBalancedWebClient() {
			return WebClient.builder();
		}

	}

	@RestController
	@EnableAutoConfiguration
	static class Shop {

		@GetMapping("/price")
		String price() {
			return "5";
		}

	}

}
