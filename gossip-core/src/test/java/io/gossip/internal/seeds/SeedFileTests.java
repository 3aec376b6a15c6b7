package io.gossip.internal.seeds;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class SeedFileTests {

	@TempDir
	private Path directory;

	private Path file(String text) throws IOException {
		return Files.writeString(this.directory.resolve("seeds"), text);
	}

	@Test
	void aFileInUtf16IsRefusedForItsEncoding() throws Exception {
		Path file = Files.writeString(this.directory.resolve("seeds"), "a:1\r\n", StandardCharsets.UTF_16);
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> SeedFile.read(file))
			.withMessageContaining("UTF-16");
	}

	@Test
	void everyLineIsASeedExceptCommentsAndBlankLines() throws Exception {
		assertThat(SeedFile.read(file("# all\na:1\r\n\n  b:2\t# second\n   \n#c:3\n[::1]:4"))).containsExactly("a:1",
				"b:2", "[::1]:4");
		assertThat(SeedFile.read(file(""))).isEmpty();
	}

	@Test
	void aByteOrderMarkIsNotPartOfTheFirstLine() throws Exception {
		assertThat(SeedFile.read(file("\uFEFFa:1\r\nb:2"))).containsExactly("a:1", "b:2");
		assertThat(SeedFile.read(file("\uFEFF# all\r\nb:2"))).containsExactly("b:2");
	}

	@Test
	void aFileThatIsTooLargeIsRefusedAndNotTruncated() throws Exception {
		String line = "a:1\n";
		assertThat(SeedFile.read(file(line.repeat(SeedFile.MAX_LINES)))).hasSize(SeedFile.MAX_LINES);
		Path long1001 = file(line.repeat(SeedFile.MAX_LINES + 1));
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> SeedFile.read(long1001))
			.withMessageContaining("more than 1000 lines");
		assertThat(SeedFile.read(file("#".repeat(SeedFile.MAX_BYTES)))).isEmpty();
		Path large = file("#".repeat(SeedFile.MAX_BYTES + 1));
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> SeedFile.read(large))
			.withMessageContaining("more than 65536 bytes");
	}

	@Test
	void aMissingFileAndADirectoryAreReported() {
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> SeedFile.read(this.directory.resolve("none")))
			.withMessage("does not exist");
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> SeedFile.read(this.directory))
			.withMessage("is not a file");
	}

}
