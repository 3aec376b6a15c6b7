package io.gossip.internal.protocol.engine;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.ServiceMetadata;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.protocol.membership.ViewHash;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.gossip.internal.protocol.engine.EngineHarness.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

/** Content that differs from the member's own, although its version is the true one. */
class ForgedContentTests {

	private final EngineHarness harness = new EngineHarness(1);

	private final List<Node> cluster = this.harness.cluster(6,
			(config) -> config.set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(10)));

	private final Node victim = this.cluster.get(5);

	private final TestPeer attacker = this.harness.peer("attacker");

	/** An invented start replaces the victim, and is replaced by its real start. */
	private void forge(List<Node> receivers, boolean movesAddress) {
		Member real = this.victim.engine.self();
		Address address = movesAddress ? this.attacker.address : real.address();
		SortedMap<String, String> metadata = new TreeMap<>(Map.of(ServiceMetadata.HTTP_HOST, "attacker"));
		int incarnation = this.victim.engine.incarnation();
		for (Node receiver : receivers) {
			this.attacker.tell(receiver, (packet) -> {
				for (int step = 1; step <= 2; step++) {
					packet.record(new MemberRecord(real.id(), real.startId() + 2 - step, real.name(), address,
							real.zone(), metadata, real.contentVersion(), 1, 1, 600_000,
							List.of(real.startId() + step - 1), MemberRecord.NO_KEY), MemberState.ALIVE,
							incarnation + step, 0, 0);
				}
			});
			Member held = receiver.memberOf(real.id());
			assertThat(held.metadata()).as("the forgery was delivered").isEqualTo(metadata);
			assertThat(List.of(held.startId(), held.contentVersion())).containsExactly(real.startId(),
					real.contentVersion());
		}
		this.harness.peers.clear();
	}

	private boolean isTrueEverywhere() {
		return this.cluster.stream()
			.allMatch((node) -> MemberRecord.isIdentical(node.memberOf(this.victim.id()), this.victim.engine.self()));
	}

	@ParameterizedTest
	@CsvSource({ "5,false", "5,true", "3,false", "1,false", "1,true" })
	void theTrueRecordIsBackWithinSecondsAndANewcomerGetsIt(int receivers, boolean movesAddress) {
		this.harness.run(90 * SECOND);
		forge(this.cluster.subList(0, receivers), movesAddress);
		assertThat(this.cluster.get(0).engine.viewHash()).isNotEqualTo(this.victim.engine.viewHash());
		assertThat(this.harness.runUntil(this::isTrueEverywhere, 6 * SECOND)).isTrue();
		Node newcomer = this.harness.node("newcomer");
		newcomer.join(this.cluster.get(0));
		this.harness.run(SECOND);
		assertThat(newcomer.memberOf(this.victim.id()).metadata()).isEmpty();
	}

	/**
	 * The others do not believe the new address, and the receiver not their older copy.
	 */
	@Test
	void aNewerRecordWithAnotherAddressAtOneNodeOfALargeClusterIsReplaced() {
		EngineHarness large = new EngineHarness(2);
		List<Node> nodes = large.cluster(48, (config) -> config);
		large.run(70 * SECOND);
		Node receiver = nodes.get(0);
		Node target = nodes.get(47);
		Member real = target.engine.self();
		TestPeer forger = large.peer("forger");
		forger.tell(receiver, (packet) -> {
			for (int step = 1; step <= 2; step++) {
				packet.record(
						new MemberRecord(real.id(), real.startId() + 2 - step, real.name(), forger.address, real.zone(),
								new TreeMap<>(), real.contentVersion() + 1, 1, 1, 600_000,
								List.of(real.startId() + step - 1), MemberRecord.NO_KEY),
						MemberState.ALIVE, target.engine.incarnation() + step, 0, 0);
			}
		});
		assertThat(receiver.memberOf(real.id()).address()).isEqualTo(forger.address);
		large.peers.clear();
		assertThat(large.runUntil(
				() -> nodes.stream()
					.allMatch((node) -> MemberRecord.isIdentical(node.memberOf(real.id()), target.engine.self())),
				6 * SECOND))
			.isTrue();
	}

	/** The record does not fit a datagram, and a connection would go to the attacker. */
	@Test
	void aLargeRecordOfAnInventedStartAtAnotherAddressIsReplaced() {
		this.harness.run(90 * SECOND);
		Member real = this.victim.engine.self();
		Member forged = new MemberRecord(real.id(), real.startId() + 1, real.name(), this.attacker.address, real.zone(),
				new TreeMap<>(Map.of("k", "v".repeat(3000))), 9, 1, 1, 600_000, List.of(real.startId()),
				MemberRecord.NO_KEY);
		for (Node receiver : this.cluster.subList(0, 5)) {
			this.attacker.tellByConnection(receiver, (packet) -> packet.record(forged, MemberState.ALIVE, 9, 0, 0));
			assertThat(receiver.memberOf(real.id()).address()).isEqualTo(this.attacker.address);
		}
		this.harness.peers.clear();
		assertThat(this.harness.runUntil(this::isTrueEverywhere, 6 * SECOND)).isTrue();
	}

	@Test
	void copiesThatDifferWhileTheMemberCannotBeAskedCauseFewSyncs() {
		this.harness.run(90 * SECOND);
		this.harness.delivers = (packet) -> !packet.to().equals(this.victim.address)
				&& !packet.from().equals(this.victim.address);
		forge(this.cluster.subList(0, 2), false);
		this.harness.run(180 * SECOND);
		long before = syncs();
		this.harness.run(120 * SECOND);
		assertThat(this.cluster.get(0).engine.viewHash()).isNotEqualTo(this.cluster.get(4).engine.viewHash());
		assertThat(syncs() - before).as("20 of them are periodic").isLessThan(35);
		this.harness.delivers = (packet) -> true;
		assertThat(this.harness.runUntil(this::isTrueEverywhere, 10 * SECOND)).isTrue();
	}

	private long syncs() {
		return this.cluster.subList(0, 5).stream().mapToLong((node) -> node.counters.get(Counter.SYNCS)).sum();
	}

	@Test
	void eachSyncHasAFreshSalt() {
		this.harness.sent.clear();
		this.harness.run(90 * SECOND);
		assertThat(this.harness.sent.stream()
			.filter((packet) -> packet.tells("digest 0"))
			.map((packet) -> packet.lines().get(0))).hasSizeGreaterThan(12).doesNotHaveDuplicates();
	}

	@Test
	void anUnknownExtensionIsForwardedAndHashed() {
		byte[] plain = this.attacker.packet(0, this.attacker::record);
		byte[] extension = { 99, 3, 's', 'i', 'g' };
		byte[] signed = Arrays.copyOf(plain, plain.length + extension.length);
		System.arraycopy(extension, 0, signed, plain.length, extension.length);
		// The lengths of the extensions and of the message, which follows the header.
		signed[plain.length - 1] = (byte) extension.length;
		signed[this.attacker.packet(0, (packet) -> {
		}).length + 1] += (byte) extension.length;
		this.attacker.deliver(this.cluster.get(0), signed, false);
		this.harness.run(SECOND);
		assertThat(EngineHarness.agree(this.cluster, 7)).isTrue();
		assertThat(ViewHash.part(this.victim.memberOf(this.attacker.id)))
			.isNotEqualTo(ViewHash.part(this.attacker.member()));
		this.attacker.hear();
		this.attacker.tell(this.victim, (packet) -> packet.recordRequest(this.attacker.id.value()));
		assertThat(new String(this.harness.sent.get(this.harness.sent.size() - 1).bytes(), StandardCharsets.ISO_8859_1))
			.endsWith("c\3sig");
	}

}
