package io.gossip.internal.protocol.membership;

import java.util.Random;

import io.gossip.Member;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MemberInternerTests {

	@Test
	void equalMembersBecomeOneInstance() {
		MemberInterner interner = new MemberInterner(16);
		Member first = interner.intern(TestMembers.member(5, 2, 3));
		assertThat(interner.intern(TestMembers.member(5, 2, 3))).isSameAs(first);
	}

	@Test
	void theRightMemberIsFoundDespiteHashCollisions() {
		MemberInterner interner = new MemberInterner(4);
		Random random = new Random(1);
		for (int i = 0; i < 10_000; i++) {
			Member member = TestMembers.member(1L + random.nextInt(50), random.nextInt(3), random.nextInt(3));
			assertThat(MemberRecord.isIdentical(interner.intern(member), member)).isTrue();
		}
	}

}
