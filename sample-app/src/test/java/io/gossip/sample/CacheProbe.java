package io.gossip.sample;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.EventListener;

/**
 * An instance that evicts 1,000 keys a second while it reads other keys, which nobody
 * evicts. It prints its figures when it stops. It has no stereotype, so that the sample
 * does not find it.
 */
@EnableAutoConfiguration
@EnableCaching
class CacheProbe implements SmartLifecycle {

	static final String UNDER_LOAD = " has evicted 10,000 keys";

	private static final int STABLE_KEYS = 2000;

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	private final Queue<Long> latencyMicros = new ConcurrentLinkedQueue<>();

	private final AtomicInteger sent = new AtomicInteger();

	private final AtomicInteger loads = new AtomicInteger();

	private final ApplicationContext context;

	private final String name;

	CacheProbe(ApplicationContext context) {
		this.context = context;
		this.name = context.getEnvironment().getRequiredProperty("gossip.node.name");
	}

	public static void main(String[] args) {
		SpringApplication.run(CacheProbe.class, args);
	}

	private static long nowMicros() {
		return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
	}

	@Bean
	@Primary
	CacheManager cacheManager() {
		SimpleCacheManager manager = new SimpleCacheManager();
		manager.setCaches(List.of(new CaffeineCache("prices", Caffeine.newBuilder().build()) {

			@Override
			public void evict(Object key) {
				super.evict(key);
				// The first seconds of a process measure its compiler.
				if (key instanceof Change change && !change.origin.equals(CacheProbe.this.name) && change.isWarm
						&& isWarm()) {
					CacheProbe.this.latencyMicros.add(nowMicros() - change.micros);
				}
			}

		}));
		return manager;
	}

	private boolean isWarm() {
		return this.sent.get() >= STABLE_KEYS;
	}

	@EventListener(ApplicationReadyEvent.class)
	void beginLoad() {
		Cache cache = Objects.requireNonNull(this.context.getBean(CacheManager.class).getCache("prices"));
		cache.get(new Change(this.name, 0, false));
		var unused = this.timer.scheduleAtFixedRate(() -> {
			cache.evict(new Change(this.name, nowMicros(), isWarm()));
			cache.get(this.sent.get() % STABLE_KEYS, this.loads::incrementAndGet);
			if (this.sent.incrementAndGet() == 10_000) {
				System.out.println(this.name + UNDER_LOAD);
			}
		}, 0, 1, TimeUnit.MILLISECONDS);
	}

	/** Stops with the web server, while the node is still a member. */
	@Override
	public int getPhase() {
		return 0;
	}

	@Override
	public void start() {
	}

	@Override
	public boolean isRunning() {
		return !this.timer.isShutdown();
	}

	@Override
	public void stop() {
		this.timer.shutdown();
		double[] millis = this.latencyMicros.stream().mapToDouble((micros) -> micros / 1000.0).sorted().toArray();
		List<String> clears = this.context.getBean(MeterRegistry.class)
			.get("gossip.cache.clears")
			.functionCounters()
			.stream()
			.filter((counter) -> counter.count() > 0)
			.map((counter) -> counter.getId().getTag("cause") + "=" + Math.round(counter.count()))
			.toList();
		System.out.printf(Locale.ROOT,
				"%n%s: sent %d, measured %d, median %.1f ms, 99 %% %.1f ms, clears %s, %d extra loads%n", this.name,
				this.sent.get(), millis.length, millis[millis.length / 2], millis[millis.length * 99 / 100], clears,
				this.loads.get() - STABLE_KEYS);
	}

	private record Change(String origin, long micros, boolean isWarm) {
	}

}
