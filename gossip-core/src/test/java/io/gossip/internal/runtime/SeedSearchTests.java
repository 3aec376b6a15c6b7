package io.gossip.internal.runtime;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.internal.seeds.DnsServices;
import io.gossip.internal.seeds.SeedResolver;
import io.gossip.internal.support.Scheduler;
import io.gossip.testing.TestNodes;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class SeedSearchTests {

	private static final Duration PAUSE = Duration.ofSeconds(10);

	private static final String NOT_FOUND = "no-such-host.invalid:2";

	private final VirtualTime time = new VirtualTime();

	private final List<List<Address>> joins = new ArrayList<>();

	private List<String> seeds = List.of("127.0.0.1:1");

	/** What happens while a lookup blocks. */
	private Runnable meanwhile = () -> {
	};

	private int lookups;

	private boolean isAlone = true;

	private final SeedSearch search = newSearch();

	private SeedSearch newSearch() {
		SeedResolver resolver = new SeedResolver(() -> {
			this.lookups++;
			this.meanwhile.run();
			return this.seeds;
		}, SeedSearchTests::addressesOf, new DnsServices(DnsServices.HOST_SERVERS), () -> TestNodes.NO_OWN_ADDRESSES);
		Scheduler scheduler = this.time.newScheduler();
		return new SeedSearch(resolver::resolve, scheduler, new SeedSearch.Node() {

			@Override
			public void onSeeds(SeedResolver.Seeds found) {
			}

			@Override
			public void join(List<Address> addresses) {
				SeedSearchTests.this.joins.add(addresses);
			}

			@Override
			public void onNoAddress() {
			}

			@Override
			public void confirm(List<Address> addresses) {
				join(addresses);
			}

			@Override
			public ClusterView view() {
				return ClusterView.of(IntStream.range(0, SeedSearchTests.this.isAlone ? 1 : 2)
					.mapToObj((i) -> new MemberStatus(Member.of("node-" + i, "10.0.0.7:7946"), MemberState.ALIVE, 1))
					.toArray(MemberStatus[]::new));
			}

		}, PAUSE.toNanos());
	}

	private static InetAddress[] addressesOf(String host) throws UnknownHostException {
		if (NOT_FOUND.startsWith(host)) {
			throw new UnknownHostException(host);
		}
		return host.equals("headless")
				? new InetAddress[] { InetAddress.getByName("10.0.0.7"), InetAddress.getByName("10.0.0.8") }
				: InetAddress.getAllByName(host);
	}

	private static Address seed(int port) {
		return Address.ofIpv4(0x7F000001, port);
	}

	private void start() {
		this.search.start();
		this.time.runDue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aChangeJustAfterTheStartIsSeenWithinASecond(boolean alone) {
		this.isAlone = alone;
		start();
		this.seeds = List.of("127.0.0.1:3");
		this.time.run(Duration.ofSeconds(1));
		assertThat(this.joins).containsExactly(List.of(seed(1)), List.of(seed(3)));
	}

	@ParameterizedTest
	@CsvSource({ "true, 127.0.0.1, 40", "false, 127.0.0.1, 12", "false, 10.0.0.7, 2" })
	void laterLookupsAreRarerInCompanyAndRarestIfAllSeedsAreMembers(boolean alone, String seed, int repetitions) {
		this.isAlone = alone;
		this.seeds = List.of(seed);
		start();
		this.time.run(Duration.ofMinutes(2));
		this.lookups = 0;
		this.time.run(Duration.ofMinutes(2));
		assertThat(this.lookups).isEqualTo(repetitions);
	}

	@ParameterizedTest
	@CsvSource({ "headless, false", "10.0.0.8, true" })
	void theAddressOfAMemberThatHasGoneIsDroppedIfItsNameStillLeadsToTheCluster(String seed, boolean isKept) {
		Address gone = Address.parse("10.0.0.8:7946");
		this.isAlone = false;
		this.seeds = List.of(seed);
		start();
		this.joins.clear();
		this.search.onMemberGone(gone);
		this.time.run(Duration.ofMinutes(2));
		assertThat(this.joins).isNotEmpty().allMatch((addresses) -> addresses.contains(gone) == isKept);
		this.time.run(PAUSE.multipliedBy(2));
		assertThat(this.joins.get(this.joins.size() - 1)).contains(gone);
	}

	@Test
	void aNodeThatLosesItsLastMemberJoinsOnlyThroughAFreshLookup() {
		start();
		this.seeds = List.of("127.0.0.1:3");
		this.search.onMemberGone(seed(2));
		this.time.runDue();
		assertThat(this.joins).containsExactly(List.of(seed(1)), List.of(EngineDriver.NOWHERE), List.of(seed(3)));
	}

	@Test
	void anEmptyListRemovesTheSeeds() {
		start();
		this.seeds = List.of();
		this.time.run(PAUSE);
		assertThat(this.joins).startsWith(List.of(seed(1))).endsWith(List.of());
	}

	@Test
	void seedsThatDoNotResolveAreNeitherContactedNorTakenForNoSeeds() {
		start();
		this.seeds = List.of(NOT_FOUND);
		this.time.run(Duration.ofSeconds(1));
		assertThat(this.joins).containsExactly(List.of(seed(1)), List.of(EngineDriver.NOWHERE));
	}

	@Test
	void aNodeBeginsToJoinAfterThreeSecondsIfTheFirstLookupBlocks() {
		this.meanwhile = () -> this.time.run(Duration.ofSeconds(3));
		start();
		this.time.runDue();
		assertThat(this.joins).containsExactly(List.of(EngineDriver.NOWHERE), List.of(seed(1)));
	}

	@Test
	void noLookupBeginsWhileAnotherOneBlocks() {
		this.meanwhile = () -> {
			for (int i = 0; i < 100; i++) {
				this.search.onMemberGone(seed(1));
				this.time.runDue();
			}
		};
		start();
		assertThat(this.lookups).isOne();
	}

	@Test
	void aSearchThatHasEndedInterruptsItsLookupAndGivesTheNodeNoSeeds() {
		this.meanwhile = this.search::end;
		start();
		assertThat(Thread.interrupted()).isTrue();
		this.time.run(PAUSE.multipliedBy(12));
		assertThat(this.lookups).isOne();
		assertThat(this.joins).isEmpty();
	}

}
