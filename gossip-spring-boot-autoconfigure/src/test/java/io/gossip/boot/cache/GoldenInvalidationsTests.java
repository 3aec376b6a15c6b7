package io.gossip.boot.cache;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import io.gossip.ServiceMetadata;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;

import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The bytes of cache invalidations. Released instances send and read exactly these, so
 * lines may be added to the golden file but never changed or removed.
 */
class GoldenInvalidationsTests {

	private final Map<String, String> actual = new TreeMap<>();

	private void add(String name, Invalidation invalidation) {
		byte[] bytes = Invalidation.CODEC.encode(invalidation);
		assertThat(Invalidation.CODEC.decode(bytes)).isEqualTo(invalidation);
		this.actual.put(name, HexFormat.of().formatHex(bytes));
	}

	private void addKeys(String name, Object... keys) {
		add("keys." + name, new Invalidation(null, Stream.of(keys).map(KeyCodec::encode).toList()));
	}

	@Test
	void invalidationsKeysAndTheIdsOfCachesKeepTheirBytes() throws IOException {
		for (ClearCause cause : List.of(ClearCause.REQUESTED, ClearCause.KEY, ClearCause.OVERLOAD)) {
			add("clear." + cause, Invalidation.of(cause));
		}
		addKeys("numbers", 1L, 2, (short) 3, (byte) 4, 5.5, 6.5f, BigInteger.TEN, new BigDecimal("7.50"));
		addKeys("texts", "b\u00fccher", 'c', true, new UUID(1, 2), LocalDate.of(2026, 1, 2), Instant.ofEpochSecond(3));
		addKeys("composite", DayOfWeek.MONDAY, new Product("tea"), new SimpleKey("a", null), List.of(1, 2));
		SimulatedNode node = Simulation.builder()
			.nodes(1)
			.configure((each, config) -> config.metadata(ServiceMetadata.SERVICE, "Orders"))
			.build()
			.node(0);
		new CacheInstance(node, true);
		node.start();
		this.actual.put("metadata", node.cluster().localMember().metadata().get("caches"));
		this.actual.put("topic-prefix", CacheChannel.TOPIC_PREFIX);
		assertThat(
				new ClassPathResource("golden/invalidations-v1.properties").getContentAsString(StandardCharsets.UTF_8)
					.lines()
					.filter((line) -> !line.startsWith("#")))
			.containsExactlyInAnyOrderElementsOf(
					this.actual.entrySet().stream().map((entry) -> entry.getKey() + "=" + entry.getValue()).toList());
	}

	private record Product(String name) {
	}

}
