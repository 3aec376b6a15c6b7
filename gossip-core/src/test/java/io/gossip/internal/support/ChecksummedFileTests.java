package io.gossip.internal.support;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

@Tag("system") // Windows lacks POSIX permissions, and restricts symbolic links
class ChecksummedFileTests {

	@TempDir
	private Path directory;

	private ChecksummedFile file(String name) {
		return new ChecksummedFile(this.directory.resolve(name), 100);
	}

	private static String read(ChecksummedFile file) throws IOException {
		return file.read((text) -> text, "absent");
	}

	private static String permissionsOf(Path path) throws IOException {
		return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
	}

	@ParameterizedTest
	@ValueSource(strings = { "file", "file.tmp" })
	void aWriteFollowsNoLink(String link) throws IOException {
		Path target = Files.writeString(this.directory.resolve("target"), "precious");
		Files.createSymbolicLink(this.directory.resolve(link), target);
		file("file").write("new\n");
		assertThat(target).hasContent("precious");
		assertThat(read(file("file"))).isEqualTo("new\n");
	}

	@Test
	void aReadFollowsNoLink() throws IOException {
		Path target = file("target").path();
		file("target").write("text\n");
		Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r--r--"));
		Files.createSymbolicLink(file("file").path(), target);
		assertThatIOException().isThrownBy(() -> read(file("file"))).withMessageContaining("not a regular file");
		assertThat(permissionsOf(target)).isEqualTo("rw-r--r--");
	}

	@Test
	void onlyTheOwnerCanReadANewFileOrOneThatWasThereBefore() throws IOException {
		ChecksummedFile file = file("file");
		file.write("text\n");
		assertThat(permissionsOf(file.path())).isEqualTo("rw-------");
		Files.setPosixFilePermissions(file.path(), PosixFilePermissions.fromString("rw-rw-r--"));
		read(file);
		assertThat(permissionsOf(file.path())).isEqualTo("rw-------");
	}

	@Test
	void aDamagedFileIsSetAsideNextToEarlierOnes() throws IOException {
		ChecksummedFile file = file("file");
		List<String> copies = List.of("file.damaged", "file.damaged-2", "file.damaged-3");
		for (String copy : copies) {
			Files.writeString(file.path(), "content of " + copy);
			assertThatIOException().isThrownBy(() -> read(file)).withMessageEndingWith("renamed to " + copy);
			assertThat(read(file)).isEqualTo("absent");
		}
		copies.forEach((copy) -> assertThat(this.directory.resolve(copy)).hasContent("content of " + copy));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1000 })
	void aFileOfANewerFormatIsCalledThatWhateverItsSizeAndChecksum(int size) throws IOException {
		String content = "gossip cluster values 2\n" + "x".repeat(size);
		Files.writeString(file("file").path(), content);
		assertThatIOException().isThrownBy(() -> read(file("file")))
			.withMessageContaining("a newer version of the library has written it, in format 2");
		assertThat(this.directory.resolve("file.newer")).hasContent(content);
	}

	@Test
	void aFileThatCannotBeSetAsideIsNotReplaced() throws IOException {
		// The name has room for the suffix of the temporary file, but not for a longer
		// one.
		ChecksummedFile file = file("f".repeat(250));
		Files.writeString(file.path(), "precious");
		assertThatIOException().isThrownBy(() -> read(file)).withMessageContaining("cannot be set aside");
		assertThatIOException().isThrownBy(() -> file.write("new\n"));
		assertThat(file.path()).hasContent("precious");
	}

	@Test
	void aFileSystemNeedsNoPosixPermissions() throws IOException {
		try (FileSystem zip = FileSystems.newFileSystem(this.directory.resolve("zip"), Map.of("create", "true"))) {
			assertThat(zip.supportedFileAttributeViews()).doesNotContain("posix");
			new ChecksummedFile(zip.getPath("/file"), 100).write("text\n");
			assertThat(Files.readString(zip.getPath("/file"))).startsWith("text\n");
		}
	}

}
