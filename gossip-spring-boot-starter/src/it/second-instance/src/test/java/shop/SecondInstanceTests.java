package shop;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.gossip.ClusterJobs;
import io.gossip.GossipCluster;
import io.gossip.NodePhase;
import io.gossip.Subscription;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.SpringApplication;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Follows the guide "From one instance to several" with two instances and one database. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SecondInstanceTests {

	@AutoClose
	private static ConfigurableApplicationContext first;

	@AutoClose
	private static ConfigurableApplicationContext second;

	private final HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

	@BeforeAll
	@Timeout(180)
	static void start() {
		first = run("");
		GossipCluster cluster = first.getBean(GossipCluster.class);
		second = run(cluster.localMember().address().toString());
		await().forever().until(() -> cluster.view().instancesOf("shop").size() == 2);
	}

	private static ConfigurableApplicationContext run(String seed) {
		return SpringApplication.run(ShopApplication.class, "--spring.application.name=shop", "--gossip.seeds=" + seed,
				"--spring.datasource.url=jdbc:h2:mem:shop", "--server.address=127.0.0.1", "--server.port=0",
				"--server.shutdown=immediate", "--gossip.transport.port=0", "--gossip.join.timeout=1h",
				"--gossip.failure-detection.tolerated-pause=1m", "--gossip.leave.drain-delay=0s");
	}

	private static HttpRequest get(ConfigurableApplicationContext instance, String path) {
		String port = instance.getEnvironment().getProperty("local.server.port");
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
	}

	@Test
	void aSessionContinuesOnTheOtherInstance() throws Exception {
		assertThat(this.browser.send(get(first, "/visits"), BodyHandlers.ofString()).body()).isEqualTo("1");
		assertThat(this.browser.send(get(second, "/visits"), BodyHandlers.ofString()).body()).isEqualTo("2");
	}

	@Test
	void aCronJobFromCodeCanBeRescheduledAndRunsOnceForEachTime() {
		declareEverywhere("0 0 0 29 2 *").forEach(Subscription::close);
		declareEverywhere("* * * * * *");
		await().forever().until(() -> reports().size() >= 4);
		assertThat(reports()).doesNotHaveDuplicates().allMatch((time) -> time.getNano() == 0);
	}

	private static List<Subscription> declareEverywhere(String cron) {
		return Stream.of(first, second)
			.map((each) -> each.getBean(ShopApplication.class)
				.scheduleReport(each.getBean(ClusterJobs.class), cron, ZoneId.of("Europe/Berlin")))
			.toList();
	}

	private static List<Instant> reports() {
		return Stream.of(first, second).flatMap((each) -> each.getBean(ShopApplication.class).reports.stream()).toList();
	}

	@Test
	void besideTheClientOfRedisACacheIsLocalAndIsInvalidated() {
		Cache products = second.getBean(CacheManager.class).getCache("products");
		List<String> teas = new ArrayList<>();
		products.put("tea", teas);
		assertThat(products.get("tea").get()).isSameAs(teas);
		first.getBean(CacheManager.class).getCache("products").evict("tea");
		await().forever().until(() -> products.get("tea") == null);
	}

	@Test
	void theClientsOfBothInstancesGetEachEventOnce() throws Exception {
		List<Stream<String>> clients = List.of(listen(first), listen(second));
		List.of("tea", "rice").forEach(first.getBean(NewsController.class)::announce);
		clients.forEach((events) -> assertThat(events.limit(2)).containsExactly("tea", "rice"));
	}

	@Test
	void anInstanceThatHasNotJoinedServesItsOwnClients() throws Exception {
		try (ConfigurableApplicationContext alone = run("127.0.0.1:1")) {
			assertThat(alone.getBean(GossipNode.class).phase()).isEqualTo(NodePhase.JOINING);
			Stream<String> events = listen(alone);
			alone.getBean(NewsController.class).announce("tea");
			assertThat(events.limit(1)).containsExactly("tea");
		}
	}

	private Stream<String> listen(ConfigurableApplicationContext instance) throws Exception {
		return this.browser.send(get(instance, "/news"), BodyHandlers.ofLines())
			.body()
			.filter((line) -> line.startsWith("data:"))
			.map((line) -> line.substring("data:".length()).strip());
	}

}
