package io.gossip.testing;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The programs of PostgreSQL. They refuse to run as root, so root starts them as the user
 * {@code nobody}.
 */
public final class Postgres {

	/** Where Debian has the programs of each version. They are not on the path. */
	private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

	private Postgres() {
	}

	/**
	 * Creates the empty database {@code postgres}, for the user {@code test} without a
	 * password, which accepts clients from all networks of the server's host.
	 * @return a temporary folder, which the caller must delete
	 */
	public static Path initialize() throws IOException {
		Path folder = Path.of(command("mktemp", "-d", "-t", "gossip-postgres-XXXXXX").run().strip());
		command("initdb", "-D", folder.resolve("data").toString(), "-U", "test", "-A", "trust", "-E", "UTF8",
				"--no-sync", "--locale=C")
			.run();
		Files.writeString(folder.resolve("data/pg_hba.conf"), "host all all samenet trust\n");
		return folder;
	}

	/** Describes a run of the server, for a folder from {@link #initialize}. */
	public static ChildProcess.Command server(Path folder, String address, int port) {
		return command("postgres", "-D", folder.resolve("data").toString(), "-p", Integer.toString(port), "-c",
				"listen_addresses=" + address, "-c", "unix_socket_directories=", "-c", "max_connections=200");
	}

	/** Returns a program on the path, or else that of Debian's newest version. */
	private static String program(String name) {
		File[] versions = VERSIONS.toFile().listFiles();
		if (versions == null || ChildProcess.isInstalled(name)) {
			return name;
		}
		return Stream.of(versions)
			.map((version) -> version + "/bin/" + name)
			.filter(ChildProcess::isInstalled)
			.max(Comparator.naturalOrder())
			.orElse(name);
	}

	private static ChildProcess.Command command(String name, String... arguments) {
		ChildProcess.Command command = ChildProcess.command(program(name), arguments).directory(Path.of("/"));
		boolean isRoot = System.getProperty("user.name").equals("root");
		return isRoot ? command.through("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups") : command;
	}

}
