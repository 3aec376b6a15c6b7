package io.gossip.demo;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;

/**
 * An attacker who can reach the gossip ports but does not have the encryption key. It
 * impersonates a node and announces that this node has left. The packets are well-formed,
 * so a cluster without a key would accept them.
 */
final class DemoStranger {

	/** The number of forged packets that each node gets. */
	static final int PACKETS = 10;

	private static final int PACKET_BYTES = 512;

	private final String cluster;

	/**
	 * Creates an attacker.
	 * @param cluster the name of the cluster, which is not a secret
	 */
	DemoStranger(String cluster) {
		this.cluster = cluster;
	}

	/**
	 * Tells some nodes that another one has left.
	 * @param victim the node to impersonate, which is still running
	 * @param receivers the nodes that get the packets
	 */
	void remove(MemberStatus victim, List<DemoNode> receivers) {
		try (DatagramSocket socket = new DatagramSocket()) {
			for (DemoNode receiver : receivers) {
				PacketEncoder packet = forge(victim, receiver);
				InetSocketAddress to = new InetSocketAddress(InetAddress.getLoopbackAddress(),
						receiver.gossipAddress().port());
				for (int sent = 0; sent < PACKETS; sent++) {
					socket.send(new DatagramPacket(packet.buffer(), packet.length(), to));
				}
			}
		}
		catch (IOException ex) {
			throw new DemoFailure("cannot send the forged packets: " + ex);
		}
	}

	private PacketEncoder forge(MemberStatus victim, DemoNode receiver) {
		long id = victim.member().id().value();
		int startId = victim.member().startId();
		int incarnation = Math.toIntExact(victim.incarnation()) + 1;
		PacketEncoder packet = new PacketEncoder(new PacketScratch(PACKET_BYTES),
				PacketHeader.clusterIdOf(this.cluster));
		packet.start(PACKET_BYTES, 0, id, startId, incarnation);
		packet.receiver(receiver.statusOf(receiver).orElseThrow().member().startId());
		packet.liveness(id, MemberState.LEFT, incarnation, startId, 0, 0);
		return packet;
	}

}
