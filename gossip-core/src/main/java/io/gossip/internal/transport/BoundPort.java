package io.gossip.internal.transport;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;

import io.gossip.GossipException;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A TCP and a UDP socket that are bound to one port number.
 *
 * @param connections the TCP socket
 * @param datagrams the UDP socket, or null for a node with a certificate
 * @param host the bound address, which may be a wildcard
 * @param port the port number
 */
public record BoundPort(ServerSocketChannel connections, @Nullable DatagramChannel datagrams, InetAddress host,
		int port) {

	/**
	 * The maximum number of free TCP ports to try if the settings allow any port. The
	 * same port must be free for UDP as well. Windows hands out ports in sequence, and
	 * may have reserved several hundred in a row for UDP.
	 */
	private static final int FREE_PORT_TRIES = 1024;

	private static final int BACKLOG = 512;

	/**
	 * Binds the configured port. If a port range is configured, binds the first port of
	 * the range that is free.
	 * @param host the address to bind
	 * @param transport the settings
	 * @return the sockets
	 * @throws GossipException.PortInUse if no port can be bound
	 */
	public static BoundPort bind(InetAddress host, GossipConfig transport) {
		int tries = (transport.get(Settings.PORT) == 0) ? FREE_PORT_TRIES : transport.get(Settings.PORT_RANGE);
		IOException last = null;
		for (int i = 0; i < tries; i++) {
			int port = (transport.get(Settings.PORT) == 0) ? 0 : transport.get(Settings.PORT) + i;
			try {
				return bind(host, port, transport.sslContext().isEmpty());
			}
			catch (BindException ex) {
				last = ex;
			}
			catch (IOException ex) {
				throw new GossipException("The sockets for gossip on " + host.getHostAddress() + ":" + port
						+ " cannot be opened (" + ex.getMessage() + "): look at the limits on open files and at"
						+ " the network of this host", ex);
			}
		}
		throw new GossipException.PortInUse(transport.get(Settings.PORT), message(host, transport, last), last);
	}

	private static BoundPort bind(InetAddress host, int port, boolean usesUdp) throws IOException {
		ServerSocketChannel connections = ServerSocketChannel.open();
		DatagramChannel datagrams = null;
		try {
			connections.bind(new InetSocketAddress(host, port), BACKLOG);
			int bound = ((InetSocketAddress) connections.getLocalAddress()).getPort();
			if (usesUdp) {
				datagrams = DatagramChannel.open();
				datagrams.bind(new InetSocketAddress(host, bound));
			}
			return new BoundPort(connections, datagrams, host, bound);
		}
		catch (IOException | RuntimeException ex) {
			closeQuietly(connections);
			closeQuietly(datagrams);
			throw ex;
		}
	}

	private static String message(InetAddress host, GossipConfig transport, @Nullable IOException last) {
		String reason = (last != null) ? " (" + last.getMessage() + ")" : "";
		if (transport.get(Settings.PORT) == 0) {
			return "No port on " + host.getHostAddress() + " is free for both UDP and TCP" + reason
					+ ": stop programs that use many ports, or set transport.port";
		}
		if (transport.get(Settings.PORT_RANGE) == 1) {
			return "Port " + transport.get(Settings.PORT) + " on " + host.getHostAddress()
					+ " cannot be bound for both UDP and TCP" + reason + ": end the process that uses it,"
					+ " or set transport.port to another port (0 takes any that is free)";
		}
		return "None of the ports " + transport.get(Settings.PORT) + " to "
				+ (transport.get(Settings.PORT) + transport.get(Settings.PORT_RANGE) - 1) + " on "
				+ host.getHostAddress() + " can be bound for both UDP and TCP" + reason
				+ ": end the processes that use them, or raise transport.port-range, or set transport.port";
	}

	public void close() {
		closeQuietly(this.connections);
		closeQuietly(this.datagrams);
	}

	private static void closeQuietly(@Nullable AutoCloseable socket) {
		if (socket == null) {
			return;
		}
		try {
			socket.close();
		}
		catch (Exception ex) {
			LoggerFactory.getLogger(BoundPort.class).debug("A socket did not close", ex);
		}
	}

}
