package io.gossip.internal.seeds;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import io.gossip.Address;
import io.gossip.testing.TestNodes;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SeedLookupsTests {

	private final VirtualTime time = new VirtualTime();

	/** The lookups of names, each of which is answered when the test runs it. */
	private final Deque<Runnable> queries = new ArrayDeque<>();

	private final List<SeedResolver.Seeds> results = new ArrayList<>();

	private List<String> seeds = List.of("a1", "a2", "a3");

	private Runnable duringTheProvider = () -> {
	};

	private final SeedLookups lookups = new SeedLookups(this.time.newScheduler(),
			(executor, onAnswer) -> new SeedResolver(() -> {
				this.duringTheProvider.run();
				return this.seeds;
			}, (host) -> new InetAddress[] { InetAddress.getByName("10.0.0." + host.substring(1)) },
					new DnsServices(DnsServices.HOST_SERVERS), () -> TestNodes.NO_OWN_ADDRESSES, this.queries::add,
					onAnswer),
			this.results::add);

	private void search() {
		this.lookups.search();
		this.time.runDue();
	}

	private void answerLast() {
		this.queries.removeLast().run();
		this.time.runDue();
	}

	private List<List<String>> hosts() {
		return this.results.stream().map((found) -> found.addresses().stream().map(Address::host).toList()).toList();
	}

	@Test
	void namesThatAnswerPromptlyMakeOneResult() {
		search();
		assertThat(this.queries).hasSize(3);
		answerLast();
		answerLast();
		answerLast();
		this.time.run(Duration.ofMinutes(1));

		assertThat(hosts()).containsExactly(List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"));
	}

	@Test
	void namesWithoutAnAnswerHoldUpNoOtherAndAreUsedWhenTheyArrive() {
		search();
		answerLast();
		this.time.run(Duration.ofMillis(100));
		assertThat(hosts()).containsExactly(List.of("10.0.0.3"));
		assertThat(this.results.get(0).problems()).containsExactly("'a1' has had no answer from DNS",
				"'a2' has had no answer from DNS");

		this.time.run(Duration.ofSeconds(28));
		answerLast();
		assertThat(hosts()).containsExactly(List.of("10.0.0.3"), List.of("10.0.0.2", "10.0.0.3"));
	}

	@Test
	void aLaterSearchNeitherRepeatsNorAwaitsALookupThatHangs() {
		search();
		answerLast();
		this.time.run(Duration.ofSeconds(1));

		search();
		assertThat(this.queries).hasSize(3);
		answerLast();

		assertThat(hosts()).containsExactly(List.of("10.0.0.3"), List.of("10.0.0.3"));
		assertThat(this.results).allMatch(SeedResolver.Seeds::awaitsDns);
	}

	@Test
	void aSearchWithoutAnyAnswerIsPassedOnAfterThreeSecondsAndIsNotTakenForNoSeeds() {
		search();
		this.time.run(Duration.ofMillis(2999));
		assertThat(this.results).isEmpty();
		this.time.run(Duration.ofMillis(1));

		assertThat(this.results).singleElement().matches((found) -> !found.mayBeFirst());
	}

	@Test
	void aSearchThatHasEndedInterruptsTheProviderAndHasNoResult() {
		List<Boolean> interrupted = new ArrayList<>();
		this.seeds = List.of("10.0.0.1");
		this.duringTheProvider = () -> {
			this.lookups.end();
			interrupted.add(Thread.interrupted());
		};
		search();
		search();

		assertThat(interrupted).containsExactly(true);
		assertThat(this.results).isEmpty();
	}

}
