package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What happens to asynchronous calls that come faster than the node handles them. A
 * simulated node handles none while the test makes them.
 */
class FloodTests {

	private final Simulation world = Simulation.builder().nodes(3).build();

	private final SimulatedNode publisher = this.world.node(0);

	private final Topic<String> prices = topic(this.publisher, "prices");

	private final List<String> heard = new ArrayList<>();

	private final List<MessagesMissed> missed = new ArrayList<>();

	FloodTests() {
		this.world.startConverged();
		this.world.run(Duration.ofSeconds(5));
		topic(this.world.node(1), "prices").subscribe((message) -> this.heard.add(message.payload().strip()));
		topic(this.world.node(1), "prices").onMissed(this.missed::add);
	}

	@ParameterizedTest
	@CsvSource({ "100, 8388", "60000, 69" })
	void messagesBeyondTheLimitAreRefusedAndCountedAndTheOthersArrive(int bytes, int fitting) {
		List<CompletableFuture<?>> stages = flood(fitting + 50,
				(i) -> this.prices.publishAsync(i + " ".repeat(bytes - String.valueOf(i).length())));
		assertThat(stages.subList(fitting, stages.size())).allMatch(FloodTests::isRefused);
		assertThat(refusals()).isEqualTo(50);
		this.world.run(Duration.ofSeconds(10));
		assertThat(this.heard).isEqualTo(IntStream.range(0, fitting).mapToObj(Integer::toString).toList());
		assertThat(this.missed).isEmpty();
		assertThat(flood(fitting, (i) -> this.prices.publishAsync(" ".repeat(bytes)))).noneMatch(FloodTests::isRefused);
	}

	@Test
	void aFullTopicRefusesItsDirectMessagesTooButNothingElse() {
		flood(11_000, (i) -> this.prices.publishAsync("flood"));
		assertThat(topic(this.publisher, "prices").sendAsync(member(1), "direct").toCompletableFuture())
			.matches(FloodTests::isRefused);
		List<CompletableFuture<?>> others = List.of(
				topic(this.publisher, "news").publishAsync("a").toCompletableFuture(),
				this.publisher.cluster().values().putAsync("flag", "on").toCompletableFuture());
		this.prices.publish("blocking");
		this.world.run(Duration.ofSeconds(10));
		assertThat(others).allSatisfy((stage) -> assertThat(stage).isCompleted());
		assertThat(this.heard).endsWith("flood", "blocking");
	}

	@Test
	void theOtherCallsShareALimitWhichSparesTheLibrary() {
		assertThat(flood(4096, (i) -> this.publisher.cluster().values().putAsync("flag", "on")))
			.noneMatch(FloodTests::isRefused);
		assertThat(this.publisher.cluster().values().removeAsync("flag").toCompletableFuture())
			.matches(FloodTests::isRefused);

		Topic<String> evictions = this.publisher.gossipNode()
			.services()
			.reservedTopic("evictions", Codec.string(), (member) -> false);
		flood(20_000, (i) -> evictions.publishAsync("key"));
		this.publisher.gossipNode().diagnostics().observations();
		assertThat(refusals()).isOne();
	}

	@Test
	void callsThatHaveFailedTakeNoRoom() {
		this.publisher.gossipNode().leave();
		for (int round = 0; round < 3; round++) {
			List<CompletableFuture<?>> stages = flood(8000, (i) -> this.prices.publishAsync("late"));
			this.world.run(Duration.ofSeconds(1));
			assertThat(stages).allMatch(CompletableFuture::isCompletedExceptionally);
		}
		assertThat(refusals()).isZero();
	}

	@Test
	void messagesThatWaitForTheirReceiverHaveALimitOfTheirOwnWhichSparesTheLibrary() {
		Member slow = member(2);
		this.world.node(2).pause(Duration.ofSeconds(1));
		List<CompletableFuture<?>> stages = new ArrayList<>();
		for (int round = 0; round < 20; round++) {
			stages.addAll(flood(60, (i) -> this.prices.sendAsync(slow, " ".repeat(60_000))));
			this.world.run(Duration.ofMillis(10));
		}
		assertThat(stages.subList(0, 1000)).noneMatch(CompletableFuture::isDone);
		assertThat(refusals()).isPositive().isEqualTo(stages.stream().filter(FloodTests::isRefused).count());
		this.prices.publishAsync("published");
		this.publisher.gossipNode()
			.services()
			.reservedTopic("requests", Codec.string(), (member) -> false)
			.send(member(1), "run");
		assertThat(this.heard).containsExactly("published");
	}

	private static List<CompletableFuture<?>> flood(int calls, IntFunction<CompletionStage<?>> call) {
		return IntStream.range(0, calls)
			.<CompletableFuture<?>>mapToObj((i) -> call.apply(i).toCompletableFuture())
			.toList();
	}

	private static boolean isRefused(CompletableFuture<?> stage) {
		return stage
			.handle((result, failure) -> failure != null && failure.getCause() instanceof GossipException.LimitReached)
			.getNow(false);
	}

	private long refusals() {
		return this.publisher.gossipNode().diagnostics().status().drops().getOrDefault("calls-limit", 0L);
	}

	private Member member(int node) {
		return this.world.node(node).cluster().localMember();
	}

	private static Topic<String> topic(SimulatedNode node, String name) {
		return node.cluster().topic(name, Codec.string());
	}

}
