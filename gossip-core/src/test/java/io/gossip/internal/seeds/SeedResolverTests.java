package io.gossip.internal.seeds;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.config.SeedProvider;
import io.gossip.internal.seeds.SeedResolver.Seeds;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class SeedResolverTests {

	private static final Map<String, List<String>> ZONE_FILE = Map.of("one", List.of("10.0.0.1"), "many",
			List.of("10.0.0.1", "10.0.0.2", "2001:db8:0:0:0:0:0:1"), "nowhere", List.of("0.0.0.0"));

	@TempDir
	private Path directory;

	private static InetAddress[] lookup(String host) throws UnknownHostException {
		List<String> addresses = ZONE_FILE.get(host);
		if (addresses == null && host.matches("[0-9.:]+")) {
			return new InetAddress[] { InetAddress.getByName(host) };
		}
		if (addresses == null) {
			throw new UnknownHostException(host);
		}
		InetAddress[] found = new InetAddress[addresses.size()];
		for (int i = 0; i < found.length; i++) {
			found[i] = InetAddress.getByName(addresses.get(i));
		}
		return found;
	}

	private static List<SeedAddress> services(String name) throws SeedResolver.NotFound {
		return switch (name) {
			case "_g._udp.one" -> List.of(new SeedAddress("one", 81), new SeedAddress("gone", 82));
			case "_g._udp.crowd" -> IntStream.rangeClosed(1, 1000).mapToObj((i) -> new SeedAddress("one", i)).toList();
			default -> throw new SeedResolver.NotFound("planted", null);
		};
	}

	private static SeedResolver resolver(SeedProvider provider) {
		return Resolvers.blocking(provider, SeedResolverTests::lookup, SeedResolverTests::services,
				() -> TestNodes.NO_OWN_ADDRESSES);

	}

	@Test
	void findsAllAddressesOfAllSeedsOnce() {
		Seeds seeds = resolver(() -> List.of("one:81", "many:81", "one")).resolve();
		assertThat(seeds.addresses()).extracting(Address::toString)
			.containsExactly("10.0.0.1:81", "10.0.0.2:81", "[2001:db8:0:0:0:0:0:1]:81", "10.0.0.1:7946");
		assertThat(seeds.problems()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "127.0.0.1, 127.0.0.1, ::1", "10.0.0.1, 10.0.0.1, 2001:db8::1", "172.17.0.2, 10.0.0.1, 2001:db8::1" })
	void aNodeThatIsBoundToOneAddressIgnoresTheOtherFamilyOfAName(String bound, String advertised, String other)
			throws Exception {
		InetAddress[] both = { InetAddress.getByName(other), InetAddress.getByName(advertised) };
		OwnAddresses own = new OwnAddresses(InetAddress.getByName(bound), 7946, Address.parse(advertised + ":7946"));
		Seeds seeds = Resolvers
			.blocking(() -> List.of("host", "host:7947"), (host) -> both, SeedResolverTests::services, () -> own)
			.resolve();
		assertThat(seeds.own()).containsExactly(own.advertised());
		assertThat(seeds.addresses()).extracting(Address::toString).containsExactly(advertised + ":7947");
	}

	@Test
	void reportsInvalidSeedsAndResolvesTheOthers() {
		Seeds seeds = resolver(() -> List.of("unknown", "one:x", "nowhere", "one")).resolve();
		assertThat(seeds.addresses()).hasSize(1);
		assertThat(seeds.problems()).hasSize(3)
			.anyMatch((problem) -> problem.contains("'unknown' cannot be resolved"))
			.anyMatch((problem) -> problem.contains("'one:x'"))
			.anyMatch((problem) -> problem.contains("wildcard"));
		assertThat(seeds.mayBeFirst()).isFalse();
	}

	@Test
	void anOptionalSeedIsNoneToWaitForEvenIfItsNameIsGone() {
		Seeds seeds = resolver(() -> List.of("optional:one:81", "optional:unknown")).resolve();
		assertThat(seeds.addresses()).extracting(Address::toString).containsExactly("10.0.0.1:81");
		assertThat(seeds.mayBeFirst()).isTrue();
	}

	@Test
	void findsTheHostsOfAServiceAndReportsUnknownOnes() {
		Seeds seeds = resolver(() -> List.of("srv:_g._udp.one", "srv:_g._udp.none")).resolve();
		assertThat(seeds.addresses()).extracting(Address::toString).containsExactly("10.0.0.1:81");
		assertThat(seeds.problems()).containsExactly("'srv:_g._udp.one' cannot be resolved: no host gone",
				"'srv:_g._udp.none' cannot be resolved: planted");
	}

	@Test
	void looksUpOnlySomeHostsOfALargeService() {
		Seeds seeds = resolver(() -> List.of("srv:_g._udp.crowd")).resolve();
		assertThat(seeds.addresses()).hasSize(SeedResolver.MAX_SERVICE_HOSTS);
		assertThat(seeds.problems()).isEmpty();
	}

	@Test
	void readsTheSeedFileForEveryLookup() throws Exception {
		Path file = this.directory.resolve("seeds");
		SeedResolver ofFile = resolver(() -> List.of("file:" + file));
		assertThat(ofFile.resolve().problems()).containsExactly("'file:" + file + "' does not exist");
		assertThat(ofFile.resolve().mayBeFirst()).isFalse();
		Files.writeString(file, "# nobody yet\n\n");
		assertThat(ofFile.resolve()).matches(Seeds::mayBeFirst);
		Files.writeString(file, "\n# the seeds\n  one:81 # the first\r\nsrv:_g._udp.one\n#many\n");
		assertThat(ofFile.resolve().addresses()).extracting(Address::toString).containsExactly("10.0.0.1:81");
		Files.writeString(file, "many");
		assertThat(ofFile.resolve().addresses()).hasSize(3);
	}

	@Test
	void aBadSeedFileDoesNotAffectOtherSeeds() throws Exception {
		Path file = Files.writeString(this.directory.resolve("seeds"), "a b\nfile:/etc/seeds\none\n\u0007");
		Seeds seeds = resolver(() -> List.of("file:/nowhere/at/all", "one:81", "file:" + file)).resolve();
		assertThat(seeds.addresses()).extracting(Address::toString).containsExactly("10.0.0.1:81", "10.0.0.1:7946");
		assertThat(seeds.problems()).hasSize(4)
			.startsWith("'file:/nowhere/at/all' does not exist")
			.anyMatch((problem) -> problem.startsWith("'a b' is not a seed"))
			.anyMatch((problem) -> problem.contains("cannot name another one"))
			.noneMatch((problem) -> problem.contains("\u0007"));
	}

	@Test
	void limitsTheNumberOfLookupsAndOfReportedProblems() {
		List<String> asked = new ArrayList<>();
		SeedResolver resolver = Resolvers.blocking(() -> IntStream.range(0, 1000).mapToObj((i) -> "h" + i).toList(),
				(host) -> {
					asked.add(host);
					throw new UnknownHostException(host);
				}, SeedResolverTests::services, () -> TestNodes.NO_OWN_ADDRESSES);
		Seeds seeds = resolver.resolve();
		assertThat(asked).hasSize(SeedAnswer.MAX_LOOKUPS);
		assertThat(seeds.problems()).hasSize(SeedAnswer.MAX_PROBLEMS + 1).endsWith("and 249 more");
	}

	@Test
	void aProviderThatThrowsDoesNotCountAsOneWithoutSeeds() {
		Seeds failed = resolver(() -> {
			throw new IllegalStateException("planted");
		}).resolve();
		assertThat(failed.mayBeFirst()).isFalse();
		assertThat(failed.problems()).singleElement().asString().contains("planted");
		assertThat(resolver(List::of).resolve().mayBeFirst()).isTrue();
	}

	@Test
	void theOwnAddressesOfANodeAreRemovedFromItsSeeds() throws Exception {
		OwnAddresses own = new OwnAddresses(InetAddress.getByName("0.0.0.0"), 81, Address.ofIpv4(0x0A000001, 82));
		assertThat(resolved(List.of("127.0.1.1:81", "[::1]:81", "one:82", "127.0.0.1:81"), own).mayBeFirst()).isTrue();
		Seeds beside = resolved(List.of("127.0.1.1:81", "127.0.1.1:80"), own);
		assertThat(beside.addresses()).extracting(Address::toString).containsExactly("127.0.1.1:80");
		assertThat(beside.mayBeFirst()).isFalse();
		Seeds unknown = resolved(List.of("127.0.1.1:81", "unknown"), own);
		assertThat(unknown.addresses()).isEmpty();
		assertThat(unknown.mayBeFirst()).as("there is another seed, which does not resolve yet").isFalse();
	}

	private static Seeds resolved(List<String> seeds, OwnAddresses own) {
		return Resolvers.blocking(() -> seeds, SeedResolverTests::lookup, SeedResolverTests::services, () -> own)
			.resolve();
	}

}
