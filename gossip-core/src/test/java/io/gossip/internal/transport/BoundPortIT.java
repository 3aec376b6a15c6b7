package io.gossip.internal.transport;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.ServerSocketChannel;

import io.gossip.GossipException.PortInUse;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class BoundPortIT {

	private final InetAddress host = InetAddress.getLoopbackAddress();

	@Test
	void udpAndTcpHaveTheSamePort() throws Exception {
		BoundPort bound = BoundPort.bind(this.host, GossipConfig.builder().set(Settings.PORT, 0).build());
		try {
			assertThat(bound.port()).isPositive();
			assertThat(((InetSocketAddress) bound.connections().getLocalAddress()).getPort()).isEqualTo(bound.port());
			assertThat(((InetSocketAddress) bound.datagrams().getLocalAddress()).getPort()).isEqualTo(bound.port());
		}
		finally {
			bound.close();
		}
	}

	@Test
	void aPortInUseForUdpIsRefusedAndReleasedForTcp() throws Exception {
		try (DatagramSocket taken = new DatagramSocket(TestNodes.unusedPort(), this.host)) {
			int port = taken.getLocalPort();
			assertThatExceptionOfType(PortInUse.class)
				.isThrownBy(() -> BoundPort.bind(this.host, GossipConfig.builder().set(Settings.PORT, port).build()))
				.matches((ex) -> ex.port() == port)
				.withMessageContaining("Port " + port)
				.withMessageContaining(this.host.getHostAddress())
				.withMessageContaining("end the process that uses it");
			try (ServerSocketChannel free = ServerSocketChannel.open()) {
				free.bind(new InetSocketAddress(this.host, port));
				assertThat(free.isOpen()).isTrue();
			}
		}
	}

	@Test
	void theFirstFreePortOfTheRangeIsBound() {
		BoundPort first = BoundPort.bind(this.host,
				GossipConfig.builder().set(Settings.PORT, TestNodes.unusedPort()).build());
		GossipConfig range = GossipConfig.builder()
			.set(Settings.PORT, first.port())
			.set(Settings.PORT_RANGE, 50)
			.build();
		BoundPort second = BoundPort.bind(this.host, range);
		try {
			assertThat(second.port()).isGreaterThan(first.port()).isLessThan(first.port() + 50);
		}
		finally {
			first.close();
			second.close();
		}
	}

	@Test
	void theErrorNamesTheWholeRangeWhenNoPortIsFree() throws Exception {
		BoundPort first = BoundPort.bind(this.host,
				GossipConfig.builder().set(Settings.PORT, TestNodes.unusedPort()).build());
		int next = first.port() + 1;
		try (DatagramSocket second = new DatagramSocket(null)) {
			try {
				second.bind(new InetSocketAddress(this.host, next));
			}
			catch (SocketException ex) {
				assertThat(ex).as("another process uses the port, which serves as well").isNotNull();
			}
			assertThatExceptionOfType(PortInUse.class)
				.isThrownBy(() -> BoundPort.bind(this.host,
						GossipConfig.builder().set(Settings.PORT, first.port()).set(Settings.PORT_RANGE, 2).build()))
				.withMessageContaining("ports " + first.port() + " to " + next)
				.withMessageContaining("raise transport.port-range");
		}
		finally {
			first.close();
		}
	}

}
