package orders;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.gossip.ClusterValues;
import orders.Sharing.SearchRollout;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the recipes of the guide to feature flags. */
class FlagsTests {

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
	void theDatabaseGivesAValueToTheNextInstance() {
		try (ConfigurableApplicationContext first = start()) {
			first.getBean(ClusterValues.class).put("new-search.percent", "5");
		}
		try (ConfigurableApplicationContext next = start()) {
			assertThat(next.getBean(ClusterValues.class).get("new-search.percent")).contains("5");
		}
	}

	private static List<String> included(int percent) {
		SearchRollout rollout = new SearchRollout(percent, null);
		return IntStream.range(0, 10_000).mapToObj((i) -> "tenant-" + i).filter(rollout::includes).toList();
	}

	private static ConfigurableApplicationContext start() {
		return SpringApplication.run(OrdersApplication.class, "--spring.profiles.active=jdbc-values", "--server.port=0",
				"--gossip.seeds=", "--gossip.transport.port=0", "--gossip.leave.drain-delay=0s",
				"--spring.datasource.url=jdbc:h2:mem:flags;DB_CLOSE_DELAY=-1");
	}

}
