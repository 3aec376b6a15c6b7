package io.gossip.internal.seeds;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads a list of seeds from a file. This may block. */
final class SeedFile {

	/**
	 * The maximum size of the file in bytes. A few seeds are enough to find the cluster.
	 */
	static final int MAX_BYTES = 64 * 1024;

	static final int MAX_LINES = 1000;

	private SeedFile() {
	}

	/**
	 * Reads the seeds, one per line. Empty lines and comments, which begin with
	 * {@code #}, are skipped.
	 * @throws IOException if the file cannot be used; the message says why
	 */
	static List<String> read(Path path) throws IOException {
		byte[] bytes = bytes(path);
		if (bytes.length > MAX_BYTES) {
			throw new IOException("has more than " + MAX_BYTES + " bytes; a few seeds are enough");
		}
		String text = new String(bytes, StandardCharsets.UTF_8);
		if (text.contains("\0")) {
			throw new IOException("has zero bytes, as a file in UTF-16 does; save it in UTF-8");
		}
		// Some editors begin a file with a byte order mark.
		List<String> lines = text.replace("\uFEFF", "").lines().toList();
		if (lines.size() > MAX_LINES) {
			throw new IOException("has more than " + MAX_LINES + " lines; a few seeds are enough");
		}
		return lines.stream().map((line) -> line.split("#", 2)[0].strip()).filter((seed) -> !seed.isEmpty()).toList();
	}

	private static byte[] bytes(Path path) throws IOException {
		if (Files.exists(path) && !Files.isRegularFile(path)) {
			// Reading a pipe could block forever.
			throw new IOException("is not a file");
		}
		try (InputStream in = Files.newInputStream(path)) {
			return in.readNBytes(MAX_BYTES + 1);
		}
		catch (NoSuchFileException ex) {
			throw new IOException("does not exist", ex);
		}
		catch (IOException | SecurityException ex) {
			throw new IOException("cannot be read: " + ex, ex);
		}
	}

}
