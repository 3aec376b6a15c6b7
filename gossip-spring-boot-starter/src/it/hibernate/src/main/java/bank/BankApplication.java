package bank;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.context.annotation.Bean;

@SpringBootApplication(proxyBeanMethods = false)
class BankApplication {

	/** JCache would otherwise give all instances in a JVM the same caches. */
	@Bean
	HibernatePropertiesCustomizer cacheManagerOfThisInstance() {
		return (properties) -> properties.put("hibernate.javax.cache.cache_manager",
				new CaffeineCachingProvider().getCacheManager());
	}

}
