package io.gossip.internal.transport;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.TestNodes;

/**
 * A relay between nodes of this host that loses datagrams. Each node advertises a port of
 * the relay, which forwards all traffic to the node. A datagram arrives from the
 * advertised port of its sender, as it would without the relay. Connections lose nothing,
 * but they can be halted.
 */
final class LossyRelay implements Closeable {

	private static final InetAddress HOST = InetAddress.getLoopbackAddress();

	private static final int BUFFER_BYTES = 65536;

	private final Map<SocketAddress, Gate> gatesByNode = new ConcurrentHashMap<>();

	private final List<Closeable> open = new CopyOnWriteArrayList<>();

	private final Map<String, List<byte[]>> datagrams = new ConcurrentHashMap<>();

	private final AtomicInteger lost = new AtomicInteger();

	private final TestNodes nodes;

	private volatile Loss loss = (from, to, random) -> false;

	private volatile boolean connectionsStandStill;

	LossyRelay(TestNodes nodes) {
		this.nodes = nodes;
	}

	/** Decides which datagrams are lost. */
	@FunctionalInterface
	interface Loss {

		boolean loses(String from, String to, Random random);

	}

	/** Sets which datagrams are lost from now on, and resets the counter. */
	void lose(Loss newLoss) {
		this.loss = newLoss;
		this.lost.set(0);
	}

	/**
	 * From now on, forwards no bytes of any connection, but still accepts connections.
	 */
	void haltConnections() {
		this.connectionsStandStill = true;
	}

	/** Returns the number of datagrams lost since the last call of {@link #lose}. */
	int lost() {
		return this.lost.get();
	}

	/** Returns copies of all datagrams that were sent to a node. */
	List<byte[]> datagramsTo(String name) {
		return this.datagrams.getOrDefault(name, List.of());
	}

	/** Starts a node that the others reach through this relay. */
	GossipNode start(String cluster, String name, GossipNode... seeds) {
		return start(cluster, name, UnaryOperator.identity(), seeds);
	}

	/** Starts a node with other settings. */
	GossipNode start(String cluster, String name, UnaryOperator<GossipConfig.Builder> change, GossipNode... seeds) {
		BoundPort outer = BoundPort.bind(HOST, GossipConfig.builder().set(Settings.PORT, 0).build());
		this.open.add(outer::close);
		GossipNode node = this.nodes
			.started(change.apply(TestNodes.patient(cluster, name)).set(Settings.ADVERTISE_PORT, outer.port()), seeds);
		Gate gate = new Gate(name, outer, new InetSocketAddress(HOST, node.diagnostics().boundPort()));
		this.gatesByNode.put(gate.node, gate);
		run(gate::carryDatagrams);
		run(gate::carryConnections);
		return node;
	}

	/** Ends a node like a killed process, whose port refuses connections from then on. */
	void crash(GossipNode node) throws IOException {
		gateOf(node).outer.connections().close();
		TestNodes.crash(node);
	}

	/** Returns all bytes of the first connection to a node. */
	byte[] firstBytesTo(GossipNode node) {
		return gateOf(node).firstBytes();
	}

	private Gate gateOf(GossipNode node) {
		return this.gatesByNode.get(new InetSocketAddress(HOST, node.diagnostics().boundPort()));
	}

	@Override
	public void close() throws IOException {
		for (Closeable closeable : this.open) {
			closeable.close();
		}
	}

	/** A task that ends when one of its channels is closed. */
	private interface Task {

		void run() throws IOException;

	}

	private static void run(Task task) {
		TestNodes.daemons("relay").newThread(() -> {
			try {
				task.run();
			}
			catch (IOException ex) {
				// The channel was closed by the test or by a node.
			}
		}).start();
	}

	/** The part of the relay in front of one node. */
	private final class Gate {

		private final String name;

		private final BoundPort outer;

		private final InetSocketAddress node;

		private final ByteArrayOutputStream first = new ByteArrayOutputStream();

		private final Random random = new Random(42);

		private boolean hadConnection;

		private Gate(String name, BoundPort outer, InetSocketAddress node) {
			this.name = name;
			this.outer = outer;
			this.node = node;
		}

		private byte[] firstBytes() {
			synchronized (this.first) {
				return this.first.toByteArray();
			}
		}

		private void carryDatagrams() throws IOException {
			LossyRelay relay = LossyRelay.this;
			ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
			while (true) {
				SocketAddress from = this.outer.datagrams().receive(buffer.clear());
				Gate sender = (from != null) ? relay.gatesByNode.get(from) : null;
				if (sender == null) {
					continue;
				}
				if (relay.loss.loses(sender.name, this.name, this.random)) {
					relay.lost.incrementAndGet();
				}
				else {
					sender.outer.datagrams().send(buffer.flip(), this.node);
				}
				// Record it last, so that a replay cannot overtake the original.
				relay.datagrams.computeIfAbsent(this.name, (name) -> new CopyOnWriteArrayList<>())
					.add(Arrays.copyOf(buffer.array(), buffer.position()));
			}
		}

		private void carryConnections() throws IOException {
			while (true) {
				SocketChannel from = this.outer.connections().accept();
				SocketChannel to = SocketChannel.open(this.node);
				LossyRelay.this.open.add(from);
				LossyRelay.this.open.add(to);
				boolean isFirst = !this.hadConnection;
				this.hadConnection = true;
				run(() -> carry(from, to, isFirst));
				run(() -> carry(to, from, false));
			}
		}

		private void carry(SocketChannel from, SocketChannel to, boolean keeps) throws IOException {
			try (from; to) {
				ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
				while (from.read(buffer.clear()) >= 0) {
					if (keeps) {
						synchronized (this.first) {
							this.first.write(buffer.array(), 0, buffer.position());
						}
					}
					if (!LossyRelay.this.connectionsStandStill) {
						buffer.flip();
						while (buffer.hasRemaining()) {
							to.write(buffer);
						}
					}
				}
			}
		}

	}

}
