package io.gossip.boot.cache;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import io.gossip.config.Settings;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.spi.NodeServices;
import io.gossip.testing.Golden;
import org.junit.jupiter.api.Test;

import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** The bytes of cache invalidations, on which instances of all versions must agree. */
class GoldenInvalidationsTests {

	private final Golden golden = new Golden();

	private void add(String name, Invalidation invalidation) {
		byte[] bytes = Invalidation.CODEC.encode(invalidation);
		assertThat(Invalidation.CODEC.decode(bytes)).isEqualTo(invalidation);
		this.golden.add(name, bytes);
	}

	private void addKeys(String name, Object... keys) {
		add("keys." + name, new Invalidation(null, Stream.of(keys).map(KeyCodec::encode).toList()));
	}

	@Test
	void invalidationsKeysAndTheIdsOfCachesKeepTheirBytes() {
		for (ClearCause cause : List.of(ClearCause.REQUESTED, ClearCause.KEY, ClearCause.OVERLOAD)) {
			add("clear." + cause, Invalidation.of(cause));
		}
		addKeys("numbers", 1L, 2, (short) 3, (byte) 4, 5.5, 6.5f, BigInteger.TEN, new BigDecimal("7.50"));
		addKeys("texts", "b\u00fccher", 'c', true, new UUID(1, 2), LocalDate.of(2026, 1, 2), Instant.ofEpochSecond(3));
		keepRecordWithoutComponents();
		addKeys("composite-with-components", DayOfWeek.MONDAY, new Product("tea"), new SimpleKey("a", null),
				List.of(1, 2));
		SimulatedNode node = Simulation.builder()
			.nodes(1)
			.configure((each, config) -> config.set(Settings.SERVICE, "Orders"))
			.build()
			.node(0);
		new CacheInstance(node, true);
		node.start();
		this.golden.add("metadata", node.cluster().localMember().metadata().get("gossip.caches"));
		this.golden.add("topic-prefix", NodeServices.CACHE_TOPIC_PREFIX);
		this.golden.assertMatches("invalidations-v1");
	}

	/** A key that cannot be decoded must cause a clear rather than a guess. */
	private void keepRecordWithoutComponents() {
		Invalidation recorded = Invalidation.CODEC.decode(Golden.bytes("invalidations-v1", "keys.composite"));
		KeyCodec codec = new KeyCodec();
		codec.use(List.of(DayOfWeek.MONDAY, new Product("tea")));
		assertThat(codec.decode(recorded.keys().get(0))).isEqualTo(DayOfWeek.MONDAY);
		assertThatIllegalArgumentException().isThrownBy(() -> codec.decode(recorded.keys().get(1)));
		add("keys.composite", recorded);
	}

	private record Product(String name) {
	}

}
