package io.gossip.internal.runtime;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.monitor.NodeLog;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.seeds.OwnAddresses;
import org.jspecify.annotations.Nullable;

/** The port through which the runtime sends and receives packets. */
@FunctionalInterface
public interface Transport {

	/**
	 * Acquires the addresses for one running node. This may block, and runs on the thread
	 * that starts the node.
	 * @throws GossipException if the port is in use
	 * @throws InvalidSettingException if an address or the certificate cannot be used
	 */
	Endpoint bind(GossipConfig config);

	/**
	 * The bound transport of one running node. The node thread calls it, unless noted.
	 */
	interface Endpoint {

		/** Returns the bound and the advertised address. Any thread may call this. */
		OwnAddresses addresses();

		/** Returns whether any other node can reach this endpoint. */
		default boolean hasPeers() {
			return true;
		}

		/** Returns whether packets are encrypted although the settings have no key. */
		default boolean hasLocalSecret() {
			return false;
		}

		/** Adjusts the metadata that the node is about to publish. */
		default void describe(Map<String, String> metadata) {
		}

		/** Begins to pass received packets to the host. */
		void open(Host host);

		/** Sends a datagram, copying the bytes. */
		void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length);

		/**
		 * Sends a frame on a connection, copying the bytes.
		 * @param written if not null, completes when the frame has been written, or fails
		 * with a {@link GossipException}
		 */
		void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length,
				@Nullable CompletableFuture<Void> written);

		/** Returns whether a frame would arrive as soon as a datagram. */
		default boolean isConnected(Address to) {
			return true;
		}

		/** Stops using the established connection to an address, if there is one. */
		default void disconnect(Address to) {
		}

		/**
		 * Names the seeds, whose route may decide the advertised address. A background
		 * thread calls this, and it may block.
		 */
		default void routeTo(List<Address> seeds) {
		}

		/** Writes out what was sent since the last flush. */
		default void flush() {
		}

		/**
		 * Releases the addresses. Another thread calls this if the node thread is gone.
		 * @return completes when they can be bound again
		 */
		Future<?> close();

		/**
		 * Returns the state of encryption, or null if the settings tell all there is. Any
		 * thread may call this.
		 */
		default @Nullable SecurityStatus security(ClusterView view) {
			return null;
		}

		/** Returns the cache of members that nodes on the same thread share. */
		default MemberInterner interner() {
			return new MemberInterner(16);
		}

		/** Returns the packet buffers that nodes on the same thread share. */
		default PacketScratch scratch(int maxFrameBytes) {
			return new PacketScratch(maxFrameBytes);
		}

	}

	/**
	 * The node that an endpoint serves.
	 *
	 * @param inbound receives the packets
	 * @param log reports addresses, keys and certificates
	 * @param findings receives the rejected peers, on the node thread
	 * @param onMoved receives each new advertised address, on the node thread
	 * @param refused returns the certificates that give no access
	 */
	record Host(Inbound inbound, NodeLog log, Consumer<Finding> findings, Consumer<Address> onMoved,
			Supplier<RefusedCertificates> refused) {
	}

}
