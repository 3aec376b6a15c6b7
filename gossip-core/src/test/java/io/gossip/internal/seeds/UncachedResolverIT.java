package io.gossip.internal.seeds;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class UncachedResolverIT {

	private final DnsResponder server;

	@TempDir
	private Path folder;

	UncachedResolverIT() throws IOException {
		this.server = new DnsResponder();
	}

	@AfterEach
	void close() {
		this.server.close();
	}

	private String lookUp(String host, String configuration) throws IOException {
		UncachedResolver hosts = new UncachedResolver(new DnsServices(this.server.url()),
				Files.writeString(this.folder.resolve("resolv.conf"), configuration),
				Files.writeString(this.folder.resolve("hosts"), "127.0.0.1 pinned.invalid # a comment"));
		return hosts.addresses(host)[0].getHostAddress();
	}

	@Test
	void theTargetOfAServiceIsNotLookedUpInASearchDomain() throws Exception {
		this.server.records.put("_gossip._udp.shop.", List.of(new DnsResponder.Srv(0, 0, 7946, "orders.shop")));
		this.server.hosts.putAll(Map.of("orders.shop.", 1, "orders.shop.svc.local.", 2));
		String target = new DnsServices(this.server.url()).services("_gossip._udp.shop").get(0).host();
		assertThat(lookUp(target, "search svc.local\noptions ndots:5")).isEqualTo("10.0.0.1");
		assertThat(lookUp("localhost.", "")).isEqualTo("127.0.0.1");
	}

	@Test
	void everyLookupSeesTheCurrentRecord() throws IOException {
		this.server.hosts.put("orders.", 1);
		assertThat(lookUp("orders", "")).isEqualTo("10.0.0.1");
		this.server.hosts.put("orders.", 2);
		assertThat(lookUp("orders", "")).isEqualTo("10.0.0.2");
	}

	@Test
	void searchDomainsComeFirstIfTheNameHasTooFewDots() throws IOException {
		this.server.hosts.putAll(Map.of("orders.shop.", 1, "orders.shop.svc.local.", 2));
		String search = "search shop.svc.local svc.local\n";
		assertThat(lookUp("orders.shop", search)).isEqualTo("10.0.0.1");
		assertThat(lookUp("orders.shop", search + "options timeout:1 ndots:5")).isEqualTo("10.0.0.2");
		assertThat(lookUp("orders.shop.", search + "options ndots:5")).isEqualTo("10.0.0.1");
		assertThat(lookUp("orders", search)).isEqualTo("10.0.0.2");
	}

	@Test
	void addressesAndNamesInTheHostsFileAreLeftToTheJvm() throws IOException {
		assertThat(lookUp("10.0.0.7", "")).isEqualTo("10.0.0.7");
		assertThat(InetAddress.getByName(lookUp("localhost", "")).isLoopbackAddress()).isTrue();
		this.server.hosts.put("pinned.invalid.", 1);
		assertThatExceptionOfType(UnknownHostException.class).isThrownBy(() -> lookUp("pinned.invalid", ""));
		assertThat(this.server.questions).hasValue(0);
	}

	/** JDK 25 throws one for an IPv6 name server if the host has no IPv6 stack. */
	@Test
	void anUncheckedExceptionOfTheDnsClientLeavesTheLookupToTheJvm() throws IOException {
		Path empty = Files.writeString(this.folder.resolve("empty"), "");
		UncachedResolver hosts = new UncachedResolver(new DnsServices("dns://127.0.0.1:99999"), empty, empty);
		assertThatExceptionOfType(UnknownHostException.class).isThrownBy(() -> hosts.addresses("orders.invalid"));
	}

	@Tag("system")
	@ParameterizedTest
	@CsvSource({ "false, '', 2", "true, '', 1", "true, 'dns://[::1]:1 ', 1" })
	void aJvmWithOnlyAnIpv4StackUsesNeitherAddressesNorServersOfIpv6(boolean isIpv4Only, String first, int count) {
		this.server.hosts.put("orders.", 1);
		this.server.isDualStack = true;
		try (ChildProcess process = ChildProcess
			.java("-Djava.net.preferIPv4Stack=" + isIpv4Only, Lookup.class.getName(), first + this.server.url())
			.start()) {
			process.awaitOutput("Found");
			assertThat(process.output()).contains("Found " + count);
		}
	}

	/** Asks the name server in its argument for the addresses of a host. */
	public static final class Lookup {

		public static void main(String[] args) throws IOException {
			System.out.println("Found " + new DnsServices(args[0]).addresses("orders").size());
		}

	}

}
