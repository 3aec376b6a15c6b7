package io.gossip.revocation;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.zip.CRC32;

import io.gossip.GossipException;
import io.gossip.NodeId;

/**
 * The file in which a node keeps the list of revoked nodes over a restart. So a revoked
 * node stays revoked even if it is restarted while the store does not answer. The file
 * has the text of the store after its version, and a checksum.
 */
final class RevocationFile {

	private static final String TITLE = "gossip revocations 1\nversion=";

	private static final String CHECKSUM = "crc32=";

	/**
	 * The maximum size of the file in bytes: up to four for each character of the list,
	 * and 100 for the other lines.
	 */
	private static final int BYTES_MAX = 4 * RevocationList.BYTES_MAX + 100;

	private final Path path;

	/**
	 * Creates the object. The file itself need not exist yet.
	 * @param directory the state directory, which may not exist yet
	 */
	RevocationFile(Path directory, NodeId node) {
		this.path = directory.toAbsolutePath().resolve("gossip-" + node + ".revocations");
	}

	Path path() {
		return this.path;
	}

	/**
	 * Reads the decisions.
	 * @return {@link RevocationList#NONE} if there is no file
	 * @throws IOException if the file cannot be read or is damaged
	 */
	RevocationList read() throws IOException {
		byte[] bytes;
		try (InputStream in = Files.newInputStream(this.path)) {
			bytes = in.readNBytes(BYTES_MAX);
		}
		catch (NoSuchFileException ex) {
			return RevocationList.NONE;
		}
		String text = new String(bytes, StandardCharsets.UTF_8);
		int end = text.lastIndexOf(CHECKSUM);
		if (!text.startsWith(TITLE) || end < 0 || !text.substring(end).equals(checksum(text.substring(0, end)))) {
			throw new IOException("it is damaged");
		}
		int line = text.indexOf('\n', TITLE.length());
		try {
			return RevocationList.parse(Long.parseLong(text.substring(TITLE.length(), line)),
					text.substring(line, end).strip());
		}
		catch (NumberFormatException | GossipException ex) {
			throw new IOException("it is damaged", ex);
		}
	}

	/** Replaces the file atomically, so that a crash never leaves half of it. */
	void write(RevocationList decisions) throws IOException {
		String text = TITLE + decisions.version() + "\n" + decisions.text();
		Path directory = this.path.getParent();
		if (directory != null && !Files.isDirectory(directory)) {
			Files.createDirectories(directory);
		}
		Path temporary = this.path.resolveSibling(this.path.getFileName() + ".tmp");
		try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.CREATE,
				StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
			ByteBuffer buffer = ByteBuffer.wrap((text + checksum(text)).getBytes(StandardCharsets.UTF_8));
			while (buffer.hasRemaining()) {
				channel.write(buffer);
			}
			channel.force(true);
		}
		Files.move(temporary, this.path, StandardCopyOption.ATOMIC_MOVE);
	}

	private static String checksum(String text) {
		CRC32 crc = new CRC32();
		crc.update(text.getBytes(StandardCharsets.UTF_8));
		return CHECKSUM + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n";
	}

}
