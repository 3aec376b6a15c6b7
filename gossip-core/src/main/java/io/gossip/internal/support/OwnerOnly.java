package io.gossip.internal.support;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Keeps other users out of files, where POSIX permits that. */
public final class OwnerOnly {

	static final Set<PosixFilePermission> FILE = Set.copyOf(PosixFilePermissions.fromString("rw-------"));

	private static final Set<PosixFilePermission> DIRECTORY = Set.copyOf(PosixFilePermissions.fromString("rwx------"));

	private OwnerOnly() {
	}

	static boolean isSupported(Path path) {
		return path.getFileSystem().supportedFileAttributeViews().contains("posix");
	}

	public static FileAttribute<?>[] file(Path path) {
		return attributes(path, FILE);
	}

	/** Creates a directory unless it exists, but never its parent. */
	public static void createDirectory(Path path) throws IOException {
		try {
			Files.createDirectory(path, attributes(path, DIRECTORY));
		}
		catch (FileAlreadyExistsException ex) {
			if (!Files.isDirectory(path)) {
				throw ex;
			}
		}
	}

	/**
	 * Takes a file away from other users, as is necessary after some backups.
	 * @return false if they have access, and this process cannot change that
	 */
	public static boolean keepOthersOut(Path file) {
		try {
			if (isSupported(file) && !DIRECTORY.containsAll(Files.getPosixFilePermissions(file))) {
				Files.setPosixFilePermissions(file, FILE);
			}
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> permissions) {
		return isSupported(path) ? new FileAttribute<?>[] { PosixFilePermissions.asFileAttribute(permissions) }
				: new FileAttribute<?>[0];
	}

}
