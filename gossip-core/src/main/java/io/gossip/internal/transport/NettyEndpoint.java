package io.gossip.internal.transport;

import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.crypto.DatagramEncryptor;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.runtime.Transport;
import io.gossip.internal.security.CertificateSource;
import io.gossip.internal.security.DatagramCipher;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.seeds.OwnAddresses;
import io.gossip.internal.support.SocketAddresses;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * The sockets of one run, protected by a shared key, by certificates or not at all.
 *
 * <p>
 * Everything random is created when the node starts, not before. If a checkpoint of the
 * JVM contained the session number, all processes restored from it would encrypt with the
 * same keys and nonces.
 */
final class NettyEndpoint implements Transport.Endpoint {

	private final GossipConfig config;

	private final EventLoopScheduler scheduler;

	private final BoundPort port;

	private final AddressWatch addresses;

	private final @Nullable CertificateSource certificate;

	private final NodeKeys keys;

	private volatile @Nullable Sockets sockets;

	NettyEndpoint(GossipConfig config, EventLoopScheduler scheduler, BoundPort port, AddressWatch addresses,
			@Nullable CertificateSource certificate) {
		this.config = config;
		this.scheduler = scheduler;
		this.port = port;
		this.addresses = addresses;
		this.certificate = certificate;
		this.keys = NodeKeys.of(config);
	}

	@Override
	public OwnAddresses addresses() {
		return this.addresses.addresses();
	}

	@Override
	public void routeTo(List<Address> seeds) {
		this.addresses.routeTo(seeds);
	}

	@Override
	public void open(Transport.Host host) {
		SecureRandom random = new SecureRandom();
		LoopLocal local = LoopLocal.current();
		DatagramCipher cipher = new DatagramCipher(this.keys, random, this.config.get(AdvancedSettings.MAX_MEMBERS));
		RejectedPeers rejected = new RejectedPeers(this.keys, host.findings());
		CertificateKeys ring = (this.certificate != null)
				? new CertificateKeys(this.config, this.certificate, this.scheduler, host, cipher, this::sendKeys)
				: null;
		DecryptingInbound inbound = new DecryptingInbound(host.inbound(), local, cipher, rejected,
				(ring != null) ? ring.exchange() : null);
		EventLoop loop = this.scheduler.loop();
		this.sockets = new Sockets(local, cipher, inbound, ring, DatagramEndpoint.open(this.port, loop, local, inbound),
				TcpEndpoint.open(this.port, loop, local, this.config, inbound,
						new ConnectionHandshakes(this.keys, random, rejected, (ring != null) ? ring.tls() : null)));
		host.log().listening(SocketAddresses.of(this.port.host(), this.port.port()), this.config);
		this.addresses.start(host.onMoved());
	}

	private Sockets sockets() {
		return Objects.requireNonNull(this.sockets, "the engine sends only after the endpoint has been opened");
	}

	@Override
	public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		Sockets open = sockets();
		byte[] target = open.local.encryptScratch(length + DatagramEncryptor.OVERHEAD_BYTES);
		int copies = open.cipher.begin();
		for (int copy = 0; copy < copies; copy++) {
			open.datagrams.send(to, trafficClass, target, 0, open.cipher.encrypt(copy, buffer, offset, length, target));
		}
	}

	@Override
	public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length,
			@Nullable CompletableFuture<Void> written) {
		Sockets open = sockets();
		if (open.ring != null) {
			open.ring.exchange().beforeFrame(System.nanoTime(), to);
		}
		open.connections.send(to, buffer, offset, length, written);
	}

	private void sendKeys(Address to, byte[] frame) {
		sockets().connections.send(to, frame, 0, frame.length);
		sockets().connections.flush();
	}

	@Override
	public void disconnect(Address to) {
		sockets().connections.disconnect(to);
	}

	@Override
	public void flush() {
		sockets().datagrams.flush();
		sockets().connections.flush();
	}

	@Override
	public Future<?> close() {
		Sockets open = this.sockets;
		this.addresses.stop();
		CompletableFuture<Void> free = new CompletableFuture<>();
		if (open != null && open.ring != null) {
			open.ring.close();
		}
		if (open != null && this.scheduler.isNodeThread() && !this.scheduler.loop().isShuttingDown()) {
			open.datagrams.close();
			open.connections.close();
			// A closed port becomes free only when the selector has run once more. The
			// first
			// timer may still fire in this pass of the event loop, but the second cannot.
			long delayNanos = TimeUnit.MILLISECONDS.toNanos(1);
			this.scheduler.schedule(delayNanos, () -> this.scheduler.schedule(delayNanos, () -> free.complete(null)));
		}
		else {
			this.port.close();
			free.complete(null);
		}
		return free;
	}

	@Override
	public @Nullable SecurityStatus security(ClusterView view) {
		Sockets open = this.sockets;
		return (open != null)
				? this.keys.status((open.ring != null) ? open.ring.current() : null, view, open.inbound.sessions())
				: null;
	}

	@Override
	public MemberInterner interner() {
		return LoopLocal.current().interner();
	}

	@Override
	public PacketScratch scratch(int frameBytesMax) {
		return LoopLocal.current().packetScratch(frameBytesMax);
	}

	/** What exists once the endpoint has been opened on the event loop. */
	private record Sockets(LoopLocal local, DatagramCipher cipher, DecryptingInbound inbound,
			@Nullable CertificateKeys ring, DatagramEndpoint datagrams, TcpEndpoint connections) {
	}

}
