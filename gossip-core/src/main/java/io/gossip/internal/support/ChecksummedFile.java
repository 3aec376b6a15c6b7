package io.gossip.internal.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Set;
import java.util.zip.CRC32;

import org.jspecify.annotations.Nullable;

/**
 * A small text file that ends with a CRC-32 and is replaced atomically, so that a crash
 * leaves either the old or the new content. Only its owner can read it, if the file
 * system has POSIX permissions, and a link in its place is never followed. All methods
 * block.
 *
 * @param path the file
 * @param maxBytes the maximum size of a valid file
 */
public record ChecksummedFile(Path path, int maxBytes) {

	private static final String CHECKSUM = "crc32=";

	private static final Set<PosixFilePermission> OWNER_ONLY = Set.of(PosixFilePermission.OWNER_READ,
			PosixFilePermission.OWNER_WRITE);

	/**
	 * Parses the text without its checksum. A damaged file gets the suffix
	 * {@code .damaged}, so that somebody can examine it after the next write.
	 * @param absent the result if there is no file
	 * @throws IOException if the file is unusable, with a message such as "its checksum
	 * is wrong"
	 */
	public <T> T read(Parser<T> parser, T absent) throws IOException {
		byte[] bytes;
		try {
			bytes = readIfRegular();
		}
		catch (NoSuchFileException ex) {
			return absent;
		}
		catch (IOException | SecurityException ex) {
			throw new IOException("it cannot be read: " + ex, ex);
		}
		try {
			return parser.parse(textOf(bytes));
		}
		catch (IOException ex) {
			throw new IOException(ex.getMessage() + setAside(), ex);
		}
	}

	private byte @Nullable [] readIfRegular() throws IOException {
		// Check first, because opening a named pipe would block.
		if (!Files.readAttributes(this.path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS).isRegularFile()) {
			return null;
		}
		restrictToOwner();
		try (InputStream in = Files.newInputStream(this.path, LinkOption.NOFOLLOW_LINKS)) {
			return in.readNBytes(this.maxBytes + 1);
		}
	}

	/** A backup may have restored the file with other permissions. */
	private void restrictToOwner() {
		try {
			if (isPosix()) {
				Files.setAttribute(this.path, "posix:permissions", OWNER_ONLY, LinkOption.NOFOLLOW_LINKS);
			}
		}
		catch (IOException ex) {
			// The file belongs to another user, until the next write replaces it.
		}
	}

	private boolean isPosix() {
		return this.path.getFileSystem().supportedFileAttributeViews().contains("posix");
	}

	private String textOf(byte @Nullable [] bytes) throws IOException {
		if (bytes == null) {
			throw new IOException("it is not a regular file");
		}
		if (bytes.length > this.maxBytes) {
			throw new IOException("it is longer than " + this.maxBytes + " bytes");
		}
		String all = new String(bytes, StandardCharsets.UTF_8);
		String text = all.substring(0, Math.max(0, all.lastIndexOf(CHECKSUM)));
		if (!all.equals(withChecksum(text))) {
			throw new IOException("its checksum is wrong");
		}
		return text;
	}

	/** Renames the file, and returns the end of a message that says so. */
	private String setAside() {
		Path aside = withSuffix(".damaged");
		try {
			Files.move(this.path, aside, StandardCopyOption.REPLACE_EXISTING);
			return ", so it has been renamed to " + aside.getFileName();
		}
		catch (IOException ex) {
			return ", and it cannot be set aside: " + ex;
		}
	}

	/** Replaces the file, and creates its directory if that is missing. */
	public void write(String text) throws IOException {
		Path directory = this.path.getParent();
		// Check first, because createDirectories() fails for a link to a directory.
		if (directory != null && !Files.isDirectory(directory)) {
			Files.createDirectories(directory);
		}
		// Always create the temporary file anew. One that exists may be a link to another
		// file, or readable for others.
		Path temporary = withSuffix(".tmp");
		Files.deleteIfExists(temporary);
		FileAttribute<?>[] attributes = isPosix()
				? new FileAttribute<?>[] { PosixFilePermissions.asFileAttribute(OWNER_ONLY) } : new FileAttribute<?>[0];
		try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(temporary,
				Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SYNC),
				attributes))) {
			out.write(withChecksum(text).getBytes(StandardCharsets.UTF_8));
		}
		Files.move(temporary, this.path, StandardCopyOption.ATOMIC_MOVE);
	}

	private Path withSuffix(String suffix) {
		return this.path.resolveSibling(this.path.getFileName() + suffix);
	}

	private static String withChecksum(String text) {
		CRC32 crc = new CRC32();
		crc.update(text.getBytes(StandardCharsets.UTF_8));
		return text + CHECKSUM + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n";
	}

	/**
	 * Converts the text of a file, and throws an {@link IOException} if it is invalid.
	 *
	 * @param <T> the type of the content
	 */
	@FunctionalInterface
	public interface Parser<T> {

		T parse(String text) throws IOException;

	}

}
