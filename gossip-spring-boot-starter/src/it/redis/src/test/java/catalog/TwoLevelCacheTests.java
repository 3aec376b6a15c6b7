package catalog;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import io.gossip.testing.ChildProcess;
import io.r2dbc.spi.ConnectionFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import support.Instances;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static support.Instances.await;

/** Tests the recipe with a real Redis, which holds writes back so that a read overtakes a deletion every time. */
class TwoLevelCacheTests {

	private static final int OLD = 300;

	private static final int NEW = 350;

	@TempDir
	private static Path folder;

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
		startRedis();
		instances = new Instances(CatalogApplication.class, "--spring.data.redis.url=redis://127.0.0.1:" + port);
		// These must outlast the writes that the tests hold back.
		String timeout = "--spring.data.redis.timeout=2m";
		reader = instances.join("catalog", timeout);
		writer = instances.join("catalog", timeout);
		control = instances.join("catalog", timeout, "--default-writer=true");
	}

	private static void startRedis() {
		server = ChildProcess.command("redis-server", "--bind", "127.0.0.1", "--port", port, "--save", "")
			.directory(folder)
			.start();
		server.awaitOutput("Ready to accept connections");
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

	@Test
	void whileRedisIsDownEveryChangeEvictsTheLocalLevelsButRedisReturnsWithTheOldValue() {
		// This instance has no connection yet, so its calls fail at once instead of waiting for their timeout.
		try (ConfigurableApplicationContext changer = instances.join("catalog")) {
			redis("SAVE");
			server.stop();
			try {
				assertThatEveryChangeEvictsTheLocalLevels(changer);
			}
			finally {
				startRedis();
			}
		}
		assertThat(read()).isEqualTo(OLD);
	}

	@Test
	void anEvictionGivesUpOnASilentRedisAfterTheTimeoutOfTheRecipe() {
		try (ConfigurableApplicationContext changer = instances.join("catalog")) {
			Cache twoLevels = changer.getBean(CacheManager.class).getCache("prices");
			redis("CLIENT", "PAUSE", "120000", "WRITE");
			assertThatRuntimeException().isThrownBy(() -> twoLevels.evict("tea"))
				.withStackTraceContaining("timed out after 2 second");
			await().until(() -> localLevel(reader).get("tea") == null);
		}
	}

	private static void assertThatEveryChangeEvictsTheLocalLevels(ConfigurableApplicationContext changer) {
		Prices prices = changer.getBean(Prices.class);
		Cache twoLevels = changer.getBean(CacheManager.class).getCache("prices");
		Cache offers = reader.getBean(CacheManager.class).getCache("offers");
		Map<String, Runnable> changes = new LinkedHashMap<>();
		changes.put("evict", () -> prices.evict("tea"));
		changes.put("evict first", () -> prices.evictFirst("tea"));
		changes.put("put", () -> prices.replace("tea", NEW));
		changes.put("clear", prices::clear);
		changes.put("direct", () -> assertThatRuntimeException().isThrownBy(() -> twoLevels.evict("tea")));
		Map.copyOf(changes).forEach((name, change) -> changes.put(name + " in a transaction",
				() -> changer.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
					change.run();
					// As if it had loaded the price again before the commit
					localLevel(reader).put("tea", OLD);
				})));
		TransactionalOperator reactive = TransactionalOperator
			.create(new R2dbcTransactionManager(ConnectionFactories.get("r2dbc:h2:mem:///catalog")));
		changes.put("reactive", () -> reactive.transactional(prices.evictBoth("tea")).block());
		offers.put("tea", OLD);
		assertSoftly((softly) -> changes.forEach((name, change) -> {
			List<Cache> levels = List.of(localLevel(changer), localLevel(reader));
			levels.forEach((level) -> level.put("tea", OLD));
			change.run();
			awaitEvictions(changer);
			softly.assertThat(levels).as(name).allMatch((level) -> level.get("tea") == null);
		}));
		await().until(() -> offers.get("tea") == null);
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
