package io.gossip.internal.transport;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import io.gossip.Address;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.KeyRing;
import io.gossip.internal.runtime.NodeLog;
import io.gossip.internal.runtime.Transport;
import io.gossip.internal.security.CertificateSource;
import io.gossip.internal.security.DatagramCipher;
import io.gossip.internal.security.RingExchange;
import io.gossip.internal.support.LimitedExecutor;
import org.jspecify.annotations.Nullable;

/**
 * What a node with a certificate needs beyond its sockets: TLS for connections, the ring
 * of keys that encrypts its datagrams, and a timer that rotates those keys and watches
 * the certificate.
 */
final class CertificateKeys implements RingExchange.Wire {

	/** The longest time that a new key gets to reach all members before it is used. */
	private static final long SPREAD_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

	/** How often this node exchanges keys with a random member in that time. */
	private static final int EXCHANGES = 10;

	private final KeyRing ring;

	private final RingExchange exchange;

	private final TlsConnections tls;

	private final DatagramCipher cipher;

	private final BiConsumer<Address, byte[]> sender;

	private final NodeLog log;

	private final Future<?> timer;

	private Set<String> revoked;

	private volatile @Nullable ClusterKey current;

	CertificateKeys(GossipConfig config, CertificateSource certificate, EventLoopScheduler scheduler,
			Transport.Host host, DatagramCipher cipher, BiConsumer<Address, byte[]> sender) {
		String cluster = config.get(Settings.CLUSTER);
		long lifetimeNanos = config.get(AdvancedSettings.KEY_LIFETIME).toNanos();
		long spreadNanos = Math.min(SPREAD_NANOS_MAX, lifetimeNanos / 4);
		SecureRandom random = new SecureRandom();
		Executor background = new LimitedExecutor(scheduler, 1);
		this.cipher = cipher;
		this.sender = sender;
		this.log = host.log();
		this.ring = new KeyRing(cluster, random, lifetimeNanos, spreadNanos);
		this.exchange = new RingExchange(this.ring, spreadNanos, cluster, host.id(), host.view(), random,
				System.nanoTime(), this);
		this.tls = new TlsConnections(certificate, cluster, background, host.revoked());
		CertificateWatch watch = new CertificateWatch(certificate, background, Clock.systemUTC(), this.log);
		this.revoked = host.revoked().get();
		this.timer = scheduler.loop().scheduleWithFixedDelay(() -> {
			long nowNanos = System.nanoTime();
			Set<String> known = this.revoked;
			this.revoked = host.revoked().get();
			// A new bundle may trust fewer authorities, which its context does not
			// reveal.
			if (watch.onTimer() || this.tls.takeExpiry() || !known.containsAll(this.revoked)) {
				this.ring.compromise(nowNanos);
			}
			// If all certificates expire, the cluster goes on with the key that it has.
			this.exchange.onTimer(nowNanos, watch.isValid());
			onKeys(nowNanos);
		}, 0, spreadNanos / EXCHANGES, TimeUnit.NANOSECONDS);
	}

	RingExchange exchange() {
		return this.exchange;
	}

	TlsConnections tls() {
		return this.tls;
	}

	/** Returns the key that encrypts datagrams, or null. Any thread may call this. */
	@Nullable ClusterKey current() {
		return this.current;
	}

	@Override
	public void send(Address to, byte[] frame) {
		this.sender.accept(to, frame);
	}

	@Override
	public void onKeys(long nowNanos) {
		this.cipher.decryptor().use(this.ring.keys());
		ClusterKey key = this.ring.encrypting(nowNanos);
		if (key != null && !key.equals(this.current)) {
			this.current = key;
			this.cipher.encryptWith(key);
			this.log.encrypts(List.of(key));
		}
	}

	void close() {
		this.timer.cancel(false);
	}

}
