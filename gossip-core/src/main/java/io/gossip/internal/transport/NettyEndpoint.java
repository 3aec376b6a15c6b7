package io.gossip.internal.transport;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.crypto.DatagramEncryptor;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.runtime.Transport;
import io.gossip.internal.security.CertificateSource;
import io.gossip.internal.security.DatagramCipher;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.seeds.OwnAddresses;
import io.gossip.internal.support.LimitedExecutor;
import io.gossip.internal.support.SocketAddresses;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * The sockets of one running node, protected by a shared key, by certificates or not at
 * all.
 *
 * <p>
 * Everything random is created when the node starts, not before. If a checkpoint of the
 * JVM contained the session number, all processes restored from it would encrypt with the
 * same keys and nonces.
 */
final class NettyEndpoint implements Transport.Endpoint {

	private static final long CERTIFICATE_CHECK_MILLIS = 1000;

	private final GossipConfig config;

	private final EventLoopScheduler scheduler;

	private final BoundPort port;

	private final AddressWatch addresses;

	private final @Nullable CertificateSource certificate;

	private final NodeKeys keys;

	private volatile @Nullable Sockets sockets;

	private volatile @Nullable Future<?> certificateTimer;

	NettyEndpoint(GossipConfig config, EventLoopScheduler scheduler, BoundPort port, AddressWatch addresses,
			NodeKeys keys, @Nullable CertificateSource certificate) {
		this.config = config;
		this.scheduler = scheduler;
		this.port = port;
		this.addresses = addresses;
		this.certificate = certificate;
		this.keys = keys;
	}

	@Override
	public OwnAddresses addresses() {
		return this.addresses.addresses();
	}

	@Override
	public boolean hasLocalSecret() {
		return this.keys.isLocal();
	}

	@Override
	public void routeTo(List<Address> seeds) {
		this.addresses.routeTo(seeds);
	}

	@Override
	public void open(Transport.Host host) {
		SecureRandom random = new SecureRandom();
		LoopLocal local = LoopLocal.current();
		EventLoop loop = this.scheduler.loop();
		DatagramCipher cipher = new DatagramCipher(this.keys, random, this.config.get(AdvancedSettings.MAX_MEMBERS));
		RejectedPeers rejected = new RejectedPeers(this.keys, host.findings());
		DecryptingInbound inbound = new DecryptingInbound(host.inbound(), local, cipher, rejected);
		ConnectionSecurity security = new ConnectionSecurity(this.keys,
				PacketHeader.clusterIdOf(this.config.get(Settings.CLUSTER)), random, rejected,
				(this.certificate != null) ? startTls(this.certificate, host, rejected) : null);
		this.sockets = new Sockets(
				local, cipher, inbound, (this.port.datagrams() != null)
						? DatagramEndpoint.open(this.port.datagrams(), loop, local, inbound) : null,
				TcpEndpoint.open(this.port, loop, local, this.config, inbound, security));
		host.log().listening(SocketAddresses.of(this.port.host(), this.port.port()), this.config);
		this.addresses.start(host.onMoved());
	}

	private TlsConnections startTls(CertificateSource source, Transport.Host host, RejectedPeers rejected) {
		Executor background = new LimitedExecutor(this.scheduler, 1);
		CertificateWatch watch = new CertificateWatch(source, background, Clock.systemUTC(), host.log());
		this.certificateTimer = this.scheduler.loop()
			.scheduleWithFixedDelay(watch::onTimer, 0, CERTIFICATE_CHECK_MILLIS, TimeUnit.MILLISECONDS);
		return new TlsConnections(source, this.config.get(Settings.CLUSTER), background, host.refused(), rejected);
	}

	private Sockets sockets() {
		return Objects.requireNonNull(this.sockets, "the engine sends only after the endpoint has been opened");
	}

	@Override
	public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		Sockets open = sockets();
		DatagramEndpoint datagrams = Objects.requireNonNull(open.datagrams, "a node with a certificate has no UDP");
		byte[] target = open.local.encryptScratch(length + DatagramEncryptor.OVERHEAD_BYTES);
		int copies = open.cipher.begin();
		for (int copy = 0; copy < copies; copy++) {
			datagrams.send(to, trafficClass, target, 0, open.cipher.encrypt(copy, buffer, offset, length, target));
		}
	}

	@Override
	public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length,
			@Nullable CompletableFuture<Void> written) {
		sockets().connections.send(to, buffer, offset, length, written);
	}

	@Override
	public boolean isConnected(Address to) {
		return sockets().datagrams == null || sockets().connections.isOpen(to);
	}

	@Override
	public void disconnect(Address to) {
		sockets().connections.disconnect(to);
	}

	@Override
	public void flush() {
		Sockets open = sockets();
		if (open.datagrams != null) {
			open.datagrams.flush();
		}
		open.connections.flush();
	}

	@Override
	public Future<?> close() {
		Sockets open = this.sockets;
		this.addresses.stop();
		CompletableFuture<Void> free = new CompletableFuture<>();
		Future<?> timer = this.certificateTimer;
		if (timer != null) {
			timer.cancel(false);
		}
		if (open != null && this.scheduler.isNodeThread() && !this.scheduler.loop().isShuttingDown()) {
			if (open.datagrams != null) {
				open.datagrams.close();
			}
			open.connections.close();
			// A closed port becomes free only when the selector has run once more. The
			// first timer may still fire in this pass of the event loop, but the second
			// cannot.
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
		return (open != null) ? this.keys.status(view, open.inbound.sessions()) : null;
	}

	@Override
	public MemberInterner interner() {
		return LoopLocal.current().interner();
	}

	@Override
	public PacketScratch scratch(int maxFrameBytes) {
		return LoopLocal.current().packetScratch(maxFrameBytes);
	}

	/** What exists once the endpoint has been opened on the event loop. */
	private record Sockets(LoopLocal local, DatagramCipher cipher, DecryptingInbound inbound,
			@Nullable DatagramEndpoint datagrams, TcpEndpoint connections) {
	}

}
