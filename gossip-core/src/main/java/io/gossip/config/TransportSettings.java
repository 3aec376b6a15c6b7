package io.gossip.config;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Settings of the sockets.
 *
 * @param bindAddress address to listen on, an IP address or a name of this host
 * @param port UDP and TCP port to listen on, 0 for any free one
 * @param portRange how many consecutive ports to try, starting at {@code port}
 * @param advertiseAddress address at which other members reach this node; null to detect
 * it
 * @param advertisePort port at which other members reach this node, 0 for the port that
 * it listens on
 * @param maxDatagramSize maximum UDP payload to send in bytes, 576 to 8,192. The default
 * of 1,232 fits every IPv6 network
 * @param maxFrameSize maximum size in bytes of a frame, which is one message on a stream;
 * 24,576 to 1,048,576
 * @param maxConnections maximum number of open TCP streams, incoming and outgoing
 * together
 * @param connectTimeout how long opening a stream may take
 * @param idleTimeout how long an unused stream stays open
 */
public record TransportSettings(String bindAddress, int port, int portRange, @Nullable String advertiseAddress,
		int advertisePort, int maxDatagramSize, int maxFrameSize, int maxConnections, Duration connectTimeout,
		Duration idleTimeout) {

	public static final TransportSettings DEFAULTS = new TransportSettings("0.0.0.0", 7946, 1, null, 0, 1232, 65536,
			256, Duration.ofSeconds(2), Duration.ofSeconds(15));

	public TransportSettings withBindAddress(String bindAddress) {
		return new TransportSettings(bindAddress, this.port, this.portRange, this.advertiseAddress, this.advertisePort,
				this.maxDatagramSize, this.maxFrameSize, this.maxConnections, this.connectTimeout, this.idleTimeout);
	}

	public TransportSettings withPort(int port) {
		return new TransportSettings(this.bindAddress, port, this.portRange, this.advertiseAddress, this.advertisePort,
				this.maxDatagramSize, this.maxFrameSize, this.maxConnections, this.connectTimeout, this.idleTimeout);
	}

	public TransportSettings withPortRange(int portRange) {
		return new TransportSettings(this.bindAddress, this.port, portRange, this.advertiseAddress, this.advertisePort,
				this.maxDatagramSize, this.maxFrameSize, this.maxConnections, this.connectTimeout, this.idleTimeout);
	}

	public TransportSettings withAdvertiseAddress(@Nullable String advertiseAddress) {
		return new TransportSettings(this.bindAddress, this.port, this.portRange, advertiseAddress, this.advertisePort,
				this.maxDatagramSize, this.maxFrameSize, this.maxConnections, this.connectTimeout, this.idleTimeout);
	}

	public TransportSettings withAdvertisePort(int advertisePort) {
		return new TransportSettings(this.bindAddress, this.port, this.portRange, this.advertiseAddress, advertisePort,
				this.maxDatagramSize, this.maxFrameSize, this.maxConnections, this.connectTimeout, this.idleTimeout);
	}

	public TransportSettings withMaxDatagramSize(int maxDatagramSize) {
		return new TransportSettings(this.bindAddress, this.port, this.portRange, this.advertiseAddress,
				this.advertisePort, maxDatagramSize, this.maxFrameSize, this.maxConnections, this.connectTimeout,
				this.idleTimeout);
	}

	public TransportSettings withMaxFrameSize(int maxFrameSize) {
		return new TransportSettings(this.bindAddress, this.port, this.portRange, this.advertiseAddress,
				this.advertisePort, this.maxDatagramSize, maxFrameSize, this.maxConnections, this.connectTimeout,
				this.idleTimeout);
	}

	public TransportSettings withMaxConnections(int maxConnections) {
		return new TransportSettings(this.bindAddress, this.port, this.portRange, this.advertiseAddress,
				this.advertisePort, this.maxDatagramSize, this.maxFrameSize, maxConnections, this.connectTimeout,
				this.idleTimeout);
	}

	public TransportSettings withConnectTimeout(Duration connectTimeout) {
		return new TransportSettings(this.bindAddress, this.port, this.portRange, this.advertiseAddress,
				this.advertisePort, this.maxDatagramSize, this.maxFrameSize, this.maxConnections, connectTimeout,
				this.idleTimeout);
	}

	public TransportSettings withIdleTimeout(Duration idleTimeout) {
		return new TransportSettings(this.bindAddress, this.port, this.portRange, this.advertiseAddress,
				this.advertisePort, this.maxDatagramSize, this.maxFrameSize, this.maxConnections, this.connectTimeout,
				idleTimeout);
	}

}
