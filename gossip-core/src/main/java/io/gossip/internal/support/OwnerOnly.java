package io.gossip.internal.support;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Keeps other users out of files, where POSIX permits that. */
public final class OwnerOnly {

	static final Set<PosixFilePermission> FILE = Set.copyOf(PosixFilePermissions.fromString("rw-------"));

	private static final Set<PosixFilePermission> DIRECTORY = Set.copyOf(PosixFilePermissions.fromString("rwx------"));

	private static final String ROOT = "root";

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
	 * Takes a file away from its group, to which Kubernetes gives the files of a volume.
	 * @return false if it belongs to another user, or everybody has had access to it
	 */
	public static boolean keepOthersOut(Path file) {
		try {
			if (!isSupported(file)) {
				return true;
			}
			PosixFileAttributes found = Files.readAttributes(file, PosixFileAttributes.class);
			// Nobody else can read a private file of another user, or change its mode.
			boolean isPlanted = ROOT.equals(System.getProperty("user.name")) && !ROOT.equals(found.owner().getName());
			if (isPlanted || found.permissions().contains(PosixFilePermission.OTHERS_READ)
					|| found.permissions().contains(PosixFilePermission.OTHERS_WRITE)) {
				return false;
			}
			if (!DIRECTORY.containsAll(found.permissions())) {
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
