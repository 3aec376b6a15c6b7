package io.gossip.internal.state;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.state.StateFile.Versions;
import io.gossip.internal.support.ChecksummedFile;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class StateFileTests {

	@TempDir
	private Path directory;

	private StateFile file(String cluster, String name) {
		GossipConfig node = GossipConfig.builder()
			.set(Settings.CLUSTER, cluster)
			.set(Settings.NODE_NAME, name)
			.set(Settings.STATE_DIRECTORY, this.directory)
			.build();
		return Objects.requireNonNull(StateFile.open(node, Assertions::fail));
	}

	private static String problem(StateFile file) {
		try {
			return "none: " + file.read();
		}
		catch (IOException ex) {
			return String.valueOf(ex.getMessage());
		}
	}

	@ParameterizedTest
	@CsvSource({ "1,1", "7,12", "1073741824,1073741824" })
	void theVersionsWrittenLastAreRead(int incarnation, int contentVersion) throws Exception {
		StateFile file = file("c", "n");
		assertThat(file.read()).isEqualTo(Versions.NONE);
		file.write(new Versions(3, 3));
		file.write(new Versions(incarnation, contentVersion));
		assertThat(file("c", "n").read()).isEqualTo(new Versions(incarnation, contentVersion));
		assertThat(files()).as("no temporary file is left").containsExactly(file.path());
	}

	@Test
	void everyNodeHasItsOwnFileInTheDirectoryWhateverItsName() throws Exception {
		List<String> names = List.of("n", "N", "../../../etc/passwd", "/etc/passwd", "a/b", "a\\b", "a:b", "CON", ".",
				"..", "a b", "x".repeat(128), "x".repeat(127) + "y", "ä", "日本");
		Set<String> fileNames = new HashSet<>();
		for (String cluster : List.of("c", "d", "\"quoted\"=")) {
			for (String name : names) {
				StateFile file = file(cluster, name);
				file.write(new Versions(5, 6));
				assertThat(file.read()).isEqualTo(new Versions(5, 6));
				assertThat(file.path().getParent()).isEqualTo(this.directory.toAbsolutePath());
				String fileName = file.path().getFileName().toString();
				assertThat(fileName).matches("gossip-[A-Za-z0-9_-]{1,40}-[0-9a-f]{16}\\.state");
				assertThat(fileNames.add(fileName)).isTrue();
			}
		}
		assertThat(files()).hasSize(fileNames.size());
	}

	@Test
	void aChangedOrMissingByteIsDetected() throws Exception {
		StateFile file = file("cluster", "nöde");
		file.write(new Versions(1234, 99));
		byte[] good = Files.readAllBytes(file.path());
		for (int i = 0; i < good.length; i++) {
			for (int change : new int[] { 1, 2, 0x20, 0x80, 0xff }) {
				byte[] bad = good.clone();
				bad[i] ^= (byte) change;
				Files.write(file.path(), bad);
				assertThat(problem(file)).as("byte %d ^ %d", i, change).doesNotStartWith("none");
			}
			Files.write(file.path(), Arrays.copyOf(good, i));
			assertThat(problem(file)).as("%d bytes", i).doesNotStartWith("none");
		}
	}

	@Test
	void aFileThatIsTooLongIsRefused() throws Exception {
		StateFile file = file("c", "n");
		Files.write(file.path(), new byte[10_000_000]);
		assertThat(problem(file)).contains("longer than 1024 bytes");
	}

	@Test
	void linesThatALaterVersionHasAddedAreIgnored() throws Exception {
		StateFile file = file("c", "n");
		new ChecksummedFile(file.path(), StateFile.MAX_BYTES)
			.write("gossip node state 1\ncluster=c\nname=n\nincarnation=7\ncontent-version=9\nnovelty=1\n");
		assertThat(file.read()).isEqualTo(new Versions(7, 9));
	}

	@Test
	void aFileOfAnotherNodeIsRefused() throws Exception {
		StateFile file = file("c", "n");
		StateFile other = file("c", "other");
		other.write(new Versions(8, 8));
		Files.copy(other.path(), file.path());
		assertThat(problem(file)).contains("another node").contains("name=other");
		StateFile elsewhere = file("elsewhere", "n");
		Files.copy(other.path(), elsewhere.path());
		assertThat(problem(elsewhere)).contains("another node").contains("cluster=c");
	}

	@ParameterizedTest
	@ValueSource(strings = { "0", "-1", "1073741825", "2147483647", "9999999999", "99999999999", "1e3", "", "07", "x" })
	void invalidVersionsAreRefusedEvenIfTheChecksumIsRight(String number) throws Exception {
		StateFile file = file("c", "n");
		for (String numbers : List.of("incarnation=" + number + "\ncontent-version=1\n",
				"incarnation=1\ncontent-version=" + number + "\n")) {
			String text = "gossip node state 1\ncluster=c\nname=n\n" + numbers;
			CRC32 crc = new CRC32();
			crc.update(text.getBytes(StandardCharsets.UTF_8));
			Files.writeString(file.path(), text + String.format("crc32=%08x\n", crc.getValue()));
			assertThat(problem(file)).contains(
					"'" + (numbers.startsWith("incarnation=1\n") ? "content-version=" : "incarnation=") + number + "'");
		}
	}

	@Test
	void aDirectoryInThePlaceOfTheFileIsSetAside() throws Exception {
		StateFile file = file("c", "n");
		Files.createDirectory(file.path());
		assertThat(problem(file)).startsWith("it is not a regular file");
		assertThat(file.path()).doesNotExist();
	}

	@Test
	void anIncompleteTemporaryFileIsReplaced() throws Exception {
		StateFile file = file("c", "n");
		file.write(new Versions(4, 4));
		Path temporary = file.path().resolveSibling(file.path().getFileName() + ".tmp");
		Files.writeString(temporary, "half a fi");
		assertThat(file.read()).isEqualTo(new Versions(4, 4));
		file.write(new Versions(5, 5));
		assertThat(file.read()).isEqualTo(new Versions(5, 5));
		assertThat(temporary).doesNotExist();
	}

	@Test
	void theDirectoryIsCreatedWithItsParents() throws Exception {
		Path deep = this.directory.resolve("a/b/c");
		GossipConfig node = GossipConfig.builder()
			.set(Settings.NODE_NAME, "n")
			.set(Settings.STATE_DIRECTORY, deep)
			.build();
		Objects.requireNonNull(StateFile.open(node, Assertions::fail)).write(new Versions(2, 3));
		assertThat(deep).isNotEmptyDirectory();
	}

	@Test
	@Tag("system") // Windows reserves symbolic links for administrators
	void theDirectoryMayBeALink() throws Exception {
		Path target = this.directory.resolve("target");
		GossipConfig node = GossipConfig.builder()
			.set(Settings.NODE_NAME, "n")
			.set(Settings.STATE_DIRECTORY, target)
			.build();
		Objects.requireNonNull(StateFile.open(node, Assertions::fail)).write(new Versions(2, 3));
		Path link = Files.createSymbolicLink(this.directory.resolve("link"), target);
		assertThat(Objects
			.requireNonNull(
					StateFile.open(node.toBuilder().set(Settings.STATE_DIRECTORY, link).build(), Assertions::fail))
			.read()).isEqualTo(new Versions(2, 3));
	}

	@Test
	void aDirectoryThatCannotBeCreatedOrWrittenIsAnInvalidSetting() throws Exception {
		Path occupied = Files.writeString(this.directory.resolve("file"), "");
		GossipConfig node = GossipConfig.builder().set(Settings.NODE_NAME, "n").build();
		for (Path bad : List.of(occupied, occupied.resolve("below"))) {
			assertThatExceptionOfType(InvalidSettingException.class)
				.isThrownBy(() -> StateFile.open(node.toBuilder().set(Settings.STATE_DIRECTORY, bad).build(),
						Assertions::fail))
				.matches((ex) -> ex.setting().equals("node.state-directory"))
				.withMessageContaining(bad.toString())
				.withMessageContaining("create and write to");
		}
		assertThat(files()).containsExactly(occupied);
	}

	@Test
	@Tag("system")
	void aReadOnlyDirectoryIsAnInvalidSetting() {
		// Nobody can write to this directory. The tests may run as root, which ignores
		// file permissions.
		GossipConfig node = GossipConfig.builder()
			.set(Settings.NODE_NAME, "n")
			.set(Settings.STATE_DIRECTORY, Path.of("/proc/self"))
			.build();
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> StateFile.open(node, Assertions::fail))
			.withMessageContaining("create and write to");
	}

	private List<Path> files() throws IOException {
		try (Stream<Path> files = Files.list(this.directory.toAbsolutePath())) {
			return files.toList();
		}
	}

}
