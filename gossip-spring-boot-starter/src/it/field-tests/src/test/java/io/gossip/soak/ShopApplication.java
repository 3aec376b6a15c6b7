package io.gossip.soak;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Topic;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.web.client.RestClient;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * An instance of either service. Its settings are in {@code soak.yml}, and each line of
 * input lets its requests hang, or ends that.
 */
@EnableAutoConfiguration
@EnableCaching
@EnableScheduling
@EnableTransactionManagement
@Import({ Prices.class, Workload.class, ChosenInstance.class, Vitals.class, SharedCpu.class })
class ShopApplication {

	private static final Semaphore POOL = new Semaphore(1);

	public static void main(String[] args) {
		System.setProperty("spring.config.name", "soak");
		SpringApplication.run(ShopApplication.class, args);
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach((line) -> {
			if (line.equals("hang")) {
				POOL.acquireUninterruptibly();
			}
			else {
				POOL.release();
			}
		});
	}

	@Bean
	Journal journal(@Value("${soak.journal}") String file) throws IOException {
		return new Journal(Path.of(file));
	}

	@Bean
	HikariDataSource dataSource(@Value("${soak.database}") String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMaximumPoolSize(4);
		return pool;
	}

	@Bean
	JdbcClient jdbc(DataSource dataSource) {
		return JdbcClient.create(dataSource);
	}

	@Bean
	JdbcTransactionManager transactionManager(DataSource dataSource) {
		return new JdbcTransactionManager(dataSource);
	}

	@Bean
	@LoadBalanced
	RestClient.Builder restClientBuilder(RestClientBuilderConfigurer configurer) {
		return configurer.configure(RestClient.builder());
	}

	@Bean
	RouterFunction<ServerResponse> routes() {
		return RouterFunctions.route().POST("/order", (request) -> {
			POOL.acquireUninterruptibly();
			POOL.release();
			return ServerResponse.ok().body("accepted");
		}).build();
	}

	@Bean
	Topic<String> news(GossipCluster cluster) {
		return cluster.topic("news", Codec.string());
	}

}
