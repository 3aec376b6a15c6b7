package io.gossip.internal.support;

import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** The attributes that keep other users out of a new file, where POSIX permits that. */
public final class OwnerOnly {

	static final Set<PosixFilePermission> FILE = Set.copyOf(PosixFilePermissions.fromString("rw-------"));

	private OwnerOnly() {
	}

	static boolean isSupported(Path path) {
		return path.getFileSystem().supportedFileAttributeViews().contains("posix");
	}

	public static FileAttribute<?>[] file(Path path) {
		return attributes(path, FILE);
	}

	public static FileAttribute<?>[] directory(Path path) {
		return attributes(path, PosixFilePermissions.fromString("rwx------"));
	}

	private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> permissions) {
		return isSupported(path) ? new FileAttribute<?>[] { PosixFilePermissions.asFileAttribute(permissions) }
				: new FileAttribute<?>[0];
	}

}
