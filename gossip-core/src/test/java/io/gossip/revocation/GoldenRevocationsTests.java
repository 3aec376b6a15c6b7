package io.gossip.revocation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.NodeId;
import io.gossip.testing.Golden;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The revocation list, which nodes of different versions share in a store and keep in a
 * file.
 */
class GoldenRevocationsTests {

	@Test
	void theListAndItsFileKeepTheirBytes(@TempDir Path directory) throws IOException {
		RevocationList list = new RevocationList(7,
				new TreeMap<>(Map.of("orders-1",
						new Revocation("orders-1", Instant.parse("2026-01-02T03:04:05Z"), "ada", "stolen disk"),
						"orders-2", new Revocation("orders-2", null, "", ""))));
		RevocationFile file = new RevocationFile(directory, NodeId.ofName("orders", "orders-3"));
		file.write(list);
		new Golden().add("list", list.text().getBytes(StandardCharsets.UTF_8))
			.add("file.name", file.path().getFileName())
			.add("file", Files.readAllBytes(file.path()))
			.add("hint.topic", Revocations.TOPIC)
			.add("hint", Revocations.VERSION.encode(7L))
			.assertMatches("revocations");
		assertThat(file.read()).isEqualTo(list);
	}

}
