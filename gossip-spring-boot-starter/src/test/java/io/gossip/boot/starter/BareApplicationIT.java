package io.gossip.boot.starter;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.gossip.NodePhase;
import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.GossipException;
import io.gossip.config.SslSettings;
import io.gossip.internal.runtime.NettyGossipCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class BareApplicationIT {

	@ParameterizedTest
	@ValueSource(strings = { "org.springframework.boot.actuate.endpoint.annotation.Endpoint",
			"org.springframework.boot.health.contributor.HealthIndicator",
			"org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
			"org.springframework.boot.web.server.context.WebServerInitializedEvent",
			"org.springframework.test.context.ContextCustomizerFactory", "tools.jackson.databind.ObjectMapper",
			"jakarta.servlet.Servlet", "org.springframework.cloud.client.discovery.DiscoveryClient",
			"reactor.core.publisher.Flux", "io.micrometer.core.instrument.MeterRegistry",
			"io.netty.handler.ssl.SslHandler" })
	void theStarterBringsNoneOfTheOptionalTechnology(String className) {
		assertThat(ClassUtils.isPresent(className, getClass().getClassLoader())).isFalse();
	}

	@Test
	void theStarterAloneRunsANode() throws Exception {
		try (ConfigurableApplicationContext context = run()) {
			GossipCluster cluster = context.getBean(GossipCluster.class);
			cluster.joined().toCompletableFuture().get(30, TimeUnit.SECONDS);
			assertThat(cluster.status().phase()).isEqualTo(NodePhase.JOINED);
			assertThat(context.getEnvironment().getProperty("local.gossip.port", Integer.class)).isPositive();
		}
	}

	@Test
	void aNodeWithACertificateNeedsNettyHandlerAndSaysSo() {
		SslSettings certificate = SslSettings.of(() -> {
			throw new IllegalStateException("nobody can use it");
		});
		GossipConfig config = GossipConfig.builder()
			.node((node) -> node.withName("one"))
			.security((security) -> security.withSsl(certificate))
			.build();
		try (NettyGossipCluster node = NettyGossipCluster.builder().config(config).build()) {
			assertThatExceptionOfType(GossipException.InvalidSetting.class).isThrownBy(node::start)
				.withMessageContaining("needs the library io.netty:netty-handler");
		}
	}

	@Test
	void sharedCachesNeedSpringsCacheSupportAndSaySo() {
		assertThatExceptionOfType(Exception.class).isThrownBy(() -> run("--gossip.cache.names=prices"))
			.havingRootCause()
			.isInstanceOf(GossipException.InvalidSetting.class)
			.withMessageContaining("Add spring-boot-starter-cache");
	}

	@Test
	void itHasNoBeansButThoseOfTheNode() {
		try (ConfigurableApplicationContext context = run()) {
			List<String> names = Stream.of(context.getBeanDefinitionNames())
				.filter((name) -> name.contains("gossip"))
				.filter((name) -> !name.contains("."))
				.toList();
			assertThat(names).containsExactlyInAnyOrder("gossipPropertiesConfigCustomizer", "gossipConfig",
					"gossipConnectionDetails", "gossipSeedProvider", "gossipLocalMetadata", "gossipCluster",
					"gossipLifecycle", "gossipMembershipEventPublisher", "gossipOwnClusterBeans",
					"gossipUnknownProperties", "gossipReadiness", "gossipClusterValues", "gossipGauges", "gossipOwners",
					"gossipGaugesLazyInitializationExcludeFilter", "gossipLazyInitializationExcludeFilter");
		}
	}

	private static ConfigurableApplicationContext run(String... arguments) {
		return new SpringApplicationBuilder(Bare.class)
			.properties("gossip.transport.port=0", "gossip.transport.bind-address=127.0.0.1",
					"spring.main.banner-mode=off")
			.run(arguments);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Bare {

	}

}
