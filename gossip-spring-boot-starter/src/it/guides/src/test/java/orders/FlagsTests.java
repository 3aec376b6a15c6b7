package orders;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.gossip.ClusterValues;
import io.gossip.boot.TypedValues;
import orders.Sharing.CheckoutSettings;
import orders.Sharing.SearchRollout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the recipes of the guide to feature flags. */
class FlagsTests {

	private static final String DATABASE = "--spring.datasource.url=jdbc:h2:mem:flags;DB_CLOSE_DELAY=-1";

	@Test
	void aRolloutReachesItsShareOfTheTenantsAndKeepsThemWhenItGrows() {
		assertThat(included(0)).isEmpty();
		assertThat(included(5)).hasSizeBetween(400, 600).isSubsetOf(included(25));
		assertThat(included(25)).hasSizeBetween(2_300, 2_700);
		assertThat(included(100)).hasSize(10_000);
	}

	@Test
	void aTenantCanBeDecidedForItself() {
		assertThat(new SearchRollout(0, Map.of("acme", true)).includes("acme")).isTrue();
		assertThat(new SearchRollout(100, Map.of("acme", false)).includes("acme")).isFalse();
	}

	@Test
	void aPercentageOutsideItsRangeIsRefusedEvenAsTheFirstValue() {
		try (ConfigurableApplicationContext context = start("flags", "--gossip.values.store=memory")) {
			Supplier<SearchRollout> rollout = context.getBean(TypedValues.class).bind("new-search", SearchRollout.class);
			Function<String, Integer> post = (percent) -> RestClient.create()
				.post()
				.uri("http://127.0.0.1:{port}/actuator/gossipvalues/new-search.percent",
						context.getEnvironment().getProperty("local.server.port"))
				.body(Map.of("value", percent))
				.exchange((request, response) -> response.getStatusCode().value());
			assertThat(List.of("250", "-1", "101", "0", "100", "25").stream().map(post))
				.containsExactly(400, 400, 400, 204, 204, 204);
			context.getBean(ClusterValues.class).put("new-search.percent", "250");
			assertThat(rollout.get().percent()).isEqualTo(25);
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, true, true", "false, true, false", "true, false, false" })
	void duringAMigrationEitherOffStopsTheFeature(boolean oldTool, boolean clusterValue, boolean expected) {
		var checkout = new MigratingCheckout((flag) -> oldTool, () -> new CheckoutSettings("new", clusterValue, 0));
		assertThat(checkout.isExpress()).isEqualTo(expected);
	}

	@Test
	void theDatabaseGivesAValueToTheNextInstance() {
		try (ConfigurableApplicationContext first = start("jdbc-values", DATABASE)) {
			first.getBean(ClusterValues.class).put("new-search.percent", "5");
		}
		try (ConfigurableApplicationContext next = start("jdbc-values", DATABASE)) {
			assertThat(next.getBean(ClusterValues.class).get("new-search.percent")).contains("5");
		}
	}

	private static List<String> included(int percent) {
		SearchRollout rollout = new SearchRollout(percent, null);
		return IntStream.range(0, 10_000).mapToObj((i) -> "tenant-" + i).filter(rollout::includes).toList();
	}

	private static ConfigurableApplicationContext start(String profile, String argument) {
		return SpringApplication.run(OrdersApplication.class, "--spring.profiles.active=" + profile, "--server.port=0",
				"--gossip.seeds=", "--gossip.transport.port=0", "--gossip.leave.drain-delay=0s", argument);
	}

}
