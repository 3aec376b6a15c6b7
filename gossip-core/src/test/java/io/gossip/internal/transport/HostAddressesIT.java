package io.gossip.internal.transport;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

import io.gossip.Address;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.transport.HostAddresses.Candidate;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class HostAddressesIT {

	private static InetAddress ip(String literal) {
		try {
			return InetAddress.getByName(literal);
		}
		catch (UnknownHostException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Candidate candidate(String literal, String network, int index) {
		return new Candidate(ip(literal), network, index, true);
	}

	@Test
	void anIpv4AddressOfAnExternalInterfaceIsPreferred() {
		assertThat(HostAddresses.best(List.of(candidate("172.17.0.1", "docker0", 1), candidate("fe80::1", "eth0", 2),
				candidate("2001:db8::1", "eth0", 2), candidate("10.0.0.8", "eth1", 3),
				candidate("10.0.0.7", "eth0", 2))))
			.isEqualTo(ip("10.0.0.7"));
	}

	@Test
	void loopbackIsUsedIfThereIsNoOtherAddress() {
		assertThat(HostAddresses
			.best(List.of(candidate("fe80::1", "eth0", 2), new Candidate(ip("10.0.0.7"), "eth0", 2, false))))
			.matches(InetAddress::isLoopbackAddress);
	}

	@Test
	void aWildcardIsNeverAdvertised() {
		for (String wildcard : List.of("0.0.0.0", "::")) {
			Address advertised = HostAddresses.toAdvertise(GossipConfig.defaults(), ip(wildcard), 7946);
			assertThat(advertised.isWildcard()).isFalse();
			assertThat(advertised.port()).isEqualTo(7946);
			assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> HostAddresses.toAdvertise(
					GossipConfig.builder().set(Settings.ADVERTISE_ADDRESS, wildcard).build(), ip("127.0.0.1"), 7946))
				.withMessageContaining("transport.advertise-address");
		}
	}

	@Test
	void theBoundAddressIsAdvertisedUnlessAnotherIsConfigured() {
		assertThat(HostAddresses.toAdvertise(GossipConfig.defaults(), ip("127.0.0.1"), 81)).hasToString("127.0.0.1:81");
		GossipConfig set = GossipConfig.builder()
			.set(Settings.ADVERTISE_ADDRESS, "203.0.113.9")
			.set(Settings.ADVERTISE_PORT, 99)
			.build();
		assertThat(HostAddresses.toAdvertise(set, ip("127.0.0.1"), 81)).hasToString("203.0.113.9:99");
		GossipConfig named = GossipConfig.builder().set(Settings.ADVERTISE_ADDRESS, "localhost").build();
		assertThat(HostAddresses.toAdvertise(named, ip("127.0.0.1"), 81).isLoopback()).isTrue();
	}

	@Test
	void aBindAddressOfAnotherHostIsRefused() {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(
				() -> HostAddresses.toBind(GossipConfig.builder().set(Settings.BIND_ADDRESS, "203.0.113.9").build()))
			.withMessageContaining("transport.bind-address")
			.withMessageContaining("'203.0.113.9'");
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> HostAddresses
				.toBind(GossipConfig.builder().set(Settings.BIND_ADDRESS, "no-such-host.invalid").build()))
			.withMessageContaining("can be resolved");
	}

}
