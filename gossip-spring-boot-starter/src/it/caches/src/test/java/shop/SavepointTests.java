package shop;

import java.util.function.BiConsumer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static shop.TwoInstances.cache;

/** Puts in nested transactions of a real database, with and without a transaction-aware manager. */
@ParameterizedClass
@ValueSource(booleans = { false, true })
class SavepointTests {

	private static final int OLD = 300;

	private static final int NEW = 350;

	private static TwoInstances shop;

	private static volatile boolean isEvictionFailing;

	@Parameter
	boolean isAware;

	private final Cache one = cache(shop.one, "prices");

	private final Cache two = cache(shop.two, "prices");

	private final JdbcTemplate jdbc = shop.one.getBean(JdbcTemplate.class);

	@BeforeParameterizedClassInvocation
	static void start(boolean isAware) {
		shop = new TwoInstances(Application.class, "--aware=" + isAware);
		shop.one.getBean(JdbcTemplate.class).execute("create table prices (cents int) as select 0");
	}

	@AfterParameterizedClassInvocation(injectArguments = false)
	static void stop() {
		shop.close();
	}

	@BeforeEach
	void storeTheOldPrice() {
		this.jdbc.update("update prices set cents = ?", OLD);
	}

	@ParameterizedTest
	@EnumSource
	void aPutThatIsRolledBackToASavepointIsGoneAtOnceAndAfterTheCommit(Put put) {
		String key = "rolled back " + put;
		inTransaction(() -> {
			inSavepoint(/* isRolledBack= */ true, () -> put.action.accept(this, key));
			assertThat(this.one.get(key)).isNull();
		});
		assertThat(row()).isEqualTo(OLD);
		assertThat(this.one.get(key)).isNull();
	}

	@ParameterizedTest
	@EnumSource
	void aPutWhoseSavepointIsReleasedEndsLikeOneOfTheOuterTransaction(Put put) {
		String key = "released " + put;
		this.two.putIfAbsent(key, OLD);
		inTransaction(() -> {
			inSavepoint(/* isRolledBack= */ false, () -> put.action.accept(this, key));
			shop.awaitEvictions("prices");
			assertThat(this.two.get(key, Integer.class)).isEqualTo(OLD);
		});
		shop.awaitEvictions("prices");
		assertThat(row()).isEqualTo(NEW);
		assertThat(this.one.get(key, Integer.class)).isEqualTo((put != Put.ANNOTATION || this.isAware) ? NEW : null);
		assertThat(this.two.get(key, Integer.class)).isEqualTo((put == Put.FILL) ? OLD : null);
	}

	@Test
	void aChangeBeforeTheSavepointIsEvictedAtItsRollbackAndAgainAtTheCommit() {
		this.two.putIfAbsent("before", OLD);
		inTransaction(() -> {
			this.one.put("before", NEW);
			inSavepoint(/* isRolledBack= */ true, Thread::onSpinWait);
			shop.awaitEvictions("prices");
			assertThat(this.two.get("before")).isNull();
			this.two.putIfAbsent("before", OLD);
		});
		shop.awaitEvictions("prices");
		assertThat(this.one.get("before")).isNull();
		assertThat(this.two.get("before")).isNull();
	}

	@Test
	void aChangeAfterTheRollbackIsKept() {
		inTransaction(() -> {
			inSavepoint(/* isRolledBack= */ true, () -> this.one.put("other", NEW));
			this.one.put("after", NEW);
		});
		assertThat(this.one.get("after", Integer.class)).isEqualTo(NEW);
	}

	@Test
	void anEvictionThatFailsDoesNotPreventTheRollback() {
		inTransaction(() -> {
			try {
				inSavepoint(/* isRolledBack= */ true, () -> {
					this.one.put("failing", NEW);
					isEvictionFailing = true;
				});
			}
			finally {
				isEvictionFailing = false;
			}
		});
		assertThat(row()).isEqualTo(OLD);
		assertThat(this.one.get("failing")).isNull();
	}

	private int row() {
		return this.jdbc.queryForObject("select cents from prices", Integer.class);
	}

	private void inTransaction(Runnable work) {
		shop.one.getBean(TransactionTemplate.class).executeWithoutResult((status) -> work.run());
	}

	/** Saves the new price in a nested transaction, and then uses the cache. */
	private void inSavepoint(boolean isRolledBack, Runnable work) {
		TransactionTemplate nested = new TransactionTemplate(shop.one.getBean(PlatformTransactionManager.class));
		nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		nested.executeWithoutResult((status) -> {
			assertThat(status.hasSavepoint()).isTrue();
			this.jdbc.update("update prices set cents = ?", NEW);
			work.run();
			if (isRolledBack) {
				status.setRollbackOnly();
			}
		});
	}

	enum Put {

		CHANGE((test, key) -> test.one.put(key, NEW)),

		FILL((test, key) -> {
			assertThat(test.one.get(key)).isNull();
			test.one.put(key, test.row());
		}),

		ANNOTATION((test, key) -> shop.one.getBean(Annotated.class).replace(key));

		private final BiConsumer<SavepointTests, String> action;

		Put(BiConsumer<SavepointTests, String> action) {
			this.action = action;
		}

	}

	static class Annotated {

		@CachePut("prices")
		public int replace(String item) {
			return NEW;
		}

	}

	@Import(Annotated.class)
	static class Application extends TwoInstances.Shop {

		@Bean
		CacheManager cacheManager(@Value("${aware}") boolean isAware) {
			CacheManager manager = new CaffeineCacheManager() {

				@Override
				protected Cache createCaffeineCache(String name) {
					return new CaffeineCache(name, createNativeCaffeineCache(name)) {

						@Override
						public void evict(Object key) {
							if (isEvictionFailing) {
								throw new IllegalStateException("The cache is down");
							}
							super.evict(key);
						}

					};
				}

			};
			return isAware ? new TransactionAwareCacheManagerProxy(manager) : manager;
		}

	}

}
