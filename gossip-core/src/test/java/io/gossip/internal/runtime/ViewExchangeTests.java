package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.GossipMessage;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.diagnostics.DropReason;
import io.gossip.diagnostics.ProtocolObserver;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.protocol.wire.MessageBody;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests for {@link ViewExchange}. */
class ViewExchangeTests {

	private static final Member ASKER = member(1);

	private static final Member ASKED = member(2);

	private static final int BYTES = 60_000;

	private final List<DropReason> drops = new ArrayList<>();

	private final ProtocolObserver observer = new ProtocolObserver() {

		@Override
		public void onDropped(DropReason reason) {
			ViewExchangeTests.this.drops.add(reason);
		}

	};

	private static Member member(int id) {
		return new Member(new NodeId(id), 1, "orders-" + id, Address.ofIpv4(id, 7946), Zone.NONE, new TreeMap<>(), 1, 1,
				1);
	}

	private static ClusterView view(Member... members) {
		return ClusterView.of(List.of(members)
			.stream()
			.map((member) -> new MemberStatus(member, MemberState.ALIVE, 1))
			.toArray(MemberStatus[]::new));
	}

	private static GossipMessage message(Member from, byte[] body) {
		return new GossipMessage(from, MessageBody.topic(body), MessageBody.payload(body), GossipMessage.Kind.DIRECT);
	}

	private ViewExchange exchange(ClusterView view, Duration timeout,
			BiFunction<NodeId, byte[], CompletionStage<Void>> sender) {
		return new ViewExchange(() -> view, sender, BYTES, timeout, this.observer);
	}

	private static CompletionStage<Void> sent() {
		return CompletableFuture.completedStage(null);
	}

	private static ViewComparison await(CompletionStage<ViewComparison> result) {
		return result.toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
	}

	@Test
	void theAnswerNamesTheMembersThatOnlyOneNodeSees() {
		List<ViewExchange> both = new ArrayList<>();
		both.add(exchange(view(ASKER, ASKED), Duration.ofSeconds(30), (to, body) -> {
			both.get(1).onMessage(message(ASKER, body));
			return sent();
		}));
		both.add(exchange(view(ASKER, ASKED, member(3)), Duration.ofSeconds(30), (to, body) -> {
			both.get(0).onMessage(message(ASKED, body));
			return sent();
		}));
		assertThat(await(both.get(0).ask(ASKED)).differences())
			.containsExactly("orders-3 is unknown here, and alive at orders-2");
	}

	@Test
	void aMemberThatDoesNotAnswerIsNamed() {
		ViewExchange exchange = exchange(view(ASKER), Duration.ofMillis(1), (to, body) -> sent());
		assertThatThrownBy(() -> await(exchange.ask(ASKED))).hasRootCauseInstanceOf(GossipException.class)
			.hasMessageContaining("orders-2")
			.hasMessageContaining("did not answer within 1 ms");
	}

	@Test
	void onlySixteenQuestionsWait() {
		ViewExchange exchange = exchange(view(ASKER), Duration.ofHours(1), (to, body) -> sent());
		for (int i = 0; i < ViewExchange.QUESTIONS_MAX; i++) {
			assertThat(exchange.ask(ASKED).toCompletableFuture()).isNotDone();
		}
		assertThatThrownBy(() -> await(exchange.ask(ASKED))).hasRootCauseInstanceOf(GossipException.LimitReached.class);
	}

	@Test
	void questionsBeyondTheLimitPerSecondAndForeignAnswersAreDropped() {
		List<byte[]> questions = new ArrayList<>();
		ViewExchange asker = exchange(view(ASKER), Duration.ofHours(1), (to, body) -> {
			questions.add(body);
			return sent();
		});
		assertThat(asker.ask(ASKED).toCompletableFuture()).isNotDone();
		ViewExchange asked = exchange(view(ASKER), Duration.ofHours(1), (to, body) -> sent());
		for (int i = 0; i < 1000 && this.drops.isEmpty(); i++) {
			asked.onMessage(message(ASKER, questions.get(0)));
		}
		assertThat(this.drops).containsExactly(DropReason.RATE_LIMIT);
		asker.onMessage(message(member(3), MessageBody.encodeReserved("view-answer", new byte[] { 0, 0, 0, 1, 1 })));
		asker.onMessage(message(ASKED, MessageBody.encodeReserved("other", new byte[5])));
		assertThat(this.drops).containsExactly(DropReason.RATE_LIMIT, DropReason.UNMATCHED_REPLY, DropReason.MALFORMED);
	}

}
