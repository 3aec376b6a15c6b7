package io.gossip.internal.feature.values;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

import io.gossip.internal.protocol.values.Values;
import io.gossip.internal.state.StateFile;
import io.gossip.internal.support.ChecksummedFile;
import io.gossip.internal.support.OwnerOnly;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import io.gossip.spi.ValueStore;

/**
 * A file of cluster values. An update merges what the file has, so that an instance with
 * older values does not overwrite newer ones.
 */
final class ValueFile implements ValueStore {

	/**
	 * The lock of a file belongs to the process, so its nodes must take turns as well.
	 */
	private static final Lock PROCESS = new ReentrantLock();

	private final Path directory;

	private final StateFile.Entries entries;

	private final StoreKind kind;

	private final Warnings warnings;

	ValueFile(StateFile.Entries entries, StoreKind kind, Warnings warnings) {
		this.directory = Objects.requireNonNull(entries.file().path().getParent());
		this.entries = entries;
		this.kind = kind;
		this.warnings = warnings;
	}

	Path path() {
		return this.entries.file().path();
	}

	/** Returns whether the file, or a copy that {@link #read} would find, exists. */
	boolean exists() {
		try {
			return !files().isEmpty();
		}
		catch (IOException ex) {
			return false;
		}
	}

	/** Returns false if there is no file, or it has nothing but the last runs of jobs. */
	boolean mayHaveValues() {
		try {
			return !read().entries().stream().allMatch(Values::isRun) || this.entries.file().hasRefusedCopy();
		}
		catch (IOException ex) {
			return true;
		}
	}

	/** Renames the file and its copies, so that no later start reads them. */
	void setAside(String suffix) throws IOException {
		for (ChecksummedFile file : files()) {
			file.setAside(suffix);
		}
	}

	/** Includes the files of this user that another user id has set aside. */
	private List<ChecksummedFile> files() throws IOException {
		List<ChecksummedFile> files = new ArrayList<>();
		if (Files.isDirectory(this.directory)) {
			if (!Files.notExists(path(), LinkOption.NOFOLLOW_LINKS)) {
				files.add(this.entries.file());
			}
			files.addAll(this.entries.file().readableCopies());
		}
		return files;
	}

	@Override
	public Saved read() throws IOException {
		Saved all = Saved.NONE;
		for (ChecksummedFile copy : files()) {
			all = all.and(read(new StateFile.Entries(copy, this.entries.title(), this.entries.isValid())));
		}
		return all;
	}

	private Saved read(StateFile.Entries source) throws IOException {
		Path path = source.file().path();
		try {
			List<byte[]> found = toKeep(source.read());
			return found.isEmpty() ? Saved.NONE : new Saved(found, Files.getLastModifiedTime(path).toInstant());
		}
		catch (IOException ex) {
			if (!Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
				throw ex;
			}
			this.warnings.raise(Warning.STATE_UNUSABLE, toString(), "This node cannot restore the cluster values from "
					+ path + ": " + ex.getMessage() + ". It has only those that other members know.");
			return Saved.NONE;
		}
	}

	@Override
	public void update(Function<List<byte[]>, Merged> merge) throws IOException {
		createDirectory();
		PROCESS.lock();
		try (FileChannel lock = openLock()) {
			lock.lock();
			replace(merge);
		}
		finally {
			PROCESS.unlock();
		}
	}

	private void createDirectory() throws IOException {
		if (Files.isDirectory(this.directory)) {
			return;
		}
		if (this.kind != StoreKind.HOME_FILE) {
			Files.createDirectories(this.directory);
		}
		else if (Files.isDirectory(Objects.requireNonNull(this.directory.getParent()))) {
			OwnerOnly.createDirectory(this.directory);
		}
		else {
			throw new IOException("the home directory does not exist");
		}
	}

	/** The file of values cannot be locked itself, because each write replaces it. */
	private FileChannel openLock() throws IOException {
		Path lock = this.directory.resolve(path().getFileName() + ".lock");
		try {
			return open(lock);
		}
		catch (AccessDeniedException ex) {
			// It is left from another user id.
			Files.deleteIfExists(lock);
			return open(lock);
		}
	}

	private static FileChannel open(Path lock) throws IOException {
		return FileChannel.open(lock,
				Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
				OwnerOnly.file(lock));
	}

	private void replace(Function<List<byte[]>, Merged> merge) throws IOException {
		List<byte[]> stored = read(this.entries).entries();
		List<byte[]> merged = toKeep(merge.apply(stored).entries().values());
		if (!Arrays.deepEquals(merged.toArray(), stored.toArray())) {
			this.entries.write(merged);
		}
	}

	/** With the last runs in its home, a laptop would make up the night's billing. */
	private List<byte[]> toKeep(Collection<byte[]> all) {
		return all.stream().filter((entry) -> this.kind != StoreKind.HOME_FILE || !Values.isRun(entry)).toList();
	}

	@Override
	public String toString() {
		return path().toString();
	}

}
