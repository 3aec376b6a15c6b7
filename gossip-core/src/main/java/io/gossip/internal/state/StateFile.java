package io.gossip.internal.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.values.Values;
import io.gossip.internal.support.ChecksummedFile;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * The file in which a node keeps its two version numbers over restarts: the incarnation,
 * and the content version, which is that of its address, zone and metadata. The file has
 * a few lines of text and a checksum, and is always replaced as a whole. A further file
 * next to it has the records of scheduled jobs. Methods that use the files may block.
 */
public final class StateFile {

	/**
	 * The largest version number that a file may contain. It is about half of what an
	 * {@code int} can hold, so that the node can still raise the number.
	 */
	static final int MAX_VERSION = 1 << 30;

	/**
	 * The maximum size of the file in bytes. This is enough for two names of 128 bytes,
	 * two numbers and the text around them.
	 */
	static final int MAX_BYTES = 1024;

	private static final String SETTING = "node.state-directory";

	private static final String TITLE = "gossip node state 1";

	private static final int MAX_ENTRIES_BYTES = 8 << 20;

	private static final int MAX_READABLE_CHARS = 40;

	private final String cluster;

	private final String name;

	private final ChecksummedFile file;

	private final Entries values;

	private final ChecksummedFile jobs;

	public StateFile(Path directory, String cluster, String name) {
		this.cluster = cluster;
		this.name = name;
		String base = fileName(cluster, name);
		this.file = new ChecksummedFile(directory.resolve(base + ".state"), MAX_BYTES);
		this.values = Entries.ofValues(directory, base);
		this.jobs = new ChecksummedFile(directory.resolve(base + ".jobs"), MAX_ENTRIES_BYTES);
	}

	/**
	 * The versions of a node.
	 *
	 * @param incarnation the version of the node's state, or 0 if it is not known
	 * @param contentVersion the version of its address, zone and metadata, or 0 if it is
	 * not known
	 */
	public record Versions(int incarnation, int contentVersion) {

		public static final Versions NONE = new Versions(0, 0);

	}

	/**
	 * Returns the state file of a node and checks that its directory can be written to.
	 * @param onFull gets a warning if the volume is full, which leaves its files readable
	 * @return the file, or null if the node has no state directory or no name. The next
	 * process of an unnamed node is another member, and would repeat a run if it took
	 * over an outdated record of a job.
	 * @throws InvalidSettingException if the directory cannot be created, or may not be
	 * written to
	 */
	public static @Nullable StateFile open(GossipConfig node, Consumer<String> onFull) {
		Path directory = node.find(Settings.STATE_DIRECTORY).orElse(null);
		if (directory == null) {
			return null;
		}
		checkWritable(directory, onFull);
		return node.find(Settings.NODE_NAME)
			.map((name) -> new StateFile(directory.toAbsolutePath(), node.get(Settings.CLUSTER), name))
			.orElse(null);
	}

	private static void checkWritable(Path directory, Consumer<String> onFull) {
		try {
			if (!Files.isDirectory(directory)) {
				// Check first, because createDirectories() fails if the path is a link to
				// a directory.
				Files.createDirectories(directory);
			}
			// Write a test file: permissions do not show that a file system is full or
			// read-only.
			Path probe = Files.createTempFile(directory, "gossip-", ".probe");
			try {
				Files.writeString(probe, TITLE, StandardOpenOption.SYNC);
			}
			finally {
				// Delete the test file even if writing it failed. Otherwise, every start
				// on a full disk would leave one behind.
				Files.delete(probe);
			}
		}
		catch (IOException | SecurityException ex) {
			if (Files.isDirectory(directory) && Files.isWritable(directory) && directory.toFile().getTotalSpace() > 0) {
				onFull.accept("This node cannot write to its state directory " + directory + ": " + ex
						+ ". It starts with what is saved there, but can save no change. Check the free space.");
				return;
			}
			throw new InvalidSettingException(SETTING, "'" + directory + "'",
					"must be a directory that this process can create and write to; the attempt failed with " + ex);
		}
	}

	/**
	 * Returns a file name that every file system accepts and that no two nodes share. It
	 * contains part of the node's name, so that people recognize it, and the identity of
	 * the node, which makes it unique.
	 */
	private static String fileName(String cluster, String name) {
		return fileName(name, NodeId.ofName(cluster, name));
	}

	public static String fileName(String label, NodeId id) {
		String readable = label.replaceAll("[^A-Za-z0-9_-]+", "-");
		return "gossip-" + readable.substring(0, Math.min(readable.length(), MAX_READABLE_CHARS)) + "-" + id;
	}

	Path path() {
		return this.file.path();
	}

	/**
	 * Reads the versions that were written last.
	 * @return {@link Versions#NONE} if there is no file
	 * @throws IOException if the file cannot be read or was not written by this node
	 */
	Versions read() throws IOException {
		return this.file.read(this::parse, Versions.NONE);
	}

	private Versions parse(String text) throws IOException {
		String[] lines = text.split("\n", -1);
		// A later version may add lines, and then be rolled back.
		if (lines.length < 6 || !lines[0].equals(TITLE)) {
			throw new IOException("it is not the state of a node");
		}
		if (!lines[1].equals("cluster=" + this.cluster) || !lines[2].equals("name=" + this.name)) {
			throw new IOException("it belongs to another node (" + Names.clean(lines[1] + ", " + lines[2]) + ")");
		}
		return new Versions(version("incarnation=", lines[3]), version("content-version=", lines[4]));
	}

	private static int version(String key, String line) throws IOException {
		if (line.matches(key + "[1-9][0-9]{0,9}")) {
			long version = Long.parseLong(line.substring(key.length()));
			if (version <= MAX_VERSION) {
				return (int) version;
			}
		}
		throw new IOException("it has '" + Names.clean(line) + "' instead of " + key + "1 to " + MAX_VERSION);
	}

	/**
	 * Replaces the file atomically: after a crash, it has either the old or the new
	 * content, never a part of it.
	 */
	void write(Versions versions) throws IOException {
		String text = TITLE + "\ncluster=" + this.cluster + "\nname=" + this.name + "\nincarnation="
				+ versions.incarnation() + "\ncontent-version=" + versions.contentVersion() + "\n";
		this.file.write(text);
	}

	/** Returns the node's own file of values, from which the shared file adopts them. */
	public Entries values() {
		return this.values;
	}

	Entries jobs(Predicate<byte[]> isRecord) {
		return new Entries(this.jobs, "gossip scheduled jobs 1", isRecord);
	}

	/**
	 * A file with one line of Base64 for each entry.
	 *
	 * @param file the file
	 * @param title its first line, which names its format
	 * @param isValid the rule for its entries
	 */
	public record Entries(ChecksummedFile file, String title, Predicate<byte[]> isValid) {

		public static Entries ofValues(Path directory, String base) {
			return new Entries(
					new ChecksummedFile(directory.toAbsolutePath().resolve(base + ".values"), MAX_ENTRIES_BYTES),
					"gossip cluster values 1", Values::isRestorable);
		}

		/** Reads the entries, of which there are none without a file. */
		public List<byte[]> read() throws IOException {
			return this.file.read(this::parse, List.of());
		}

		private List<byte[]> parse(String text) throws IOException {
			if (!text.startsWith(this.title + "\n")) {
				throw new IOException("it has a format that this version does not know");
			}
			List<byte[]> entries;
			try {
				entries = text.lines().skip(1).map(Base64.getDecoder()::decode).toList();
			}
			catch (IllegalArgumentException ex) {
				throw new IOException("it has a line that is not Base64", ex);
			}
			if (!entries.stream().allMatch(this.isValid)) {
				throw new IOException("it has an invalid entry");
			}
			return entries;
		}

		public void write(List<byte[]> entries) throws IOException {
			StringBuilder text = new StringBuilder(this.title + "\n");
			entries.forEach((entry) -> text.append(Base64.getEncoder().encodeToString(entry)).append('\n'));
			this.file.write(text.toString());
		}

	}

}
