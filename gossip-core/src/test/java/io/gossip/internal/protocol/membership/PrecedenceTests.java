package io.gossip.internal.protocol.membership;

import java.util.List;

import io.gossip.MemberState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

class PrecedenceTests {

	@ParameterizedTest
	@EnumSource(MemberState.class)
	void claimsAreOrderedByIncarnationAndThenByState(MemberState held) {
		MembershipTable table = new MembershipTable(8);
		int slot = table.add(TestMembers.member(5), held, 4, 0);
		List<MemberState> order = List.of(MemberState.ALIVE, MemberState.SUSPECT, MemberState.FAILED, MemberState.LEFT);
		for (MemberState claimed : order) {
			assertThat(Precedence.compare(5, claimed, table, slot)).isPositive();
			assertThat(Precedence.compare(3, claimed, table, slot)).isNegative();
			assertThat(Integer.signum(Precedence.compare(4, claimed, table, slot)))
				.isEqualTo(Integer.signum(order.indexOf(claimed) - order.indexOf(held)));
		}
	}

}
