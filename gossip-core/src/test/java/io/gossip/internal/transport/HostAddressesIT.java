package io.gossip.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.transport.HostAddresses.Candidate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

	private static InetAddress advertised(String setting, String bound) throws IOException {
		return new HostAddresses(GossipConfig.builder().set(Settings.ADVERTISE_ADDRESS, setting).build(), ip(bound))
			.toAdvertise(List.of(), null);
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.0.0.0", "::" })
	void aWildcardIsNeverAdvertised(String wildcard) throws IOException {
		assertThat(advertised(null, wildcard).isAnyLocalAddress()).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "0.0.0.0, wildcard", "::, wildcard", "203.0.113.0/24, '127.0.0.1 on lo'", "10.0.0.0/33, valid subnet",
			"eth0/8, valid subnet", "no-such-host.invalid, network interface" })
	void anAddressThatCannotBeAdvertisedIsRejectedWithTheReason(String setting, String reason) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> advertised(setting, "127.0.0.1"))
			.withMessageContaining("transport.advertise-address")
			.withMessageContaining(reason);
	}

	@ParameterizedTest
	@CsvSource({ ", 127.0.0.2", "203.0.113.9, 203.0.113.9", "[2001:db8::1], 2001:db8::1", "localhost, 127.0.0.1",
			"127.0.0.0/8, 127.0.0.1" })
	void theBoundAddressIsAdvertisedUnlessAnotherIsConfigured(String setting, String expected) throws IOException {
		assertThat(advertised(setting, "127.0.0.2")).isEqualTo(ip(expected));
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
