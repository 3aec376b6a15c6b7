package shop;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import support.Instances;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;

import static support.Instances.await;

/** Two instances of one service that share their caches. */
final class TwoInstances implements AutoCloseable {

	final ConfigurableApplicationContext one;

	final ConfigurableApplicationContext two;

	private final Instances instances;

	TwoInstances(Class<?> application, String... arguments) {
		this.instances = new Instances(application, arguments);
		this.one = this.instances.join("shop");
		this.two = this.instances.join("shop");
	}

	static Cache cache(ConfigurableApplicationContext instance, String name) {
		return instance.getBean(CacheManager.class).getCache(name);
	}

	/** Evictions arrive in order. It takes two markers, because a clear that is under way may remove the first. */
	void awaitEvictions(String name) {
		for (ConfigurableApplicationContext sender : List.of(this.one, this.one, this.two, this.two)) {
			Cache receiver = cache((sender == this.one) ? this.two : this.one, name);
			String marker = UUID.randomUUID().toString();
			receiver.putIfAbsent(marker, 0);
			// A transaction of this thread would hold the marker back.
			CompletableFuture.runAsync(() -> cache(sender, name).evict(marker)).join();
			await().until(() -> receiver.get(marker) == null);
		}
	}

	@Override
	public void close() {
		this.instances.close();
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Shop {

	}

}
