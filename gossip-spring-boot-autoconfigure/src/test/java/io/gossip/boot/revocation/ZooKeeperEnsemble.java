package io.gossip.boot.revocation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.revocation.zookeeper.ZooKeeperRevocationStore;
import io.gossip.revocation.RevocationStore;
import io.gossip.testing.ChildProcess;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Three ZooKeeper servers, each in a process of its own, on the loopback interface. */
final class ZooKeeperEnsemble implements AutoCloseable {

	private static final int SERVERS = 3;

	private final Path folder;

	private final List<Integer> ports = new ArrayList<>();

	private final List<ChildProcess> processes = new ArrayList<>();

	private final List<CuratorFramework> clients = new ArrayList<>();

	/**
	 * Starts the servers and waits for a leader.
	 * @param folder an empty folder for their data
	 */
	ZooKeeperEnsemble(Path folder) throws IOException {
		this.folder = folder;
		List<ServerSocket> free = new ArrayList<>();
		for (int i = 0; i < 3 * SERVERS; i++) {
			free.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
		}
		for (ServerSocket socket : free) {
			this.ports.add(socket.getLocalPort());
			socket.close();
		}
		for (int i = 0; i < SERVERS; i++) {
			configure(i);
			this.processes.add(launch(i));
		}
		awaitLeader();
	}

	private void configure(int server) throws IOException {
		Path data = Files.createDirectories(data(server));
		Files.writeString(data.resolve("myid"), Integer.toString(server + 1));
		String servers = IntStream.range(0, SERVERS)
			.mapToObj((i) -> "server." + (i + 1) + "=127.0.0.1:" + this.ports.get(SERVERS + i) + ":"
					+ this.ports.get(2 * SERVERS + i))
			.collect(Collectors.joining("\n"));
		Files.writeString(data.resolve("zoo.cfg"),
				"tickTime=500\ninitLimit=20\nsyncLimit=6\ndataDir=" + data
						+ "\nclientPortAddress=127.0.0.1\nclientPort=" + this.ports.get(server)
						+ "\nadmin.enableServer=false\n" + "maxClientCnxns=0\n" + servers + "\n");
	}

	private Path data(int server) {
		return this.folder.resolve("server-" + server);
	}

	private ChildProcess launch(int server) {
		return ChildProcess
			.java("-Dlogback.statusListenerClass=", QuorumPeerMain.class.getName(),
					data(server).resolve("zoo.cfg").toString())
			.start();
	}

	private void awaitLeader() {
		TestNode.await("a leader and its followers",
				() -> IntStream.range(0, SERVERS)
					.filter((server) -> this.processes.get(server).isAlive())
					.allMatch((server) -> mode(server).matches("leader|follower")));
	}

	/** Returns {@code leader}, {@code follower}, or nothing if the server has no role. */
	private String mode(int server) {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.ports.get(server))) {
			socket.setSoTimeout(1000);
			socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).lines()
				.filter((line) -> line.startsWith("Mode: "))
				.map((line) -> line.substring("Mode: ".length()))
				.findFirst()
				.orElse("");
		}
		catch (IOException ex) {
			return "";
		}
	}

	/** Returns a store with a client of its own. */
	RevocationStore newStore() {
		CuratorFramework client = ZooKeeperRevocationStore.client(connectString());
		this.clients.add(client);
		client.start();
		return new ZooKeeperRevocationStore(client, "fleet");
	}

	private String connectString() {
		return IntStream.range(0, SERVERS)
			.mapToObj((server) -> "127.0.0.1:" + this.ports.get(server))
			.collect(Collectors.joining(","));
	}

	/** Kills the leader without a warning. */
	void killLeader() {
		int leader = IntStream.range(0, SERVERS)
			.filter((server) -> mode(server).equals("leader"))
			.findFirst()
			.orElseThrow();
		this.processes.get(leader).kill();
	}

	/** Kills all servers without a warning. */
	void kill() {
		this.processes.forEach(ChildProcess::kill);
	}

	/** Starts the servers that do not run, and waits for a leader. */
	void restart() {
		for (int i = 0; i < SERVERS; i++) {
			if (!this.processes.get(i).isAlive()) {
				this.processes.set(i, launch(i));
			}
		}
		awaitLeader();
	}

	@Override
	public void close() {
		this.clients.forEach(CuratorFramework::close);
		kill();
	}

}
