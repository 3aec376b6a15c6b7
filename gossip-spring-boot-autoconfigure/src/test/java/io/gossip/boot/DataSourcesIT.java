package io.gossip.boot;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.gossip.GossipCluster;
import io.gossip.NodePhase;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.metrics.GossipMetricsAutoConfiguration;
import io.gossip.boot.revocation.GossipRevocationAutoConfiguration;
import io.gossip.boot.revocation.jdbc.GossipJdbcRevocationAutoConfiguration;
import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.boot.seeds.GossipJdbcSeedsAutoConfiguration;
import io.gossip.config.SeedProvider;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.testing.TestKeys;
import io.micrometer.core.instrument.MeterRegistry;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.micrometer.metrics.autoconfigure.MeterRegistryCustomizer;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.contentOf;

/** How the tables of seeds and revocations reach the database. */
@ExtendWith(OutputCaptureExtension.class)
class DataSourcesIT {

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipJdbcSeedsAutoConfiguration.class,
				GossipJdbcRevocationAutoConfiguration.class, GossipRevocationAutoConfiguration.class))
		.withPropertyValues(TestNode.properties())
		.withPropertyValues("gossip.node.name=orders", "gossip.security.key=" + TestKeys.KEY,
				"gossip.jdbc-seeds.enabled=true", "gossip.jdbc-seeds.initialize-schema=true",
				"gossip.revocation.store=jdbc", "gossip.revocation.jdbc.initialize-schema=true");

	private static void assertThatBothTablesWork(ApplicationContext context) throws Exception {
		TestNode.awaitPhase(context, NodePhase.JOINED);
		assertThat(context.getBean(SeedProvider.class).seeds()).isEmpty();
		assertThat(context.getBean(RevocationStore.class).read()).isEqualTo(RevocationList.NONE);
	}

	@Test
	void aPoolThatSuppliesItsOwnCredentialsIsUsedAsItIs() throws SQLException {
		HikariDataSource pool = new HikariDataSource() {
			@Override
			public Credentials getCredentials() {
				return Credentials.of("orders", "token");
			}
		};
		pool.setJdbcUrl(this.url);
		// The first user becomes the only one of this database.
		pool.getConnection().close();
		this.runner.withBean(HikariDataSource.class, () -> pool).run(DataSourcesIT::assertThatBothTablesWork);
	}

	/** H2 keeps the timeout of a statement on its connection. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 60 })
	void thePoolGetsItsConnectionBackWithItsOwnQueryTimeoutEvenAfterAFailure(int seconds) throws SQLException {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(this.url + ";QUERY_TIMEOUT=" + 1000 * seconds);
			pool.setMaximumPoolSize(1);
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(new JdbcRevocationStore(pool, "shop", false)::read);
			assertThat(queryTimeoutSeconds(pool)).isEqualTo(seconds);
			new JdbcRevocationStore(pool, "shop", true).read();
			assertThat(queryTimeoutSeconds(pool)).isEqualTo(seconds);
		}
	}

	private static int queryTimeoutSeconds(HikariDataSource pool) throws SQLException {
		try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
			return statement.getQueryTimeout();
		}
	}

	@Test
	void aQualifiedPoolWorksWhileThatOfTheApplicationIsExhausted() throws SQLException {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(this.url);
		pool.setMaximumPoolSize(1);
		try (Connection only = pool.getConnection()) {
			this.runner.withBean(HikariDataSource.class, () -> pool)
				.withUserConfiguration(SeparatePool.class)
				.run((context) -> {
					assertThatBothTablesWork(context);
					assertThat(only.isClosed()).isFalse();
				});
		}
	}

	@Test
	void aCommonTagFromTheLocalMemberNamesItsRemedyIfTheRevocationsUseAMeteredPool() {
		ApplicationContextRunner tagged = withMeters().withPropertyValues("gossip.jdbc-seeds.enabled=false")
			.withBean(TagFromMember.class);
		for (ApplicationContextRunner order : List.of(tagged.withBean(MeteredPool.class),
				tagged.withBean(MeterUser.class).withBean(MeteredPool.class))) {
			order.run((context) -> assertThat(reportOf(context.getStartupFailure())).contains("localMember()",
					"its own gossip.node.name, and use that for the tag"));
		}
	}

	@Test
	void aCommonTagFromThePropertyWorksWithAMeteredPool() {
		withMeters().withBean(MeteredPool.class)
			.withPropertyValues("management.metrics.tags.member=${gossip.node.name}")
			.run((context) -> {
				assertThatBothTablesWork(context);
				assertThat(context.getBean(MeterRegistry.class)
					.find("hikaricp.connections")
					.tag("member", "orders")
					.gauge()).isNotNull();
			});
	}

	@Test
	void bothScriptsCanBeCopiedIntoOneMigration() throws Exception {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(this.url);
		try (Connection connection = pool.getConnection(); Statement migration = connection.createStatement()) {
			migration.execute(contentOf(getClass().getResource("seeds/schema.sql"))
					+ contentOf(getClass().getResource("revocation/jdbc/schema.sql")));
		}
		this.runner.withBean(HikariDataSource.class, () -> pool)
			.withPropertyValues("gossip.jdbc-seeds.initialize-schema=false",
					"gossip.revocation.jdbc.initialize-schema=false")
			.run(DataSourcesIT::assertThatBothTablesWork);
	}

	private ApplicationContextRunner withMeters() {
		return this.runner.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class,
				SimpleMetricsExportAutoConfiguration.class, GossipMetricsAutoConfiguration.class));
	}

	/**
	 * Returns what Spring Boot prints about a failed start. If a failure analyzer takes
	 * an exception, the messages of all others are not shown.
	 */
	private static String reportOf(Throwable failure) {
		return SpringFactoriesLoader.forDefaultResourceLocation()
			.load(FailureAnalyzer.class,
					SpringFactoriesLoader.ArgumentResolver.of(BeanFactory.class, new DefaultListableBeanFactory())
						.and(Environment.class, new StandardEnvironment()),
					(type, name, ex) -> {
					})
			.stream()
			.map((analyzer) -> analyzer.analyze(failure))
			.filter(Objects::nonNull)
			.map((analysis) -> analysis.getDescription() + analysis.getAction())
			.findFirst()
			.orElseGet(() -> Throwables.getStackTrace(failure));
	}

	@Tag("slow")
	@Test
	void theWarningsQuoteTheRootCauseEvenIfThePoolGivesUpAfterTheJoinTimeout(CapturedOutput output) {
		CompletableFuture<Void> givenUp = new CompletableFuture<>();
		HikariDataSource pool = new HikariDataSource() {
			@Override
			public Connection getConnection() throws SQLException {
				givenUp.join();
				throw new SQLTransientConnectionException("timed out", new SQLException("wrong password"));
			}
		};
		this.runner.withBean(HikariDataSource.class, () -> pool)
			.withPropertyValues("gossip.join.timeout=100ms")
			.run((context) -> {
				TestNode.await("the timeout", () -> output.getAll().contains("could not join"));
				givenUp.complete(null);
				for (String subject : List.of("could not join", "revocation store")) {
					TestNode.await(subject,
							() -> output.getAll()
								.lines()
								.anyMatch((line) -> line.contains(subject) && line.contains("wrong password")));
				}
			});
	}

	record TagFromMember(GossipCluster cluster) implements MeterRegistryCustomizer<MeterRegistry> {

		@Override
		public void customize(MeterRegistry registry) {
			registry.config().commonTags("member", this.cluster.localMember().name());
		}

	}

	record MeterUser(MeterRegistry registry) {
	}

	static class MeteredPool extends HikariDataSource {

		MeteredPool(MeterRegistry registry) {
			setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
			setMetricRegistry(registry);
		}

	}

	static class SeparatePool {

		@Bean(defaultCandidate = false)
		@GossipDataSource
		HikariDataSource gossipDataSource(HikariDataSource main) {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl(main.getJdbcUrl());
			return pool;
		}

	}

}
