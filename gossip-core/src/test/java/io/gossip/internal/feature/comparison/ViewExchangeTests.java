package io.gossip.internal.feature.comparison;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests for {@link ViewExchange}. */
class ViewExchangeTests {

	private static final Member ASKER = member(1);

	private static final Member ASKED = member(2);

	private static final int BYTES = 60_000;

	private final VirtualTime time = new VirtualTime();

	private final Counters counters = new Counters();

	private static Member member(int id) {
		return new MemberRecord(new NodeId(id), 1, "orders-" + id, Address.ofIpv4(id, 7946), Zone.NONE, new TreeMap<>(),
				1, 1, 1);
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

	private ViewExchange exchange(ClusterView view, Consumer<byte[]> sender) {
		Scheduler scheduler = this.time.newScheduler();
		return new ViewExchange(scheduler, scheduler::executeInBackground, () -> view,
				(to, body) -> new NodeCalls(scheduler, Assertions::fail).submit((written) -> sender.accept(body)),
				BYTES, this.counters);
	}

	private ViewExchange unheard() {
		return exchange(view(ASKER), (body) -> {
		});
	}

	private CompletableFuture<ViewComparison> ask(ViewExchange exchange) {
		CompletableFuture<ViewComparison> result = new CompletableFuture<>();
		exchange.ask(ASKED, result);
		this.time.runDue();
		return result;
	}

	@Test
	void theAnswerNamesTheMembersThatOnlyOneNodeSees() {
		List<ViewExchange> both = new ArrayList<>();
		both.add(exchange(view(ASKER, ASKED), (body) -> both.get(1).onQuestion(message(ASKER, body))));
		both.add(exchange(view(ASKER, ASKED, member(3)), (body) -> both.get(0).onAnswer(message(ASKED, body))));
		assertThat(ask(both.get(0)))
			.isCompletedWithValue(new ViewComparison(List.of("orders-3 is unknown here, and alive at orders-2"), true));
	}

	@Test
	void aMemberThatDoesNotAnswerWithinThreeSecondsIsNamed() {
		CompletableFuture<ViewComparison> result = ask(unheard());
		this.time.run(Duration.ofMillis(2999));
		assertThat(result).isNotDone();
		this.time.run(Duration.ofMillis(1));
		assertThatThrownBy(() -> result.getNow(null)).hasRootCauseInstanceOf(GossipException.class)
			.hasMessageContainingAll("orders-2", "did not answer within 3000 ms");
	}

	@Test
	void onlySixteenQuestionsWaitUntilTheyTimeOutOrTheNodeStops() {
		ViewExchange exchange = unheard();
		for (int i = 0; i < ViewExchange.MAX_QUESTIONS; i++) {
			assertThat(ask(exchange)).isNotDone();
		}
		assertThatExceptionOfType(GossipException.LimitReached.class).isThrownBy(() -> ask(exchange));
		this.time.run(ViewExchange.TIMEOUT);
		CompletableFuture<ViewComparison> result = ask(exchange);
		exchange.close();
		assertThat(result).isCompletedExceptionally();
	}

	@Test
	void questionsBeyondTheLimitPerSecondAndForeignAnswersAreDropped() {
		List<byte[]> questions = new ArrayList<>();
		ViewExchange asker = exchange(view(ASKER), questions::add);
		assertThat(ask(asker)).isNotDone();
		ViewExchange asked = unheard();
		for (int i = 0; i <= ViewExchange.ANSWERS_PER_SECOND; i++) {
			asked.onQuestion(message(ASKER, questions.get(0)));
		}
		assertThat(this.counters.drops(DropReason.RATE_LIMIT)).isOne();
		asker.onAnswer(message(member(3), MessageBody.encodeReserved("view-answer", new byte[] { 0, 0, 0, 1, 1 })));
		asker.onAnswer(message(ASKED, MessageBody.encodeReserved("view-answer", new byte[4])));
		assertThat(List.of(DropReason.RATE_LIMIT, DropReason.UNMATCHED_REPLY, DropReason.MALFORMED))
			.map(this.counters::drops)
			.containsOnly(1L);
	}

}
