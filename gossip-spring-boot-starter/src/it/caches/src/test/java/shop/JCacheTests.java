package shop;

import java.net.URISyntaxException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import javax.cache.Cache.Entry;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheWriter;

import io.gossip.config.InvalidSettingException;
import org.ehcache.jsr107.EhcacheCachingProvider;
import org.ehcache.spi.loaderwriter.CacheLoaderWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static shop.TwoInstances.cache;
import static support.Instances.await;

/** Which caches of Ehcache can be listed. Its manager always has all of them. */
class JCacheTests {

	private static final Map<Object, Object> ROWS = new ConcurrentHashMap<>();

	private static TwoInstances start(String names, String... more) {
		return new TwoInstances(Application.class,
				Stream.concat(Stream.of("--gossip.cache.names=" + names), Stream.of(more)).toArray(String[]::new));
	}

	@BeforeEach
	void storeARow() {
		ROWS.put("tea", 300);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aWriteThroughCacheFailsTheStartAndKeepsItsRows(boolean isAware) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> start("read-through,write-through", "--aware=" + isAware).close())
			.withMessageContainingAll("'write-through'", "would delete", "Turn write-through off");
		assertThat(ROWS).containsEntry("tea", 300);
	}

	@Test
	void aReadThroughCacheWithoutAWriterIsShared() {
		try (TwoInstances shop = start("read-through")) {
			assertThat(cache(shop.two, "read-through").get("tea", Integer.class)).isEqualTo(300);
			ROWS.put("tea", 350);
			assertThat(cache(shop.two, "read-through").get("tea", Integer.class)).isEqualTo(300);
			cache(shop.one, "read-through").put("tea", 350);
			await().until(() -> cache(shop.two, "read-through").get("tea", Integer.class) == 350);
		}
	}

	@Test
	void aCacheFromXmlIsSharedAlthoughItHasNoCompleteConfiguration() {
		try (TwoInstances shop = start("xml")) {
			cache(shop.two, "xml").putIfAbsent("tea", 300);
			cache(shop.one, "xml").put("tea", 350);
			await().until(() -> cache(shop.two, "xml").get("tea") == null);
		}
	}

	@Test
	void aWriterFromXmlIsNotSeenAndDeletesTheRowAsTheGuideWarns() {
		try (TwoInstances shop = start("xml-with-writer")) {
			cache(shop.one, "xml-with-writer").put("tea", 350);
			await().until(() -> !ROWS.containsKey("tea"));
		}
	}

	static class Application extends TwoInstances.Shop {

		/** A provider of its own keeps the instances in this JVM apart. */
		@Bean
		CacheManager ehcache() throws URISyntaxException {
			CacheManager manager = new EhcacheCachingProvider()
				.getCacheManager(getClass().getResource("/ehcache.xml").toURI(), getClass().getClassLoader());
			manager.createCache("read-through",
					new MutableConfiguration<>().setReadThrough(true).setCacheLoaderFactory(Rows::new));
			manager.createCache("write-through",
					new MutableConfiguration<>().setWriteThrough(true).setCacheWriterFactory(Rows::new));
			return manager;
		}

		@Bean
		JCacheCacheManager cacheManager(CacheManager ehcache, @Value("${aware:false}") boolean isAware) {
			JCacheCacheManager manager = new JCacheCacheManager(ehcache);
			manager.setTransactionAware(isAware);
			return manager;
		}

	}

	static class Rows implements CacheLoader<Object, Object>, CacheWriter<Object, Object> {

		@Override
		public Object load(Object key) {
			return ROWS.get(key);
		}

		@Override
		public Map<Object, Object> loadAll(Iterable<?> keys) {
			Map<Object, Object> found = new HashMap<>();
			keys.forEach((key) -> found.put(key, load(key)));
			return found;
		}

		@Override
		public void write(Entry<?, ?> entry) {
			ROWS.put(entry.getKey(), entry.getValue());
		}

		@Override
		public void writeAll(Collection<Entry<?, ?>> entries) {
			entries.forEach(this::write);
		}

		@Override
		public void delete(Object key) {
			ROWS.remove(key);
		}

		@Override
		public void deleteAll(Collection<?> keys) {
			keys.forEach(this::delete);
		}

	}

	public static class EhcacheRows implements CacheLoaderWriter<Object, Object> {

		@Override
		public Object load(Object key) {
			return ROWS.get(key);
		}

		@Override
		public void write(Object key, Object value) {
			ROWS.put(key, value);
		}

		@Override
		public void delete(Object key) {
			ROWS.remove(key);
		}

	}

}
