package io.gossip.internal.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import org.jspecify.annotations.Nullable;

/**
 * A small text file that ends with a CRC-32 and is replaced atomically, so that a crash
 * leaves either the old or the new content. Only its owner can read it, if the file
 * system has POSIX permissions, and a link in its place is never followed. A file that
 * could not be used is never replaced, but set aside. All methods block.
 */
public final class ChecksummedFile {

	private static final String CHECKSUM = "crc32=";

	/** The first line of a file in a later format than 1, which all files have so far. */
	private static final Pattern NEWER_TITLE = Pattern.compile("gossip [a-z ]+ ([2-9]|[1-9][0-9]{1,8})\n");

	private static final String UNREADABLE = ".unreadable";

	private final Path path;

	private final int maxBytes;

	/**
	 * The suffix of a file that could not be used and is still in place, or else null.
	 */
	private volatile @Nullable String pendingSuffix;

	/**
	 * Names a file, which need not exist.
	 * @param maxBytes the maximum size of a valid file
	 */
	public ChecksummedFile(Path path, int maxBytes) {
		this.path = path;
		this.maxBytes = maxBytes;
	}

	public Path path() {
		return this.path;
	}

	/**
	 * Parses the text without its checksum. An unusable file gets the suffix
	 * {@code .damaged}, {@code .newer} or {@code .unreadable}, so that somebody can
	 * recover it. After an error that may pass, it stays in place until the next write.
	 * @param absent the result if there is no file
	 * @throws IOException if the file is unusable, with a message such as "its checksum
	 * is wrong"
	 */
	public <T> T read(Parser<T> parser, T absent) throws IOException {
		this.pendingSuffix = null;
		byte[] bytes;
		try {
			bytes = readIfRegular();
		}
		catch (NoSuchFileException ex) {
			return absent;
		}
		catch (AccessDeniedException ex) {
			throw refuse("this process has no permission to read it, as after a change of the user id", UNREADABLE, ex);
		}
		catch (IOException | SecurityException ex) {
			this.pendingSuffix = UNREADABLE;
			throw new IOException("it cannot be read: " + ex, ex);
		}
		if (bytes == null) {
			throw refuse("it is not a regular file", ".damaged", null);
		}
		String all = new String(bytes, StandardCharsets.UTF_8);
		// This comes first, because a later format may have another size or checksum.
		Matcher newer = NEWER_TITLE.matcher(all);
		if (newer.lookingAt()) {
			throw refuse("a newer version of the library has written it, in format " + newer.group(1), ".newer", null);
		}
		try {
			return parser.parse(textOf(all, bytes.length));
		}
		catch (IOException ex) {
			throw refuse(String.valueOf(ex.getMessage()), ".damaged", ex);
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
			if (OwnerOnly.isSupported(this.path)) {
				Files.setAttribute(this.path, "posix:permissions", OwnerOnly.FILE, LinkOption.NOFOLLOW_LINKS);
			}
		}
		catch (IOException ex) {
			// The file belongs to another user, until the next write replaces it.
		}
	}

	private String textOf(String all, int bytes) throws IOException {
		if (bytes > this.maxBytes) {
			throw new IOException("it is longer than " + this.maxBytes + " bytes");
		}
		String text = all.substring(0, Math.max(0, all.lastIndexOf(CHECKSUM)));
		if (!all.equals(withChecksum(text))) {
			throw new IOException("its checksum is wrong");
		}
		return text;
	}

	/** Sets the file aside, and returns an exception that says so and why. */
	private IOException refuse(String problem, String suffix, @Nullable IOException cause) {
		this.pendingSuffix = suffix;
		try {
			return new IOException(problem + ", so it has been renamed to " + setAside(suffix).getFileName(), cause);
		}
		catch (IOException ex) {
			return new IOException(problem + ", and it cannot be set aside: " + ex, cause);
		}
	}

	/** Renames the file, with a number after the suffix if there are earlier copies. */
	public Path setAside(String suffix) throws IOException {
		Path aside = withSuffix(suffix);
		for (int copy = 2; Files.exists(aside, LinkOption.NOFOLLOW_LINKS); copy++) {
			aside = withSuffix(suffix + "-" + copy);
		}
		Files.move(this.path, aside);
		this.pendingSuffix = null;
		return aside;
	}

	/**
	 * Returns the copies that were set aside as unreadable, but that this user can read.
	 */
	public List<ChecksummedFile> readableCopies() throws IOException {
		Pattern name = Pattern.compile(Pattern.quote(withSuffix(UNREADABLE).toString()) + "(-[0-9]+)?");
		try (Stream<Path> files = Files.list(Objects.requireNonNull(this.path.getParent()))) {
			return files.filter((file) -> name.matcher(file.toString()).matches() && Files.isReadable(file))
				.map((file) -> new ChecksummedFile(file, this.maxBytes))
				.toList();
		}
	}

	/** Returns whether a file that {@link #read} has set aside is still there. */
	public boolean hasRefusedCopy() {
		String pattern = Pattern.quote(String.valueOf(this.path.getFileName()))
				+ ".*\\.(damaged|newer|unreadable)(-[0-9]+)?";
		String[] copies = Objects.requireNonNull(this.path.getParent())
			.toFile()
			.list((folder, name) -> name.matches(pattern));
		return copies != null && copies.length > 0;
	}

	/** Replaces the file, and creates its directory if that is missing. */
	public void write(String text) throws IOException {
		String suffix = this.pendingSuffix;
		if (suffix != null && !Files.notExists(this.path, LinkOption.NOFOLLOW_LINKS)) {
			setAside(suffix);
		}
		Path directory = this.path.getParent();
		// Check first, because createDirectories() fails for a link to a directory.
		if (directory != null && !Files.isDirectory(directory)) {
			Files.createDirectories(directory);
		}
		// Always create the temporary file anew. One that exists may be a link to another
		// file, or readable for others.
		Path temporary = withSuffix(".tmp");
		Files.deleteIfExists(temporary);
		try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(temporary,
				Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SYNC),
				OwnerOnly.file(temporary)))) {
			out.write(withChecksum(text).getBytes(StandardCharsets.UTF_8));
		}
		Files.move(temporary, this.path, StandardCopyOption.ATOMIC_MOVE);
		this.pendingSuffix = null;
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
