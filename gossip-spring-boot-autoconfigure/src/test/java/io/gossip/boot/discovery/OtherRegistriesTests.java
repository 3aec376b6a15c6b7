package io.gossip.boot.discovery;

import java.util.ArrayList;
import java.util.List;

import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/** A caller with gossip and another registry, during the migration of a service. */
@ExtendWith(OutputCaptureExtension.class)
class OtherRegistriesTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications("caller", "Quotes", "quotes",
			"quotes");

	private ConfigurableApplicationContext caller;

	/** Member 1 is in both registries, and member 2 only in gossip. */
	private void start(List<String> registered, String... arguments) {
		this.caller = this.applications.start(Caller.class, arguments);
		this.caller.getBean(Eureka.class).hosts.addAll(registered);
		for (int i = 1; i <= 2; i++) {
			this.applications.world()
				.node(i)
				.gossipNode()
				.services()
				.putLibraryMetadata(ServiceMetadata.HTTP_PORT, "80");
			this.applications.world().node(i).start();
		}
		this.applications.world()
			.node(1)
			.gossipNode()
			.services()
			.putLibraryMetadata(ServiceMetadata.OTHER_REGISTRY, "true");
		this.applications.run(5);
	}

	private void assertHosts(String... hosts) {
		assertThat(this.caller.getBean(DiscoveryClient.class).getInstances("QUOTES"))
			.extracting(ServiceInstance::getHost)
			.containsExactly(hosts);
		assertThat(this.caller.getBean(ReactiveDiscoveryClient.class).getInstances("QUOTES").collectList().block())
			.extracting(ServiceInstance::getHost)
			.containsExactly(hosts);
	}

	@Test
	void eachInstanceIsReturnedOnceWhicheverRegistriesKnowIt(CapturedOutput output) {
		start(List.of("old", "both"));
		assertHosts("old", "both", "10.0.0.3");
		assertThat(output).containsOnlyOnce("The instances of service 'quotes' come from Eureka, and gossip for those");
	}

	@Test
	void anInstanceThatTheOtherRegistryHasTakenOutOfServiceGetsNoCalls() {
		start(List.of("old"));
		assertHosts("old", "10.0.0.3");
	}

	@Test
	void theLastInstanceThatTheOtherRegistryTakesOutOfServiceGetsNoCallsEither() {
		start(List.of());
		assertHosts("10.0.0.3");
	}

	@Test
	void gossipAnswersAloneIfTheOtherRegistryHasLostAllInstances(CapturedOutput output) {
		start(List.of());
		this.applications.world()
			.node(2)
			.gossipNode()
			.services()
			.putLibraryMetadata(ServiceMetadata.OTHER_REGISTRY, "true");
		this.applications.run(5);
		assertHosts("10.0.0.2", "10.0.0.3");
		assertThat(output).containsOnlyOnce("The instances of service 'quotes' come from gossip");
		assertThat(this.caller.getBean(DiscoveryClient.class).getServices()).containsExactly("Quotes");
	}

	@Test
	void theSourceOfAServiceIsNotLoggedWithoutAnotherRegistry(CapturedOutput output) {
		this.caller = this.applications.start(PlainCaller.class);
		this.applications.world().node(1).gossipNode().services().putLibraryMetadata(ServiceMetadata.HTTP_PORT, "80");
		this.applications.world().node(1).start();
		this.applications.run(5);
		assertHosts("10.0.0.2");
		assertThat(output).doesNotContain("The instances of service");
	}

	@Test
	void gossipAnswersAloneIfItsOrderIsLower() {
		start(List.of("old", "both"), "--gossip.discovery.order=-1");
		assertHosts("10.0.0.2", "10.0.0.3");
	}

	@ImportAutoConfiguration({ GossipDiscoveryAutoConfiguration.class, CompositeDiscoveryClientAutoConfiguration.class,
			ReactiveCompositeDiscoveryClientAutoConfiguration.class })
	@Import(Eureka.class)
	static class Caller {

		@Bean
		ReactiveDiscoveryClient reactiveEureka(Eureka eureka) {
			return new ReactiveDiscoveryClient() {

				@Override
				public String description() {
					return eureka.description();
				}

				@Override
				public Flux<ServiceInstance> getInstances(String service) {
					return Flux.defer(() -> Flux.fromIterable(eureka.getInstances(service)));
				}

				@Override
				public Flux<String> getServices() {
					return Flux.empty();
				}

			};
		}

	}

	@ImportAutoConfiguration({ GossipDiscoveryAutoConfiguration.class, CompositeDiscoveryClientAutoConfiguration.class,
			ReactiveCompositeDiscoveryClientAutoConfiguration.class })
	static class PlainCaller {

		@Bean
		DiscoveryClient simpleClient() {
			return new SimpleDiscoveryClient(new SimpleDiscoveryProperties());
		}

	}

	static class Eureka implements DiscoveryClient {

		private final List<String> hosts = new ArrayList<>();

		@Override
		public String description() {
			return "Eureka";
		}

		@Override
		public List<ServiceInstance> getInstances(String service) {
			return this.hosts.stream()
				.<ServiceInstance>map((host) -> new DefaultServiceInstance(host, service, host, 80, false))
				.toList();
		}

		@Override
		public List<String> getServices() {
			return List.of();
		}

	}

}
