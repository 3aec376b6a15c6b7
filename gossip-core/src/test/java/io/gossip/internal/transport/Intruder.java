package io.gossip.internal.transport;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.config.Settings;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.ConnectionCipher;
import io.gossip.internal.crypto.ConnectionHello;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import org.jspecify.annotations.Nullable;

/** A connection to a node, on which a test sends packets of its own making. */
final class Intruder implements AutoCloseable {

	/** The start id in all of these packets. */
	static final int START_ID = 5;

	private final Socket socket;

	private final @Nullable ConnectionCipher cipher;

	private Intruder(Socket socket, @Nullable ConnectionCipher cipher) {
		this.socket = socket;
		this.cipher = cipher;
	}

	/** Takes over a socket whose handshake is done, or is up to TLS. */
	static Intruder on(Socket socket) throws IOException {
		socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
		return new Intruder(socket, null);
	}

	static Intruder withCertificate(GossipNode node, SSLContext context) throws IOException {
		return on(context.getSocketFactory()
			.createSocket(InetAddress.getLoopbackAddress(), node.diagnostics().boundPort()));
	}

	/**
	 * Begins TLS on a socket that is already connected, and leaves closing it to the
	 * caller.
	 */
	static Intruder over(Socket socket, SSLContext context) throws IOException {
		return on(context.getSocketFactory().createSocket(socket, null, socket.getPort(), false));
	}

	static Intruder withoutKey(GossipNode node) throws IOException {
		Socket socket = connect(node);
		exchange(socket, plaintextHello(node.config().get(Settings.CLUSTER), 0));
		return new Intruder(socket, null);
	}

	/** Goes on with its own key even if the node has answered that it has another. */
	static Intruder withKey(GossipNode node, String key) throws IOException {
		return withKey(node, ClusterKey.parse(key, node.config().get(Settings.CLUSTER)));
	}

	static Intruder withKey(GossipNode node, ClusterKey key) throws IOException {
		List<ClusterKey> keys = List.of(key);
		byte[] hello = ConnectionHello.of(keys, new SplittableRandom(1));
		Socket socket = connect(node);
		ConnectionCipher agreed = ConnectionHello.agree(keys, hello, exchange(socket, hello), true);
		return new Intruder(socket, (agreed != null) ? agreed : ConnectionHello.agree(keys, hello, hello, true));
	}

	private static Socket connect(GossipNode node) throws IOException {
		return on(new Socket(InetAddress.getLoopbackAddress(), node.diagnostics().boundPort())).socket;
	}

	private static byte[] exchange(Socket socket, byte[] hello) throws IOException {
		socket.getOutputStream().write(hello);
		return socket.getInputStream().readNBytes(ConnectionHello.BYTES);
	}

	/** Returns a request (kind 0) or its acceptance (kind 1). */
	static byte[] plaintextHello(String cluster, int kind) {
		return ByteBuffer.allocate(ConnectionHello.BYTES)
			.put((byte) 0x80)
			.put((byte) kind)
			.putInt(PacketHeader.clusterIdOf(cluster))
			.array();
	}

	static byte[] packet(String cluster, String sender, Consumer<PacketEncoder> content) {
		PacketEncoder packet = new PacketEncoder(new PacketScratch(8192), PacketHeader.clusterIdOf(cluster));
		packet.start(8192, 0, NodeId.ofName(cluster, sender).value(), START_ID, 1);
		content.accept(packet);
		return Arrays.copyOf(packet.buffer(), packet.length());
	}

	/** Returns a member on loopback that claims the longest tolerated pause. */
	static Member member(String cluster, String name, int port, Map<String, String> metadata) {
		return new MemberRecord(NodeId.ofName(cluster, name), START_ID, name, Address.ofIpv4(0x7F000001, port),
				Zone.NONE, new TreeMap<>(metadata), 1, 1, 1, WireLimits.MAX_TOLERATED_PAUSE_MILLIS, List.of(),
				MemberRecord.NO_KEY);
	}

	/** Sends a packet, unless the node has closed the connection. */
	void send(byte[] packet) {
		byte[] frame = packet;
		if (this.cipher != null) {
			frame = new byte[packet.length + ConnectionCipher.OVERHEAD_BYTES];
			this.cipher.encrypt(packet, 0, packet.length, frame);
		}
		try {
			this.socket.getOutputStream()
				.write(ByteBuffer.allocate(4 + frame.length).putInt(frame.length).put(frame).array());
		}
		catch (IOException ex) {
			// The next read shows that the connection has ended.
		}
	}

	/** Returns the next frame that is not empty, or null if the connection has ended. */
	byte @Nullable [] receive() {
		try {
			DataInputStream in = new DataInputStream(this.socket.getInputStream());
			int length = in.readInt();
			return (length > 0) ? in.readNBytes(length) : receive();
		}
		catch (EOFException | SocketException | SSLException ex) {
			return null;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	boolean isAnswered(byte[] packet) {
		send(packet);
		return receive() != null;
	}

	Socket socket() {
		return this.socket;
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
