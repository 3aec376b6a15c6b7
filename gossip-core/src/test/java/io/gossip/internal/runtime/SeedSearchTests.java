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
		}, SeedSearchTests::addressesOf, new DnsServices(DnsServices.HOST_SERVERS), TestNodes.NO_OWN_ADDRESSES);
		Scheduler scheduler = this.time.newScheduler();
		NodeLog log = new NodeLog("node", "cluster", TestNodes.NO_OWN_ADDRESSES.advertised(),
				new NodeWarnings(scheduler::nanoTime), scheduler::nanoTime);
		return new SeedSearch(resolver::resolve, scheduler, new SeedSearch.Node() {

			@Override
			public void join(List<Address> addresses) {
				SeedSearchTests.this.joins.add(addresses);
			}

			@Override
			public void onNoAddress() {
			}

			@Override
			public void ping(Address seed) {
			}

			@Override
			public ClusterView view() {
				return ClusterView.of(IntStream.range(0, SeedSearchTests.this.isAlone ? 1 : 2)
					.mapToObj((i) -> new MemberStatus(Member.of("node-" + i, "10.0.0.7:7946"), MemberState.ALIVE, 1))
					.toArray(MemberStatus[]::new));
			}

		}, log, PAUSE.toNanos());
	}

	private static InetAddress[] addressesOf(String host) throws UnknownHostException {
		if (NOT_FOUND.startsWith(host)) {
			throw new UnknownHostException(host);
		}
		return InetAddress.getAllByName(host);
	}

	private static Address seed(int port) {
		return Address.ofIpv4(0x7F000001, port);
	}

	private void start() {
		this.search.start();
		this.time.runDue();
	}

	/** A node that has not joined may nevertheless know other members. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theSeedsAreLookedUpBeforeEveryJoinAttempt(boolean alone) {
		this.isAlone = alone;
		this.seeds = List.of("127.0.0.1:1", "127.0.0.1:2");
		start();
		this.seeds = List.of("127.0.0.1:3");
		this.search.onJoinAttempt(Duration.ofSeconds(1).toNanos());
		this.time.run(Duration.ofMillis(999));
		assertThat(this.joins).containsExactly(List.of(seed(1), seed(2)), List.of(seed(3)));
	}

	@ParameterizedTest
	@CsvSource({ "true, 12", "false, 2" })
	void aNodeThatIsAloneLooksUpItsSeedsMoreOften(boolean alone, int repetitions) {
		this.isAlone = alone;
		start();
		this.time.run(PAUSE.multipliedBy(12));
		assertThat(this.lookups).isEqualTo(1 + repetitions);
	}

	@Test
	void anEmptyListRemovesTheSeeds() {
		start();
		this.seeds = List.of();
		this.time.run(PAUSE);
		assertThat(this.joins).containsExactly(List.of(seed(1)), List.of());
	}

	@Test
	void aListThatDoesNotResolveRemovesNoSeeds() {
		start();
		this.seeds = List.of(NOT_FOUND);
		this.time.run(PAUSE);
		this.seeds = List.of("127.0.0.1:3", NOT_FOUND);
		this.time.run(PAUSE);
		assertThat(this.joins).containsExactly(List.of(seed(1)), List.of(seed(3)));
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
				this.search.onJoinAttempt(0);
				this.time.runDue();
			}
		};
		start();
		assertThat(this.lookups).isOne();
		assertThat(this.joins).hasSize(1);
	}

	@Test
	void aSearchThatHasEndedInterruptsItsLookupAndGivesTheNodeNoSeeds() {
		this.meanwhile = this.search::end;
		start();
		assertThat(Thread.interrupted()).isTrue();
		this.search.onJoinAttempt(0);
		this.time.run(PAUSE.multipliedBy(12));
		assertThat(this.lookups).isOne();
		assertThat(this.joins).isEmpty();
	}

}
