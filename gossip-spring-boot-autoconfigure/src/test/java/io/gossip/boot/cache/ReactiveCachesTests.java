package io.gossip.boot.cache;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Methods that return a {@code Mono} or {@code Flux} have their transaction in its
 * context.
 */
class ReactiveCachesTests {

	private static final String NAMES = "--gossip.cache.names=prices";

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private final ConfigurableApplicationContext one = this.applications.start(Shop.class, NAMES);

	private final Prices prices = this.one.getBean(Prices.class);

	private final Cache other = this.applications.start(Shop.class, NAMES)
		.getBean(CacheManager.class)
		.getCache("prices");

	private final TransactionalOperator transaction = TransactionalOperator.create(new NoTransactions());

	private final Sinks.Empty<Void> rest = Sinks.empty();

	private boolean isCachedElsewhere() {
		this.applications.run(1);
		return this.other.get("tea") != null;
	}

	private Mono<Void> change(String kind) {
		return switch (kind) {
			case "mono" -> this.prices.evict("tea");
			case "flux" -> this.prices.evictMany("tea").then();
			case "put" -> this.prices.replace("tea").then();
			default -> this.prices.evictFirst("tea");
		};
	}

	@ParameterizedTest
	@ValueSource(strings = { "mono", "flux", "put", "before" })
	void aValueThatIsLoadedBeforeTheCommitIsEvictedAfterIt(String kind) {
		change(kind).then(this.rest.asMono()).as(this.transaction::transactional).subscribe();
		this.applications.run(1);
		this.other.get("tea", () -> 1);
		assertThat(isCachedElsewhere()).isTrue();
		this.rest.tryEmitEmpty();
		assertThat(isCachedElsewhere()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "mono", "flux", "put" })
	void aChangeIsAlsoSentAfterARollbackAndWithoutATransaction(String kind) {
		this.other.put("tea", 1);
		change(kind).then(Mono.error(new IllegalStateException("planted")))
			.as(this.transaction::transactional)
			.onErrorComplete()
			.block();
		assertThat(isCachedElsewhere()).isFalse();
		this.other.put("tea", 1);
		change(kind).block();
		assertThat(isCachedElsewhere()).isFalse();
	}

	@Test
	void anActionThatFailsAtTheEndOfATransactionDoesNotSkipTheNext() {
		ReactiveCompletion completion = new ReactiveCompletion();
		((Mono<?>) completion.follow(this.rest.asMono())).as(this.transaction::transactional).subscribe();
		completion.defer(() -> {
			throw new IllegalStateException("planted");
		});
		completion.defer(() -> this.other.evict("tea"));
		this.other.put("tea", 1);
		this.rest.tryEmitEmpty();
		assertThat(isCachedElsewhere()).isFalse();
	}

	@Test
	void ofTwoLoadsThatOverlapAnEvictionNeitherIsKept() {
		this.prices.find("tea", this.rest.asMono()).subscribe();
		this.prices.find("tea", this.rest.asMono()).subscribe();
		this.other.evict("tea");
		this.applications.run(1);
		this.rest.tryEmitEmpty();
		assertThat(this.one.getBean(CacheManager.class).getCache("prices").get("tea")).isNull();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipCacheAutoConfiguration.class)
	@EnableCaching
	@Import(Prices.class)
	static class Shop {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

	}

	static class Prices {

		@Cacheable(cacheNames = "prices", key = "#p0")
		public Mono<Integer> find(String item, Mono<Void> database) {
			return database.thenReturn(1);
		}

		@CacheEvict("prices")
		public Mono<Void> evict(String item) {
			return Mono.empty();
		}

		@CacheEvict("prices")
		public Flux<Integer> evictMany(String item) {
			return Flux.just(1, 2);
		}

		@CacheEvict(cacheNames = "prices", beforeInvocation = true)
		public Mono<Void> evictFirst(String item) {
			return Mono.empty();
		}

		@CachePut("prices")
		public Mono<Integer> replace(String item) {
			return Mono.just(2);
		}

	}

	/** Begins and ends transactions that change nothing. */
	@SuppressWarnings("serial")
	static class NoTransactions extends AbstractReactiveTransactionManager {

		@Override
		protected Object doGetTransaction(TransactionSynchronizationManager manager) {
			return this;
		}

		@Override
		protected Mono<Void> doBegin(TransactionSynchronizationManager manager, Object transaction,
				TransactionDefinition definition) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.empty();
		}

	}

}
