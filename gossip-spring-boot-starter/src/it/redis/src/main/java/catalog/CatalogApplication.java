package catalog;

import java.time.Duration;
import java.util.List;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;

@SpringBootApplication(proxyBeanMethods = false)
@EnableCaching
class CatalogApplication implements CachingConfigurer {

	@Override
	public CacheErrorHandler errorHandler() {
		return new LoggingCacheErrorHandler();
	}

	@Bean
	CaffeineCacheManager local() {
		return new CaffeineCacheManager();
	}

	@Bean
	RedisCacheManager remote(RedisConnectionFactory connectionFactory, @Value("${default-writer:false}") boolean isControl) {
		// docs: immediateWrites()
		return isControl ? RedisCacheManager.create(connectionFactory) : remote;
	}

	@Bean
	@Primary
	CacheManager twoLevels(CaffeineCacheManager local, RedisCacheManager remote) {
		SimpleCacheManager manager = new SimpleCacheManager();
		manager.setCaches(List.of(new TwoLevelCache(local.getCache("prices"), remote.getCache("prices")), local.getCache("offers")));
		return manager;
	}

}
