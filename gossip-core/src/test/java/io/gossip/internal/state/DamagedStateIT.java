package io.gossip.internal.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.feature.jobs.JobRecordTable;
import io.gossip.node.GossipNode;
import io.gossip.testing.TemporaryHome;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A state file with a correct checksum is checked like a message from the network. */
class DamagedStateIT {

	private static final long TIMESTAMP = 1_767_225_600_000_000L;

	@AutoClose
	private final TestNodes nodes = new TestNodes();

	/** JUnit would delete a temporary directory before it closes the nodes. */
	private final Path directory = TemporaryHome.path().resolve("state");

	private GossipConfig.Builder config() {
		return TestNodes.patient("state", "n")
			.set(Settings.VALUES_STORE, null)
			.set(Settings.STATE_DIRECTORY, this.directory);
	}

	private StateFile file() {
		return Objects.requireNonNull(StateFile.open(config().build(), Assertions::fail));
	}

	private GossipNode start() {
		GossipNode node = this.nodes.started(config());
		assertThat(node.awaitJoined(Duration.ofMinutes(1))).isTrue();
		return node;
	}

	/** Returns the entry of an empty value whose writer has no name. */
	private static byte[] value(String key, long timestamp) {
		return ByteBuffer.allocate(19 + key.length())
			.putLong(1)
			.putLong(timestamp)
			.put((byte) 1)
			.put((byte) key.length())
			.put(key.getBytes(StandardCharsets.UTF_8))
			.array();
	}

	static Stream<String> invalidLines() {
		return Stream.concat(Stream.of("not Base64", ""),
				Stream.of(new byte[3], value("a\tb", TIMESTAMP), value("\0", TIMESTAMP), value("k", -1))
					.map(Base64.getEncoder()::encodeToString));
	}

	@ParameterizedTest
	@MethodSource("invalidLines")
	void aFileWithAnInvalidEntryIsSetAsideWithAWarning(String line) throws IOException {
		List<StateFile.Entries> files = List.of(file().values(), file().jobs(JobRecordTable::isRestorable));
		for (StateFile.Entries entries : files) {
			entries.file().write(entries.title() + "\n" + line + "\n");
		}
		GossipNode node = start();
		assertThat(node.cluster().values().all()).isEmpty();
		for (StateFile.Entries entries : files) {
			Path aside = Path.of(entries.file().path() + ".damaged");
			assertThat(aside).content().startsWith(entries.title());
			assertThat(node.diagnostics().status().warnings())
				.anyMatch((warning) -> warning.contains(aside.getFileName().toString()));
		}
	}

	@Test
	void aSavedValueThatNoWriteCouldReplaceIsIgnored() throws IOException {
		file().values().write(List.of(value("far", 253_402_300_799_000_000L), value("near", TIMESTAMP)));
		assertThat(start().cluster().values().all()).containsOnlyKeys("near");
	}

}
