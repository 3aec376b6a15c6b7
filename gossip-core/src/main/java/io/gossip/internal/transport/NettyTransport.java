package io.gossip.internal.transport;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.runtime.Transport;
import io.gossip.internal.security.CertificateSource;
import io.gossip.internal.security.NodeKeys;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The production {@link Transport}: UDP and TCP on one port number. */
public final class NettyTransport implements Transport {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.node.GossipNode");

	private static final Duration NAME_RETRY_DELAY = Duration.ofMillis(250);

	private final EventLoopScheduler scheduler;

	public NettyTransport(EventLoopScheduler scheduler) {
		this.scheduler = scheduler;
	}

	@Override
	public Endpoint bind(GossipConfig config) {
		if (this.scheduler.loop().isShuttingDown()) {
			throw new IllegalStateException("The node cannot start, because its event loop group is shut down");
		}
		CertificateSource certificate = config.sslContext().map((source) -> certificate(source, config)).orElse(null);
		NodeKeys keys = NodeKeys.withLocalSecret(config);
		long endNanos = this.scheduler.nanoTime() + config.get(Settings.JOIN_TIMEOUT).toNanos();
		for (int attempt = 0;; attempt++) {
			try {
				return bind(config, keys, certificate);
			}
			catch (InvalidSettingException ex) {
				if (!isAboutOwnName(ex, config) || endNanos - this.scheduler.nanoTime() <= 0
						|| this.scheduler.isNodeThread() || Thread.currentThread().isInterrupted()) {
					throw ex;
				}
				if (attempt == 0) {
					LOGGER.info("Waiting up to {} ms (gossip.join.timeout) for DNS to know gossip.{} {}",
							config.get(Settings.JOIN_TIMEOUT).toMillis(), ex.setting(), ex.value());
				}
				this.scheduler.awaitQuietly(new CompletableFuture<>(), NAME_RETRY_DELAY);
			}
		}
	}

	/** The name of a pod that has just been created is missing or stale for a while. */
	private static boolean isAboutOwnName(InvalidSettingException failure, GossipConfig config) {
		return Stream.of(Settings.BIND_ADDRESS, Settings.ADVERTISE_ADDRESS)
			.filter((setting) -> setting.name().equals(failure.setting()))
			.anyMatch((setting) -> HostAddresses.isHostName(config.find(setting).map(String::strip).orElse(null)));
	}

	private Endpoint bind(GossipConfig config, NodeKeys keys, @Nullable CertificateSource certificate) {
		BoundPort port = BoundPort.bind(HostAddresses.toBind(config), config);
		try {
			return new NettyEndpoint(config, this.scheduler, port, new AddressWatch(config, this.scheduler, port), keys,
					certificate);
		}
		catch (RuntimeException | Error ex) {
			port.close();
			throw ex;
		}
	}

	private CertificateSource certificate(Supplier<SSLContext> source, GossipConfig config) {
		try {
			Class.forName("io.netty.handler.ssl.SslHandler", false, NettyTransport.class.getClassLoader());
		}
		catch (ClassNotFoundException ex) {
			throw new InvalidSettingException("security.ssl.bundle", "set",
					"needs the library io.netty:netty-handler: add it to the dependencies of the application");
		}
		return new CertificateSource(source, config, this.scheduler::now);
	}

}
