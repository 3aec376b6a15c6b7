package catalog;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import support.Instances;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static support.Instances.await;

/** Tests the recipe with a real Redis, which holds writes back so that a read overtakes a deletion every time. */
class TwoLevelCacheTests {

	private static final int OLD = 300;

	private static final int NEW = 350;

	private static String port;

	private static ChildProcess server;

	private static Instances instances;

	private static ConfigurableApplicationContext writer;

	private static ConfigurableApplicationContext reader;

	private static ConfigurableApplicationContext control;

	@BeforeAll
	static void start() throws IOException {
		ChildProcess.require("redis-server");
		try (ServerSocket unused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			port = String.valueOf(unused.getLocalPort());
		}
		server = ChildProcess.command("redis-server", "--bind", "127.0.0.1", "--port", port, "--save", "").start();
		server.awaitOutput("Ready to accept connections");
		instances = new Instances(CatalogApplication.class, "--spring.data.redis.url=redis://127.0.0.1:" + port);
		reader = instances.join("catalog");
		writer = instances.join("catalog");
		control = instances.join("catalog", "--default-writer=true");
	}

	@AfterAll
	static void stop() {
		try (ChildProcess redis = server; Instances all = instances) {
			// Closes those that have started, the instances first.
		}
	}

	@BeforeEach
	void cacheTheOldPrice() {
		redis("CLIENT", "UNPAUSE");
		reader.getBean(Prices.class).evict("tea");
		assertThat(reader.getBean(Prices.class).find("tea", OLD)).isEqualTo(OLD);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aReadWhileRedisIsDeletingKeepsNothingStale(boolean isClear) {
		CompletableFuture<Void> change = beginChange(writer, isClear);
		readBeforeTheDeletion(writer);
		change.join();
		awaitEvictions(writer);
		assertThat(read()).isEqualTo(NEW);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void withoutImmediateWritesThatReadStaysStale(boolean isClear) {
		beginChange(control, isClear).join();
		readBeforeTheDeletion(control);
		awaitEvictions(control);
		assertThat(read()).isEqualTo(OLD);
	}

	@Test
	void aValueThatIsLoadedBetweenAnEvictionAndItsCommitStaysInNeitherLevel() {
		Prices prices = writer.getBean(Prices.class);
		writer.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
			prices.evict("tea");
			CompletableFuture.runAsync(() -> prices.find("tea", OLD)).join();
		});
		awaitEvictions(writer);
		assertThat(read()).isEqualTo(NEW);
	}

	@Test
	void aPutThatIsRolledBackStaysInNeitherLevel() {
		writer.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
			writer.getBean(Prices.class).replace("tea", NEW);
			status.setRollbackOnly();
		});
		awaitEvictions(writer);
		assertThat(reader.getBean(Prices.class).find("tea", OLD)).isEqualTo(OLD);
		assertThat(writer.getBean(Prices.class).find("tea", OLD)).isEqualTo(OLD);
	}

	private static CompletableFuture<Void> beginChange(ConfigurableApplicationContext instance, boolean isClear) {
		Prices prices = instance.getBean(Prices.class);
		redis("CLIENT", "PAUSE", "120000", "WRITE");
		CompletableFuture<Void> change = CompletableFuture.runAsync(isClear ? prices::clear : () -> prices.evict("tea"));
		await().until(() -> redis("INFO", "clients").contains("blocked_clients:1"));
		return change;
	}

	private static void readBeforeTheDeletion(ConfigurableApplicationContext changer) {
		awaitEvictions(changer);
		assertThat(read()).isEqualTo(OLD);
		redis("CLIENT", "UNPAUSE");
		await().until(() -> redis("DBSIZE").strip().equals("0"));
	}

	private static int read() {
		return reader.getBean(Prices.class).find("tea", NEW);
	}

	/** Evictions arrive in order. It takes two markers, because a clear that is under way may remove the first. */
	private static void awaitEvictions(ConfigurableApplicationContext sender) {
		for (int i = 0; i < 2; i++) {
			UUID marker = UUID.randomUUID();
			localLevel(reader).put(marker, 0);
			localLevel(sender).evict(marker);
			await().until(() -> localLevel(reader).get(marker) == null);
		}
	}

	private static Cache localLevel(ConfigurableApplicationContext instance) {
		return instance.getBean("local", CacheManager.class).getCache("prices");
	}

	private static String redis(String... command) {
		return ChildProcess.command("redis-cli", "-p", port).arguments(command).run();
	}

}
