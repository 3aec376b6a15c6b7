package support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;

import io.gossip.testing.ChildProcess;
import io.gossip.testing.Postgres;

import org.springframework.util.FileSystemUtils;

/** An empty PostgreSQL database on the loopback interface. */
public record Database(Path folder, ChildProcess server, String url) {

	public static Database start() throws IOException {
		Path folder = Postgres.initialize();
		int port;
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			port = socket.getLocalPort();
		}
		ChildProcess server = Postgres.server(folder, "127.0.0.1", port).start();
		server.awaitOutput("ready to accept connections");
		return new Database(folder, server, "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test");
	}

	public void stop() throws IOException {
		this.server.stop();
		FileSystemUtils.deleteRecursively(this.folder);
	}

}
