package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.gossip.Address;
import io.gossip.Codec;
import io.gossip.MemberState;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.membership.VersionWindow;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whatever number a packet claims, the rightful writer supersedes it once the attack has
 * ended.
 */
class ForgedNumbersTests {

	private static final int HONEST = 5;

	private final List<String> heard = new ArrayList<>();

	private final List<MessagesMissed> missed = new ArrayList<>();

	private SimulatedCluster world;

	private Node victim;

	private Forger forger;

	@BeforeEach
	void start() {
		start(1);
	}

	private void start(long seed) {
		this.world = SimulatedCluster.builder().nodes(HONEST + 1).seed(seed).build();
		this.world.nodes().forEach(ForgedNumbersTests::topic);
		this.world.startAll();
		run(20);
		this.world.world().invariants().clear();
		this.victim = this.world.node(2);
		this.forger = new Forger(this.world, this.world.node(HONEST), this.victim);
		topic(this.world.node(0)).subscribe((message) -> this.heard.add(message.payload()));
		topic(this.world.node(0)).onMissed(this.missed::add);
	}

	private static Topic<String> topic(Node node) {
		return node.cluster().topic(HostileNode.TOPIC, Codec.string());
	}

	private void run(int seconds) {
		this.world.run(Duration.ofSeconds(seconds));
	}

	@ParameterizedTest
	@CsvSource({ "LEFT,2147482621,1,false", "LEFT,2147482621,1,true", "ALIVE,2147482621,2147482621,false",
			"ALIVE,2147482621,2147482621,true", "ALIVE,2147482623,2,false", "ALIVE,1,2147482623,false",
			"ALIVE,1,2147482623,true" })
	void aMemberOutlivesAFrameWithAHugeVersion(MemberState state, int incarnation, int contentVersion,
			boolean restarts) {
		this.forger.record(state, incarnation, contentVersion);
		this.world.run(Duration.ofNanos(1));
		Address held = this.world.node(0).view().find(this.victim.id()).orElseThrow().member().address();
		assertThat(!held.equals(this.victim.address())).as("the forgery is believed unless it is a tombstone")
			.isEqualTo(state.isLive());
		run(1);
		if (restarts) {
			this.victim.restart();
		}
		run(15);
		assertThatAllRecordsAreTrue();
	}

	@Test
	void aMemberOutlivesVersionsThatRoseToTheHighestInSmallSteps() {
		for (long version = 0; version < Integer.MAX_VALUE; version += VersionWindow.MAX_DISTANCE / 2) {
			int claimed = (int) Math.min(version, WireLimits.MAX_VERSION);
			this.forger.record(MemberState.LEFT, claimed, claimed);
			this.world.run(Duration.ofMillis(5));
		}
		this.forger.record(MemberState.LEFT, WireLimits.MAX_VERSION, WireLimits.MAX_VERSION);
		run(15);
		assertThatAllRecordsAreTrue();
	}

	@Test
	void aForgedRecordWithTheTrueVersionsIsReplaced() {
		this.forger.record(MemberState.ALIVE, WireLimits.MAX_VERSION, 1);
		this.forger.record(MemberState.ALIVE, this.victim.engine().incarnation(),
				this.victim.engine().self().contentVersion());
		run(5);
		assertThatAllRecordsAreTrue();
	}

	private void assertThatAllRecordsAreTrue() {
		for (Node observer : honest()) {
			for (Node subject : honest()) {
				assertThat(observer.view().find(subject.id())).as("%s at %s", subject, observer)
					.hasValueSatisfying((status) -> {
						assertThat(status.state()).isEqualTo(MemberState.ALIVE);
						assertThat(MemberRecord.isIdentical(status.member(), subject.engine().self())).isTrue();
					});
			}
		}
	}

	private List<Node> honest() {
		return this.world.nodes().subList(0, HONEST);
	}

	@ParameterizedTest
	@ValueSource(longs = { HostileNode.MAX_TIMESTAMP, 4_900_000_000_000_000L })
	void aValueWithATimestampOfTheFutureCanBeOverwritten(long timestamp) {
		this.forger.value("mode", "forged", timestamp);
		run(1);
		assertThat(this.world.node(0).cluster().values().get("mode").isPresent()
				|| this.world.statistics().drops(DropReason.IMPLAUSIBLE) > 0)
			.as("the forgery has arrived")
			.isTrue();
		this.world.node(0).cluster().values().put("mode", "real");
		run(1);
		assertThat(honest()).allSatisfy((node) -> assertThat(node.cluster().values().get("mode")).contains("real"));
	}

	@Test
	void aBroadcastWithAFarNumberHidesNoOther() {
		this.forger.broadcast(WireLimits.MAX_VERSION - 1, "other", new byte[1]);
		this.forger.broadcast(0, "other", new byte[1]);
		run(1);
		long before = this.world.node(0).counters().get(Counter.MESSAGES_RECEIVED);
		this.victim.tell((engine, nowNanos) -> engine.broadcast(nowNanos, MessageBody.encode("other", new byte[2])));
		run(1);
		assertThat(this.world.node(0).counters().get(Counter.MESSAGES_RECEIVED)).isEqualTo(before + 1);
	}

	@Test
	void aReceiverLimitsTheBroadcastsOfEachOrigin() {
		for (int i = 0; i < 3000; i++) {
			this.forger.broadcast(i, "other", new byte[1]);
			this.world.run(Duration.ofMillis(3));
		}
		assertThat(this.world.node(0).counters().get(Counter.MESSAGES_RECEIVED)).isBetween(200L, 600L);
		assertThat(this.world.statistics().drops(DropReason.RATE_LIMIT)).isPositive();
	}

	@ParameterizedTest
	@ValueSource(longs = { 1000, Long.MAX_VALUE })
	void aSubscriberThatWasSentAheadReportsItAndGetsTheRealMessages(long number) {
		topic(this.victim).publish("first");
		run(1);
		this.forger.replay(HostileNode.TOPIC, number);
		run(1);
		topic(this.victim).publish("second");
		run(3);
		assertThat(this.heard).containsExactly("first", "second");
		assertThat(this.missed).extracting(MessagesMissed::cause).containsExactly(MessagesMissed.Cause.LOST);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1000, Long.MAX_VALUE, Long.MIN_VALUE })
	void aDirectMessageWithAFarNumberHidesNoOther(long number) {
		this.forger.envelope(HostileNode.TOPIC, 2, number, 0);
		run(1);
		for (String text : List.of("first", "second")) {
			topic(this.victim).sendAsync(this.world.node(0).cluster().localMember(), text);
		}
		run(1);
		assertThat(this.heard).containsExactly("!", "first", "second");
	}

	@ParameterizedTest
	@CsvSource("1,false,30")
	void everyOperationWorksAgainAfterAnAttack(long seed, boolean inventsThousandsOfMembers, int seconds) {
		start(seed);
		List<Lie> lies = inventsThousandsOfMembers ? List.of(Lie.values())
				: List.copyOf(EnumSet.complementOf(EnumSet.of(Lie.FAKE_MEMBERS, Lie.JOINS)));
		HostileNode hostile = new HostileNode(this.world, this.world.node(HONEST), lies, true);
		hostile.begin();
		run(5);
		hostile.stop();
		run(seconds);
		assertThatAllRecordsAreTrue();
		for (Node node : honest().subList(1, HONEST)) {
			this.heard.clear();
			node.cluster().values().put(HostileNode.KEY, node.name());
			// Forged messages take the place of as many real ones, here of up to three.
			List.of("0", "1", "2", "published").forEach(topic(node)::publish);
			topic(node).send(this.world.node(0).cluster().localMember(), "direct");
			node.replaceMetadata(Map.of("state", "well"));
			run(3);
			assertThat(this.heard).contains("published", "direct");
			assertThat(this.world.node(0).cluster().values().get(HostileNode.KEY)).contains(node.name());
		}
		assertThatAllRecordsAreTrue();
		assertThat(honest()).filteredOn((node) -> node.cluster().ownership().owns("key")).hasSize(1);
		this.victim.leave();
		this.world.node(3).crash();
		run(10);
		assertThat(this.world.node(0).view().size()).isEqualTo(HONEST - 2);
	}

	@Tag("scale")
	@ParameterizedTest
	@CsvSource({ "2,false,30", "3,false,30", "1,true,180", "2,true,180" })
	void everyOperationWorksAgainAfterMoreAndLargerAttacks(long seed, boolean inventsThousandsOfMembers, int seconds) {
		everyOperationWorksAgainAfterAnAttack(seed, inventsThousandsOfMembers, seconds);
	}

	/** If all observers of a member are invented, its crash is found when they fail. */
	@Tag("slow")
	@Test
	void aHundredInventedMembersEndSoonAndUsuallyHideNoCrashUntilThen() {
		assertThat(LongStream.rangeClosed(1, 9).filter(this::isCrashAmongInventedMembersFoundInTenSeconds).count())
			.isGreaterThanOrEqualTo(5);
	}

	private boolean isCrashAmongInventedMembersFoundInTenSeconds(long seed) {
		start(seed);
		HostileNode hostile = new HostileNode(this.world, this.world.node(HONEST), List.of(Lie.FAKE_MEMBERS));
		hostile.begin();
		assertThat(this.world.runUntil((all) -> all.node(0).view().size() > 100, Duration.ofSeconds(5))).isTrue();
		hostile.fallSilent();
		this.victim.crash();
		run(10);
		boolean isFound = this.world.node(0).stateOf(this.victim) == MemberState.FAILED;
		run(50);
		assertThat(honest()).filteredOn(Node::isRunning)
			.allMatch((node) -> node.view().size() == HONEST && node.stateOf(this.victim) == MemberState.FAILED);
		return isFound;
	}

}
