package io.gossip.internal.protocol.wire;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.testing.Contents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

class MemberRecordTests {

	private static final Member FIXED = Member.of("a", "10.0.0.7:7946");

	private static final NodeId ID = FIXED.id();

	private static final Address ADDRESS = FIXED.address();

	private static final SortedMap<String, String> NONE = Collections.emptySortedMap();

	private static final Member RECORD = new MemberRecord(ID, 1, "a", ADDRESS, Zone.NONE, NONE, 1, 1, 2);

	/**
	 * Returns members that differ from {@link #RECORD} in one field other than the id.
	 */
	static List<Member> variants() {
		return List.of(new MemberRecord(ID, 2, "a", ADDRESS, Zone.NONE, NONE, 1, 1, 2),
				new MemberRecord(ID, 1, "b", ADDRESS, Zone.NONE, NONE, 1, 1, 2),
				new MemberRecord(ID, 1, "a", ADDRESS.withPort(1), Zone.NONE, NONE, 1, 1, 2),
				new MemberRecord(ID, 1, "a", ADDRESS, new Zone("z"), NONE, 1, 1, 2),
				new MemberRecord(ID, 1, "a", ADDRESS, Zone.NONE, new TreeMap<>(Map.of("k", "v")), 1, 1, 2),
				new MemberRecord(ID, 1, "a", ADDRESS, Zone.NONE, NONE, 2, 1, 2),
				new MemberRecord(ID, 1, "a", ADDRESS, Zone.NONE, NONE, 1, 2, 2),
				new MemberRecord(ID, 1, "a", ADDRESS, Zone.NONE, NONE, 1, 1, 1));
	}

	@ParameterizedTest
	@MethodSource("variants")
	void membersWithTheSameIdAreEqualButIdenticalOnlyIfAllFieldsAre(Member variant) {
		assertThat(variant).isEqualTo(RECORD).hasSameHashCodeAs(RECORD).isEqualTo(FIXED).hasSameHashCodeAs(FIXED);
		assertThat(FIXED).isEqualTo(variant);
		assertThat(MemberRecord.isIdentical(variant, RECORD)).isFalse();
		assertThat(Contents.of(variant)).isNotEqualTo(Contents.of(RECORD));
		assertThat(variants()).filteredOn((copy) -> MemberRecord.isIdentical(copy, variant)).hasSize(1);
	}

	@Test
	void membersWithDifferentIdsAreNotEqual() {
		Member other = new MemberRecord(new NodeId(7), 1, "a", ADDRESS, Zone.NONE, NONE, 1, 1, 2);
		assertThat(other).isNotEqualTo(RECORD).isNotEqualTo(FIXED);
		assertThat(FIXED).isNotEqualTo(other);
		assertThat(MemberRecord.isIdentical(other, RECORD)).isFalse();
	}

}
