package io.gossip.internal.runtime;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.SslSettings;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.KeyRing;
import io.gossip.internal.security.CertificateSource;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.security.RejectedPeers;
import io.gossip.internal.support.DaemonThreads;
import io.gossip.internal.transport.BoundPort;
import io.gossip.internal.transport.DatagramEndpoint;
import io.gossip.internal.transport.Inbound;
import io.gossip.internal.transport.LoopLocal;
import io.gossip.internal.transport.StreamEndpoint;
import io.gossip.internal.transport.StreamHandshakes;
import io.gossip.internal.transport.TlsStreams;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * Opens the sockets of one run of a node, and protects them with a shared key, with
 * certificates or not at all.
 *
 * <p>
 * This object is created when the node starts, not before. A checkpoint of the JVM or a
 * native image must not contain the random session number of a node. Otherwise, all
 * processes that start from it would encrypt with the same keys and nonces.
 */
final class NodeSecurity implements RingExchange.Wire {

	/**
	 * The maximum number of certificate checks that wait for their thread. Further checks
	 * are dropped, so their handshakes time out.
	 */
	private static final int HANDSHAKES_MAX = 1024;

	/**
	 * The maximum time that a new key has to reach all members before this node uses it.
	 */
	private static final long SPREAD_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

	/**
	 * How many times this node exchanges keys with a random member before it uses a new
	 * key.
	 */
	private static final int TIMES_TOLD = 30;

	private final GossipConfig config;

	private final NodeKeys keys;

	private final SecureRandom random;

	private final LoopLocal local;

	private final RejectedPeers refusals;

	private final KeyChange change;

	private final OpenedDatagrams opened;

	private final @Nullable Ring ring;

	private final NodeLog log;

	private @Nullable SealedDatagrams sealed;

	private @Nullable StreamEndpoint streams;

	private volatile @Nullable ClusterKey sealing;

	/**
	 * The objects that only a node with a certificate needs. Such nodes share a ring of
	 * keys for their datagrams.
	 */
	private record Ring(KeyRing keys, RingExchange exchange, CertificateWatch watch, TlsStreams tls, long pauseNanos) {
	}

	/**
	 * Creates the protection of one run.
	 * @param config the settings
	 * @param certificate the certificate of the node, null if it has none
	 * @param random a secure source for keys and sessions
	 * @param next receives the decrypted packets
	 * @param view returns the current view
	 * @param self the identity of the node
	 * @param log logs new keys and certificates
	 * @param sink receives a description of each peer whose packets this node refuses
	 */
	NodeSecurity(GossipConfig config, @Nullable CertificateSource certificate, SecureRandom random, Inbound next,
			Supplier<ClusterView> view, NodeId self, NodeLog log, RejectedPeers.Sink sink) {
		int membersMax = config.limits().maxMembers();
		this.config = config;
		this.keys = NodeKeys.of(config);
		this.random = random;
		this.local = LoopLocal.current();
		this.log = log;
		this.refusals = new RejectedPeers(this.keys, System::nanoTime, sink);
		this.change = new KeyChange(this.keys.isChanging(), membersMax);
		this.ring = (certificate != null && config.security().ssl() != null)
				? ring(config.security().ssl(), certificate, view, self) : null;
		this.opened = new OpenedDatagrams(next, this.local, this.keys, this.refusals, this.change, System::nanoTime,
				membersMax, (this.ring != null) ? this.ring.exchange : null);
	}

	private Ring ring(SslSettings ssl, CertificateSource certificate, Supplier<ClusterView> view, NodeId self) {
		String cluster = this.config.node().cluster();
		long lifetimeNanos = ssl.keyLifetime().toNanos();
		long spreadNanos = Math.min(SPREAD_NANOS_MAX, lifetimeNanos / 4);
		KeyRing ringKeys = new KeyRing(cluster, this.random, lifetimeNanos, spreadNanos);
		ThreadPoolExecutor executor = DaemonThreads.oneAtATime(HANDSHAKES_MAX,
				new DaemonThreads("gossip-tls-" + this.config.node().name()));
		return new Ring(ringKeys,
				new RingExchange(ringKeys, spreadNanos, cluster, self, view, this.random, System.nanoTime(), this),
				new CertificateWatch(certificate, executor, Clock.systemUTC(), this.log),
				new TlsStreams(certificate, cluster, executor), spreadNanos / TIMES_TOLD);
	}

	/**
	 * Reads and checks the certificate of a node before it binds its port.
	 * @return the certificate, null if the settings have none
	 * @throws GossipException.InvalidSetting if other members would refuse it, or if the
	 * library netty-handler is missing
	 */
	static @Nullable CertificateSource certificate(GossipConfig config) {
		SslSettings ssl = config.security().ssl();
		if (ssl == null) {
			return null;
		}
		try {
			Class.forName("io.netty.handler.ssl.SslHandler", false, NodeSecurity.class.getClassLoader());
		}
		catch (ClassNotFoundException ex) {
			throw new GossipException.InvalidSetting("security.ssl.bundle", "set",
					"needs the library io.netty:netty-handler: add it to the dependencies of the application");
		}
		return new CertificateSource(ssl.context(), config.node(), Clock.systemUTC());
	}

	/**
	 * Registers the bound sockets with the event loop, and returns the object that sends
	 * through them.
	 */
	DriverEffects open(BoundPort port, EventLoop loop) {
		DatagramEndpoint datagrams = DatagramEndpoint.open(port, loop, this.local, this.opened);
		StreamHandshakes handshakes = new StreamHandshakes(this.keys, this.random, this.refusals,
				(this.ring != null) ? this.ring.tls : null);
		StreamEndpoint newStreams = StreamEndpoint.open(port, loop, this.local, this.config.transport(), this.opened,
				handshakes);
		SealedDatagrams newSealed = new SealedDatagrams(datagrams, this.local, this.keys, this.random);
		this.streams = newStreams;
		this.sealed = newSealed;
		if (this.ring == null) {
			return new DriverEffects(newSealed, newStreams, null, null);
		}
		Ring running = this.ring;
		ScheduledFuture<?> timer = loop.scheduleWithFixedDelay(() -> onTimer(running), 0, running.pauseNanos,
				TimeUnit.NANOSECONDS);
		return new DriverEffects(newSealed, newStreams, running.exchange, timer);
	}

	private void onTimer(Ring running) {
		long nowNanos = System.nanoTime();
		running.exchange.onTimer(nowNanos);
		running.watch.onTimer(nowNanos);
		onKeys(nowNanos);
	}

	@Override
	public void send(Address to, byte[] frame) {
		if (this.streams != null) {
			this.streams.send(to, frame, 0, frame.length);
			this.streams.flush();
		}
	}

	@Override
	public void onKeys(long nowNanos) {
		if (this.ring == null || this.sealed == null) {
			return;
		}
		this.opened.use(this.ring.keys.keys());
		ClusterKey now = this.ring.keys.sealing(nowNanos);
		if (now != null && !now.equals(this.sealing)) {
			this.sealing = now;
			this.sealed.use(now);
			this.log.seals(List.of(now));
		}
	}

	/** Returns the current status. Any thread may call this method. */
	SecurityStatus status(ClusterView view, NodeId self) {
		return status(this.config, this.sealing, this.change.lacking(view, self), this.opened.sessions());
	}

	/** Returns the status of a node that was never started. */
	static SecurityStatus statusBeforeStart(GossipConfig config) {
		return status(config, null, List.of(), 0);
	}

	private static SecurityStatus status(GossipConfig config, @Nullable ClusterKey ofRing, List<String> lacking,
			int sessions) {
		List<ClusterKey> keys = (ofRing != null) ? List.of(ofRing) : config.security().keys(config.node().cluster());
		return new SecurityStatus(config.security().isSealed(), keys.isEmpty() ? null : keys.get(0).toString(),
				(keys.size() < 2) ? null : keys.get(1).toString(), config.security().acceptPlaintext(), lacking,
				sessions);
	}

}
