package io.gossip.internal.state;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import io.gossip.internal.feature.jobs.JobRecordTable;
import io.gossip.internal.text.Names;
import io.gossip.revocation.FuzzedRevocations;

import static org.assertj.core.api.Assertions.assertThat;

/** Gives the fuzzer access to the readers of the files in a state directory. */
public final class FuzzedFiles {

	private FuzzedFiles() {
	}

	public static void readFile(int kind, byte[] bytes) throws IOException {
		Path directory = Files.createTempDirectory("fuzz-");
		try {
			StateFile file = new StateFile(directory, "c", "n");
			String text = new String(bytes, StandardCharsets.UTF_8);
			String entry = "\n" + Base64.getEncoder().encodeToString(bytes) + "\n";
			StateFile.Entries values = file.values();
			StateFile.Entries jobs = file.jobs(JobRecordTable::isRestorable);
			switch (kind) {
				case 3 -> read(file.path(), text, file::read);
				case 4 -> read(values.file().path(), text, values::read);
				case 5 -> read(values.file().path(), values.title() + entry, values::read);
				case 6 -> read(jobs.file().path(), text, jobs::read);
				case 7 -> read(jobs.file().path(), jobs.title() + entry, jobs::read);
				default -> read(FuzzedRevocations.path(directory), text, () -> FuzzedRevocations.read(directory));
			}
		}
		finally {
			try (Stream<Path> files = Files.list(directory)) {
				for (Path each : files.toList()) {
					Files.delete(each);
				}
			}
			Files.delete(directory);
		}
	}

	/** Adds the checksum, which the fuzzer would never guess. */
	private static void read(Path path, String text, Reader reader) throws IOException {
		CRC32 crc = new CRC32();
		crc.update(text.getBytes(StandardCharsets.UTF_8));
		Files.writeString(path, text + "crc32=" + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n");
		try {
			reader.read();
		}
		catch (IOException ex) {
			assertThat(path).as("a refused file is set aside").doesNotExist();
			assertThat(ex.getMessage()).isEqualTo(Names.clean(ex.getMessage()));
		}
	}

	@FunctionalInterface
	private interface Reader {

		void read() throws IOException;

	}

}
