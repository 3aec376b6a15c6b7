package io.gossip.internal.protocol.engine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.MemberState;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.UpdateSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The age of an update is true, by whichever way the update comes. Nodes report it to
 * their observers.
 */
class UpdateAgeTests {

	private static final long LATE_NANOS = 40 * EngineHarness.SECOND;

	private final EngineHarness harness = new EngineHarness(6);

	private Node author;

	private Node late;

	@BeforeEach
	void start() {
		List<Node> nodes = this.harness.cluster(4, (config) -> config);
		this.author = nodes.get(1);
		this.late = nodes.get(3);
		this.harness.run(10 * EngineHarness.SECOND);
		forget();
	}

	private void forget() {
		this.harness.nodes.values().forEach((node) -> {
			node.rumorAges.clear();
			node.ways.clear();
		});
	}

	private void update(String value) {
		this.author.engine.updateMetadata(this.harness.now, new TreeMap<>(Map.of("key", value)));
	}

	private boolean isLateUpToDate() {
		return this.late.memberOf(this.author.engine.self().id()).contentVersion() == this.author.engine.self()
			.contentVersion();
	}

	/** Changes the metadata, and keeps all records from one node for a while. */
	private void updateWhileOneMissesIt() {
		this.harness.delivers = (packet) -> !packet.to().equals(this.late.address) || !packet.tells("record ");
		update("new");
		this.harness.run(LATE_NANOS);
		assertThat(isLateUpToDate()).isFalse();
	}

	private void assertThatItCameLateBySync() {
		this.harness.delivers = (packet) -> true;
		assertThat(this.harness.runUntil(this::isLateUpToDate, 30 * EngineHarness.SECOND)).isTrue();
		assertThat(this.late.ways.get(this.late.ways.size() - 1)).isEqualTo(UpdateSource.SYNC);
		assertThat(this.late.rumorAges.get(this.late.rumorAges.size() - 1)).isBetween(LATE_NANOS,
				LATE_NANOS + 30 * EngineHarness.SECOND);
	}

	@Test
	void anUpdateThatOnlyASyncBringsIsAsOldAsItIs() {
		updateWhileOneMissesIt();
		assertThatItCameLateBySync();
	}

	@Test
	void aLaterRefutationDoesNotMakeTheContentYounger() {
		updateWhileOneMissesIt();
		this.harness.peer("accuser")
			.tell(this.author, (packet) -> packet.liveness(this.author.engine.self().id().value(), MemberState.SUSPECT,
					this.author.engine.incarnation(), this.author.engine.self().startId(), 0, 7));
		this.harness.run(EngineHarness.SECOND);
		assertThat(this.late.rumorAges.get(this.late.rumorAges.size() - 1)).as("the age of the refutation")
			.isLessThan(EngineHarness.SECOND);
		assertThatItCameLateBySync();
	}

	@Test
	void anUpdateThatIsPushedIsYoung() {
		update("new");
		this.harness.run(EngineHarness.SECOND);
		assertThat(this.late.ways).containsExactly(UpdateSource.PUSH);
		assertThat(this.late.rumorAges).singleElement()
			.satisfies((age) -> assertThat(age).isLessThan(EngineHarness.SECOND));
	}

	@Test
	void anUpdateThatIsTooLargeForADatagramComesOverAConnection() {
		update("x".repeat(2000));
		assertThat(this.harness.runUntil(this::isLateUpToDate, 10 * EngineHarness.SECOND)).isTrue();
		assertThat(this.late.ways).containsExactly(UpdateSource.CONNECTION);
		assertThat(this.late.rumorAges).singleElement()
			.satisfies((age) -> assertThat(age).isBetween(1L, EngineHarness.SECOND));
	}

	@Test
	void aJoinerCountsFromItsOwnStart() {
		this.harness.run(LATE_NANOS);
		Node joiner = this.harness.node("joiner");
		joiner.join(List.of(this.author.address));
		this.harness.run(5 * EngineHarness.SECOND);
		assertThat(joiner.ways).hasSize(4).containsOnly(UpdateSource.SNAPSHOT);
		assertThat(joiner.rumorAges).allSatisfy((age) -> assertThat(age).isLessThan(EngineHarness.SECOND));
	}

	@Test
	void aMemberThatComesBackWithoutARestartWasNoTrueFailure() {
		this.harness.delivers = (packet) -> !packet.to().equals(this.late.address)
				&& !packet.from().equals(this.late.address);
		this.harness.run(LATE_NANOS);
		assertThat(this.author.count(Counter.FAILURES_REFUTED)).isZero();
		this.harness.delivers = (packet) -> true;
		this.harness.run(LATE_NANOS);
		assertThat(this.author.count(Counter.FAILURES_REFUTED)).isOne();
		this.harness.crash(this.late);
		this.harness.run(LATE_NANOS);
		assertThat(this.author.count(Counter.FAILURES_REFUTED)).as("a true failure").isOne();
	}

}
