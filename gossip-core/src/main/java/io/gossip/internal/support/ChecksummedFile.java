package io.gossip.internal.support;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.zip.CRC32;

import org.jspecify.annotations.Nullable;

/**
 * A small text file that ends with a CRC-32 and is replaced atomically, so that a crash
 * leaves either the old or the new content. All methods block.
 *
 * @param path the file
 * @param bytesMax the maximum size of a valid file
 */
public record ChecksummedFile(Path path, int bytesMax) {

	private static final String CHECKSUM = "crc32=";

	/**
	 * Returns the text without its checksum, or null if there is no file.
	 * @throws IOException if the file is unusable, with a message such as "its checksum
	 * is wrong"
	 */
	public @Nullable String read() throws IOException {
		byte[] bytes;
		try (InputStream in = Files.newInputStream(this.path)) {
			bytes = in.readNBytes(this.bytesMax + 1);
		}
		catch (NoSuchFileException ex) {
			return null;
		}
		catch (IOException | SecurityException ex) {
			throw new IOException("it cannot be read: " + ex, ex);
		}
		if (bytes.length > this.bytesMax) {
			throw new IOException("it is longer than " + this.bytesMax + " bytes");
		}
		String all = new String(bytes, StandardCharsets.UTF_8);
		String text = all.substring(0, Math.max(0, all.lastIndexOf(CHECKSUM)));
		if (!all.equals(withChecksum(text))) {
			throw new IOException("its checksum is wrong");
		}
		return text;
	}

	/** Replaces the file, whose directory must exist. */
	public void write(String text) throws IOException {
		Path temporary = this.path.resolveSibling(this.path.getFileName() + ".tmp");
		Files.writeString(temporary, withChecksum(text), StandardOpenOption.CREATE,
				StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
		Files.move(temporary, this.path, StandardCopyOption.ATOMIC_MOVE);
	}

	private static String withChecksum(String text) {
		CRC32 crc = new CRC32();
		crc.update(text.getBytes(StandardCharsets.UTF_8));
		return text + CHECKSUM + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n";
	}

}
