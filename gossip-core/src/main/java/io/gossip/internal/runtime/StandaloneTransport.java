package io.gossip.internal.runtime;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import io.gossip.Address;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.seeds.OwnAddresses;
import org.jspecify.annotations.Nullable;

/** The transport of a cluster of one, which has no sockets and no peers. */
public final class StandaloneTransport implements Transport {

	@Override
	public Endpoint bind(GossipConfig config) {
		int port = config.get(Settings.PORT);
		return new NoPeers(new OwnAddresses(InetAddress.getLoopbackAddress(), port, Address.ofIpv4(0x7F000001, port)));
	}

	private record NoPeers(OwnAddresses addresses) implements Endpoint {

		@Override
		public boolean hasPeers() {
			return false;
		}

		@Override
		public void open(Host host) {
		}

		@Override
		public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		}

		@Override
		public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length,
				@Nullable CompletableFuture<Void> written) {
			SendErrors.lose(written, "a standalone node has no peers");
		}

		@Override
		public Future<?> close() {
			return CompletableFuture.completedFuture(null);
		}

	}

}
