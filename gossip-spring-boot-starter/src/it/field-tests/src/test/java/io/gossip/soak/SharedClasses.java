package io.gossip.soak;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.gossip.testing.ChildProcess;

/**
 * Class data sharing (CDS) for the instances, because most of a short soak test goes into
 * starting them. The first JVM lists its classes, and all later ones map an archive of
 * those.
 */
final class SharedClasses {

	/** An archive cannot cover folders, so they follow the jars on the class path. */
	private final String jars = classPath(true);

	private final Path list;

	private final Path archive;

	SharedClasses(Path folder) {
		this.list = folder.resolve("classes.list");
		this.archive = folder.resolve("classes.jsa");
	}

	private static String classPath(boolean isJar) {
		return Stream.of(ChildProcess.classPath().split(File.pathSeparator))
			.filter((entry) -> !entry.isEmpty() && entry.endsWith(".jar") == isJar)
			.collect(Collectors.joining(File.pathSeparator));
	}

	/** Returns the options for the next JVM. The previous one must have started. */
	List<String> options() {
		String classPath = this.jars + File.pathSeparator + classPath(false);
		if (!Files.exists(this.list)) {
			return List.of("-cp", classPath, "-XX:DumpLoadedClassList=" + this.list);
		}
		if (!Files.exists(this.archive)) {
			dump();
		}
		return List.of("-cp", classPath, "-XX:SharedArchiveFile=" + this.archive);
	}

	private void dump() {
		try {
			// The first JVM may be in the middle of a line.
			String names = Files.readString(this.list);
			Path complete = Files.writeString(this.list.resolveSibling("classes.complete"),
					names.substring(0, names.lastIndexOf('\n') + 1));
			ChildProcess
				.java("-cp", this.jars, "-Xshare:dump", "-XX:SharedClassListFile=" + complete,
						"-XX:SharedArchiveFile=" + this.archive)
				.run();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
