package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.List;
import java.util.Set;

import io.gossip.MemberState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The table's times are milliseconds in an {@code int}, which overflows in 25 days. */
class LongUptimeTests {

	private final EngineHarness harness = new EngineHarness(1);

	@ParameterizedTest
	@ValueSource(ints = { 1, 26, 48, 51 })
	void aCrashedMemberIsDeclaredFailedByANodeThatHasLongReachedItOnlyThroughHelpers(int days) {
		List<Node> nodes = this.harness.cluster(4, (config) -> config);
		Node victim = nodes.get(3);
		Set<Object> apart = Set.of(nodes.get(2).address, victim.address);
		this.harness.delivers = (packet) -> !apart.contains(packet.from()) || !apart.contains(packet.to());
		this.harness.run(60 * EngineHarness.SECOND);
		this.harness.now += Duration.ofDays(days).toNanos();
		this.harness.run(60 * EngineHarness.SECOND);
		assertThat(EngineHarness.agree(nodes, 4)).isTrue();
		this.harness.crash(victim);
		this.harness.run(20 * EngineHarness.SECOND);
		assertThat(nodes.subList(0, 3)).extracting((node) -> node.stateOf(victim.id()))
			.containsOnly(MemberState.FAILED);
	}

}
