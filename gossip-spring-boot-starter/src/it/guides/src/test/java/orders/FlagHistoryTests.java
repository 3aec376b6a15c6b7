package orders;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.gossip.ClusterValues;
import io.gossip.GossipCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests the recipe "Keep a history of changes". */
@ExtendWith(OutputCaptureExtension.class)
class FlagHistoryTests {

	private static final Duration DEADLINE = Duration.ofSeconds(30);

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	private final JdbcClient database = JdbcClient.create(new DriverManagerDataSource(this.url, "sa", ""));

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	@AfterEach
	void stop() {
		this.instances.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void severalInstancesWriteOneRowForEachChangeWithThePreviousValueAndTheUser(CapturedOutput log) {
		ClusterValues values = start().getBean(ClusterValues.class);
		values.put("checkout.flow", "old");
		// The same text with a later time is no change, but the next instance hears of it.
		values.put("checkout.flow", "old");
		ConfigurableApplicationContext second = start();
		RestClient.create()
			.post()
			.uri("http://127.0.0.1:{port}/actuator/gossipvalues/checkout.flow",
					second.getEnvironment().getProperty("local.server.port"))
			.headers((headers) -> headers.setBasicAuth("alice", "secret"))
			.body(Map.of("value", "new"))
			.retrieve()
			.toBodilessEntity();
		await().atMost(DEADLINE).until(() -> values.get("checkout.flow").orElseThrow().equals("new"));
		values.remove("checkout.flow");
		await().atMost(DEADLINE).until(() -> second.getBean(ClusterValues.class).all().isEmpty());
		stop();
		assertThat(history()).containsExactly("null > old by null", "old > new by alice", "new > null by null");
		assertThat(log).doesNotContain("Cannot save the change", "The history cannot hold");
	}

	@Test
	void anOutageDelaysNoOtherListenerAndLosesNoRow(CapturedOutput log) throws SQLException {
		ConfigurableApplicationContext instance = start("--spring.datasource.hikari.maximum-pool-size=1",
				"--spring.datasource.hikari.connection-timeout=250");
		List<String> heard = new CopyOnWriteArrayList<>();
		instance.getBean(ClusterValues.class).subscribe((change) -> heard.add(change.newValue()));
		try (Connection onlyConnection = instance.getBean(DataSource.class).getConnection()) {
			instance.getBean(ClusterValues.class).put("checkout.flow", "old");
			await().atMost(DEADLINE).until(() -> log.getOut().contains("Cannot save the change of checkout.flow"));
			instance.getBean(ClusterValues.class).put("checkout.flow", "new");
			await().atMost(DEADLINE).until(() -> heard.contains("new"));
			assertThat(history()).isEmpty();
		}
		await().atMost(DEADLINE).until(this::history, List.of("null > old by null", "old > new by null")::equals);
	}

	@Test
	void aRowThatTheTableRejectsDoesNotHoldBackTheNext() {
		ClusterValues values = start("--spring.main.lazy-initialization=true").getBean(ClusterValues.class);
		this.database.sql("ALTER TABLE flag_history ADD CHECK (new_value <> 'unfit')").update();
		values.put("checkout.flow", "unfit");
		values.put("checkout.flow", "new");
		await().atMost(DEADLINE).until(this::history, List.of("unfit > new by null")::equals);
	}

	private List<String> history() {
		return this.database.sql("SELECT old_value, new_value, changed_by FROM flag_history ORDER BY changed_at")
			.query((row, index) -> row.getString(1) + " > " + row.getString(2) + " by " + row.getString(3))
			.list();
	}

	private ConfigurableApplicationContext start(String... arguments) {
		String seed = this.instances.isEmpty() ? ""
				: this.instances.get(0).getBean(GossipCluster.class).localMember().address().toString();
		Stream<String> common = Stream.of("--spring.profiles.active=flags,documented-security", "--server.port=0",
				"--gossip.seeds=" + seed, "--gossip.transport.bind-address=127.0.0.1", "--gossip.transport.port=0",
				"--gossip.leave.drain-delay=0s", "--gossip.values.store=memory", "--spring.datasource.url=" + this.url,
				"--spring.datasource.hikari.auto-commit=false", "--spring.security.user.name=alice",
				"--spring.security.user.password=secret", "--spring.security.user.roles=CLUSTER_OPERATOR");
		ConfigurableApplicationContext instance = SpringApplication.run(OrdersApplication.class,
				Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
		this.instances.add(instance);
		return instance;
	}

}
