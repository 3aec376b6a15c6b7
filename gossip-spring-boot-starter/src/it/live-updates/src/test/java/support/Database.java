package support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;

import io.gossip.testing.ChildProcess;
import io.gossip.testing.Postgres;

import org.springframework.util.FileSystemUtils;

/** An empty PostgreSQL database on the loopback interface. */
public final class Database {

	private final Path folder;

	private final int port;

	private ChildProcess server;

	private Database(Path folder, int port) {
		this.folder = folder;
		this.port = port;
	}

	public static Database start() throws IOException {
		Path folder = Postgres.initialize();
		Database database;
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			database = new Database(folder, socket.getLocalPort());
		}
		database.bringUp();
		return database;
	}

	public String url() {
		return "jdbc:postgresql://127.0.0.1:" + this.port + "/postgres?user=test";
	}

	public void bringUp() {
		this.server = Postgres.server(this.folder, "127.0.0.1", this.port).start();
		this.server.awaitOutput("ready to accept connections");
	}

	/** Ends the server and its sessions, as a restart does, and keeps the data. */
	public void takeDown() {
		this.server.signal("INT");
		this.server.awaitExit();
	}

	public void stop() throws IOException {
		if (this.server.isAlive()) {
			takeDown();
		}
		FileSystemUtils.deleteRecursively(this.folder);
	}

}
