package io.gossip.internal.feature.comparison;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests for {@link ViewLeaves}. */
class ViewLeavesTests {

	private static final int BYTES = 60_000;

	private static MemberStatus member(int id, MemberState state, int startId, int contentVersion) {
		return new MemberStatus(new MemberRecord(new NodeId(id), startId, "orders-" + id, Address.ofIpv4(id, 7946),
				Zone.NONE, new TreeMap<>(), contentVersion, 1, 1), state, 1);
	}

	private static MemberStatus alive(int id) {
		return member(id, MemberState.ALIVE, 1, 1);
	}

	private static ViewComparison compare(ClusterView here, ClusterView there, int maxBytes) throws IOException {
		ByteBuffer question = ByteBuffer.allocate(ViewLeaves.HASHES_BYTES);
		ViewLeaves.putHashes(here, question);
		question.flip();
		return ViewLeaves.compare(here, "peer", ByteBuffer.wrap(ViewLeaves.differing(there, question, maxBytes)));
	}

	@Test
	void equalViewsHaveNoDifferences() throws IOException {
		ClusterView view = ClusterView.of(alive(1), alive(2));
		assertThat(compare(view, ClusterView.of(alive(2), alive(1)), BYTES))
			.isEqualTo(new ViewComparison(List.of(), true));
	}

	@Test
	void eachDifferenceIsASentence() throws IOException {
		ClusterView here = ClusterView.of(alive(1), alive(2), alive(3), alive(4), alive(5), alive(6),
				member(8, MemberState.FAILED, 1, 1));
		ClusterView there = ClusterView.of(alive(1), member(2, MemberState.SUSPECT, 1, 1),
				member(3, MemberState.FAILED, 1, 1), member(5, MemberState.ALIVE, 1, 2),
				member(6, MemberState.ALIVE, 2, 2), alive(7));
		ViewComparison comparison = compare(here, there, BYTES);
		assertThat(comparison.isComplete()).isTrue();
		assertThat(comparison.differences()).containsExactly("orders-2 is alive here, and suspected at peer",
				"orders-3 is alive here, and failed at peer", "orders-4 is alive here, and unknown at peer",
				"The metadata of orders-5 has version 1 here, and version 2 at peer",
				"orders-6 has restarted, and only one of this node and peer knows it",
				"orders-7 is unknown here, and alive at peer");
	}

	@Test
	void tooManyDifferencesAreCutShort() throws IOException {
		ClusterView here = ClusterView.of(alive(1));
		ClusterView there = ClusterView
			.of(IntStream.range(1, 3000).mapToObj(ViewLeavesTests::alive).toArray(MemberStatus[]::new));
		for (int maxBytes : new int[] { 10_000, 10_000_000 }) {
			assertThat(ViewLeaves.differing(there, ByteBuffer.allocate(ViewLeaves.HASHES_BYTES), maxBytes))
				.hasSizeLessThanOrEqualTo(maxBytes);
			ViewComparison comparison = compare(here, there, maxBytes);
			assertThat(comparison.isComplete()).isFalse();
			assertThat(comparison.differences()).hasSize(100);
		}
	}

	@Test
	void aMalformedAnswerIsRefused() {
		ClusterView view = ClusterView.of(alive(1));
		for (byte[] answer : new byte[][] { {}, { 1, 0 }, { 1, 0, 0, 0, 0, 1, 9 },
				{ 1, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1, 17, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0 } }) {
			assertThatThrownBy(() -> ViewLeaves.compare(view, "peer", ByteBuffer.wrap(answer)))
				.isInstanceOf(IOException.class);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "a\nb" })
	void anAnswerWithAnInvalidNameIsMalformed(String name) {
		ClusterView there = ClusterView.of(new MemberStatus(
				new MemberRecord(new NodeId(2), 1, name, Address.ofIpv4(2, 7946), Zone.NONE, new TreeMap<>(), 1, 1, 1),
				MemberState.ALIVE, 1));
		assertThatIOException().isThrownBy(() -> compare(ClusterView.of(alive(1)), there, BYTES));
	}

}
