package bank;

import jakarta.persistence.CacheRetrieveMode;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A Spring cache above the cached entities. */
@Configuration(proxyBeanMethods = false)
@EnableCaching
class Balances {

	@PersistenceContext
	private EntityManager entityManager;

	@Bean
	static CacheManager cacheManager() {
		return new ConcurrentMapCacheManager();
	}

	// docs: CacheRetrieveMode.BYPASS

	@Cacheable("balances")
	public int balanceOfCachedEntity(long id) {
		return this.entityManager.find(Account.class, id).getBalance();
	}

	@CacheEvict(cacheNames = "balances", key = "#id")
	@Transactional(propagation = Propagation.REQUIRES_NEW)
	public void change(long id, int balance) {
		this.entityManager.find(Account.class, id).balance = balance;
	}

}
