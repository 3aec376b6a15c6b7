package io.gossip.internal.security;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Objects;

import io.gossip.GossipException;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.support.OwnerOnly;
import org.jspecify.annotations.Nullable;

/**
 * The secret with which a node in protected mode keeps the other users of its host out,
 * like the cookie of Erlang. It is generated once for each user. The methods block.
 *
 * @param key the key, which is the same for all clusters, so that their nodes can tell
 * each other that only their names differ
 * @param problem why the secret lasts only as long as this JVM, or null if it is saved
 */
public record LocalSecret(ClusterKey key, @Nullable String problem) {

	/** No cluster has this name, so the key is never that of a configured secret. */
	private static final String CLUSTER = "";

	private static final int MAX_BYTES = 128;

	private static final String OF_PROCESS = generate();

	/**
	 * Returns the secret of this user, and creates it if there is none.
	 * @throws GossipException if its file is damaged or unreadable
	 */
	public static LocalSecret obtain() {
		Path file = file();
		if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
			try {
				create(file);
			}
			catch (IOException | UnsupportedOperationException ex) {
				return new LocalSecret(ClusterKey.parse(OF_PROCESS, CLUSTER),
						"it cannot create " + file + " in its home directory (" + ex + ")");
			}
		}
		return read(file);
	}

	/** Like {@link #obtain()}, but returns null instead of creating a secret. */
	public static @Nullable LocalSecret find() {
		Path file = file();
		return Files.exists(file, LinkOption.NOFOLLOW_LINKS) ? read(file) : null;
	}

	private static Path file() {
		return Path.of(System.getProperty("user.home", ""), ".gossip", "secret").toAbsolutePath();
	}

	private static String generate() {
		byte[] secret = new byte[ClusterKey.SECRET_BYTES];
		new SecureRandom().nextBytes(secret);
		return Base64.getEncoder().encodeToString(secret);
	}

	/** A link appears with its content, and unlike a rename never replaces a rival's. */
	private static void create(Path file) throws IOException {
		Path directory = Objects.requireNonNull(file.getParent());
		OwnerOnly.createDirectory(directory);
		Path temporary = Files.createTempFile(directory, "secret", ".tmp", OwnerOnly.file(file));
		try {
			Files.writeString(temporary, generate() + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
			if (!OwnerOnly.keepOthersOut(temporary)) {
				throw new IOException("its file system cannot keep other users out");
			}
			Files.createLink(file, temporary);
		}
		catch (FileAlreadyExistsException ex) {
			// Another first start was faster.
		}
		finally {
			Files.delete(temporary);
		}
	}

	private static LocalSecret read(Path file) {
		// Check first, because opening a named pipe would block.
		if (!Files.isRegularFile(file)) {
			throw unusable(file, "it is not a regular file", null);
		}
		try (InputStream in = Files.newInputStream(file)) {
			ClusterKey key = ClusterKey.parse(new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII), CLUSTER);
			if (!OwnerOnly.keepOthersOut(file)) {
				throw unusable(file, "another user owns it or has access to it", null);
			}
			return new LocalSecret(key, null);
		}
		catch (IOException ex) {
			throw unusable(file, "this process cannot read it", ex);
		}
		catch (IllegalArgumentException ex) {
			// The cause would quote a part of the secret.
			throw unusable(file, "it is damaged", null);
		}
	}

	private static GossipException unusable(Path file, String problem, @Nullable IOException cause) {
		return new GossipException("Cannot use " + file + ", which keeps the other users of this host out of the"
				+ " cluster: " + problem + ". Stop this user's instances and delete the file, so that the next start"
				+ " creates a new one", cause);
	}

}
