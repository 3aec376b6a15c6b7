package io.gossip.internal.transport;

import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.internal.runtime.Transport;
import io.gossip.internal.security.CertificateSource;

/** The production {@link Transport}: UDP and TCP on one port number. */
public final class NettyTransport implements Transport {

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
		BoundPort port = BoundPort.bind(HostAddresses.toBind(config), config);
		try {
			return new NettyEndpoint(config, this.scheduler, port, new AddressWatch(config, this.scheduler, port),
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
