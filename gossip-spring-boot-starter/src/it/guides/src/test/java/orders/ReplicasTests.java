package orders;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;

import io.gossip.ClusterValues;
import io.gossip.GossipCluster;
import io.gossip.Ownership;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the guides with several replicas of one service.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReplicasTests {

	private final List<ConfigurableApplicationContext> replicas = new ArrayList<>();

	@AfterEach
	void stop() {
		this.replicas.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void aSingletonJobHasAnOwnerOnlyWhileThereIsAQuorum(CapturedOutput output) {
		start(3, "quorum");
		await(() -> owners() == 1);
		this.replicas.remove(2).close();
		await(() -> owners() == 0
				&& output.getOut().contains(
						"This instance runs no singleton jobs and owns no keys, because fewer than 3 instances"));
	}

	@Test
	void anEvictionAndAFeatureFlagReachTheOtherReplica() {
		start(2, "migration,flags");
		Caching reader = this.replicas.get(0).getBean(Caching.class);
		assertThat(reader.find("tea")).isSameAs(reader.find("tea"));
		this.replicas.get(1).getBean(Caching.class).update(new Price("tea", 350));
		await(() -> reader.find("tea").cents() == 350);

		String port = this.replicas.get(1).getEnvironment().getProperty("local.server.port");
		RestClient.create()
			.post()
			.uri(URI.create("http://127.0.0.1:" + port + "/actuator/gossipvalues/checkout.flow"))
			.body(Map.of("value", "new"))
			.retrieve()
			.toBodilessEntity();
		await(() -> this.replicas.get(0).getBean(ClusterValues.class).get("checkout.flow").isPresent());
	}

	private void start(int count, String profiles) {
		String seed = "";
		for (int i = 0; i < count; i++) {
			ConfigurableApplicationContext replica = SpringApplication.run(OrdersApplication.class,
					"--spring.profiles.active=" + profiles, "--server.port=0", "--gossip.seeds=" + seed,
					"--gossip.transport.bind-address=127.0.0.1", "--gossip.transport.port=0",
					"--gossip.leave.drain-delay=0s", "--SHOP_GOSSIP_KEY=" + key());
			this.replicas.add(replica);
			seed = replica.getBean(GossipCluster.class).localMember().address().toString();
		}
		await(() -> this.replicas.stream()
			.allMatch((replica) -> replica.getBean(GossipCluster.class).view().instancesOf("orders").size() == count));
	}

	private static String key() {
		byte[] key = new byte[32];
		new Random(1).nextBytes(key);
		return Base64.getEncoder().encodeToString(key);
	}

	private long owners() {
		return this.replicas.stream().filter((replica) -> replica.getBean(Ownership.class).owns("clean-up")).count();
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(Duration.ofSeconds(60)).until(condition);
	}

}
