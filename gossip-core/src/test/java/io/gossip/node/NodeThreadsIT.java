package io.gossip.node;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.SharedGauge;
import io.gossip.Topic;
import io.gossip.config.Settings;
import io.gossip.spi.SharedEventLoop;
import io.gossip.testing.Eventually;
import io.gossip.testing.SlowListener;
import io.gossip.testing.Sweep;
import io.gossip.testing.TestNodes;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.Eventually.result;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** A node has no hidden threads, and no part of it waits for the application's. */
class NodeThreadsIT {

	private static final String CLUSTER = "threads";

	private final TestNodes nodes = new TestNodes();

	private final SlowListener slow = new SlowListener();

	@AfterEach
	void closeNodes() {
		this.slow.release();
		this.nodes.close();
	}

	private GossipNode node(String name, GossipNode... seeds) {
		return this.nodes.node(TestNodes.patient(CLUSTER, name), seeds);
	}

	private GossipNode joined(String name, GossipNode... seeds) {
		return GossipNodeContract.join(node(name, seeds));
	}

	private static Topic<String> topicOf(GossipNode node) {
		return node.cluster().topic("prices", Codec.string());
	}

	private static List<Thread> threadsOf(String name) {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("gossip-" + name))
			.toList();
	}

	/**
	 * Unlike {@code get()}, this does not let the caller run tasks of the common pool.
	 */
	private static void awaitSuccess(CompletionStage<?> stage) {
		CompletableFuture<?> future = stage.toCompletableFuture();
		eventually("the stage completes", future::isDone);
		assertThat(future).isCompleted();
	}

	@Test
	void nothingWaitsForTheCommonPoolOrItsDelayScheduler() {
		AtomicInteger blocked = new AtomicInteger();
		Runnable blocker = () -> {
			blocked.incrementAndGet();
			this.slow.block();
		};
		int workers = ForkJoinPool.getCommonPoolParallelism();
		IntStream.range(0, workers).forEach((i) -> ForkJoinPool.commonPool().execute(blocker));
		eventually("the pool is blocked", () -> blocked.get() == workers);
		CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run).execute(blocker);
		GossipNode first = joined("first");
		first.cluster().gauges().share(SharedGauge.of("queue", () -> 8));
		Queue<Object> heard = new ConcurrentLinkedQueue<>();
		topicOf(first).subscribe(heard::add);
		first.cluster().values().subscribe(heard::add);
		GossipNode second = node("second", first);
		second.start();
		assertThat(second.awaitJoined(Eventually.LIMIT)).isTrue();
		awaitSuccess(topicOf(second).sendAsync(first.cluster().localMember(), "a"));
		awaitSuccess(topicOf(second).publishAsync("b"));
		awaitSuccess(second.cluster().values().putAsync("flag", "on"));
		awaitSuccess(second.diagnostics().compareWith(first.cluster().localMember()));
		eventually("messages and values arrive", () -> heard.size() == 3);
		eventually("readings arrive", () -> second.cluster().gauges().readings("queue").sum() == 8);
		awaitSuccess(second.leaveAsync());
	}

	@Test
	void twoThousandSendsNeedOnlyAFewThreads() {
		GossipNode first = joined("first");
		AtomicInteger created = new AtomicInteger();
		GossipNode second = GossipNodeContract
			.join(this.nodes.node(TestNodes.patient(CLUSTER, "second"), (builder) -> builder.threadFactory((task) -> {
				created.incrementAndGet();
				return TestNodes.daemons("custom").newThread(task);
			}), first));
		ThreadMXBean threads = ManagementFactory.getThreadMXBean();
		long startedBefore = threads.getTotalStartedThreadCount();
		Topic<String> topic = topicOf(second);
		List<CompletionStage<Void>> stages = new ArrayList<>();
		for (int i = 0; i < 2000; i++) {
			stages.add(topic.sendAsync(first.cluster().localMember(), "a").thenRun(Thread::yield));
		}
		stages.forEach(NodeThreadsIT::awaitSuccess);
		assertThat(created.get()).isPositive();
		// A thread that has finished its work takes a moment to become available again.
		assertThat(threads.getTotalStartedThreadCount() - startedBefore).isLessThan(40);
	}

	@Test
	void listenersAndContinuationsRunOnDaemonThreadsOtherThanTheEventLoop() {
		GossipNode first = joined("first");
		Queue<Thread> threads = new ConcurrentLinkedQueue<>();
		Consumer<Object> record = (any) -> threads.add(Thread.currentThread());
		first.cluster().subscribe(MemberEvent.Joined.class, record);
		first.cluster().values().subscribe(record);
		topicOf(first).subscribe(record);
		GossipNode second = joined("second", first);
		topicOf(second).send(first.cluster().localMember(), "a");
		// The continuation is attached while the event loop is kept from completing it.
		GossipNodeContract.onDrop(first, this.slow::block);
		CompletionStage<Void> refused = topicOf(first).sendAsync(Member.of("stranger", "127.0.0.1:1"), "b")
			.handle((nothing, failure) -> failure)
			.thenAccept(record);
		this.slow.release();
		awaitSuccess(refused);
		first.cluster().values().put("flag", "on");
		eventually("all have run", () -> threads.size() >= 4);
		assertThat(threads).allMatch((thread) -> thread.isDaemon() && thread.getName().matches("gossip-first-\\d+"));
	}

	@Test
	void noThreadIsLeftWhenCloseReturns() {
		GossipNode seed = joined("seed");
		for (int i = 0; i < Sweep.Cases.size(4, 20); i++) {
			GossipNode node = (i % 2 == 0) ? node("mortal", seed)
					: this.nodes.node(TestNodes.patient(CLUSTER, "mortal"), GossipNode.Builder::standalone);
			node.cluster().gauges().share(SharedGauge.of("queue", () -> 8));
			node.cluster().ownership().watch("key");
			topicOf(GossipNodeContract.join(node)).publish("a");
			List<Thread> threads = threadsOf("mortal");
			node.close();
			assertThat(threads).isNotEmpty().noneMatch(Thread::isAlive);
			assertThat(threadsOf("mortal")).isEmpty();
		}
	}

	@Test
	void closeInterruptsABlockedListenerAndDropsTheEventsBehindIt() throws Exception {
		GossipNode node = node("blocked");
		AtomicInteger calls = new AtomicInteger();
		node.cluster().subscribe((event) -> {
			calls.incrementAndGet();
			this.slow.block();
		});
		node.start();
		this.slow.awaitBlocked();
		assertThat(node.diagnostics().status().eventsQueued()).isPositive();
		node.close();
		assertThat(threadsOf("blocked")).isEmpty();
		assertThat(calls).hasValue(1);
	}

	@Test
	void haltKeepsTheEventsThatWaitForAListener() throws Exception {
		GossipNode node = node("halted");
		Queue<NodePhase> phases = new ConcurrentLinkedQueue<>();
		node.cluster().subscribe(NodeEvent.PhaseChanged.class, (change) -> {
			this.slow.block();
			phases.add(change.phase());
		});
		node.start();
		this.slow.awaitBlocked();
		node.halt();
		this.slow.release();
		eventually("all arrive", () -> phases.size() == 3);
		assertThat(phases).containsExactly(NodePhase.JOINING, NodePhase.JOINED, NodePhase.STOPPED);
	}

	@Test
	void aListenerThatClosesItsNodeIsNotInterruptedAndLeavesNoThread() throws Exception {
		GossipNode seed = joined("seed");
		GossipNode node = node("suicidal", seed);
		CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();
		node.cluster().subscribe(MemberEvent.Joined.class, (event) -> {
			node.awaitJoined(Eventually.LIMIT);
			node.close();
			isInterrupted.complete(Thread.currentThread().isInterrupted());
		});
		node.start();
		assertThat(result(isInterrupted)).isFalse();
		TestNodes.awaitStep(seed);
		assertThat(TestNodes.holds(seed, "suicidal", MemberState.LEFT)).isTrue();
		eventually("no thread is left", () -> threadsOf("suicidal").isEmpty());
	}

	@Test
	void anInterruptedThreadStillClosesItsNodeGracefully() {
		GossipNode seed = joined("seed");
		GossipNode node = joined("interrupted", seed);
		Thread.currentThread().interrupt();
		node.close();
		assertThat(Thread.interrupted()).isTrue();
		TestNodes.awaitStep(seed);
		assertThat(TestNodes.holds(seed, "interrupted", MemberState.LEFT)).isTrue();
		assertThat(threadsOf("interrupted")).isEmpty();
	}

	@Test
	void blockedListenersDelayNeitherGossipNorTheLibraryNorOtherQueues() {
		GossipNode first = node("first");
		AtomicInteger blocked = new AtomicInteger();
		Consumer<Object> blocker = (event) -> {
			blocked.incrementAndGet();
			this.slow.block();
		};
		Queue<MemberEvent> late = TestNodes.eventsOf(first, MemberEvent.class);
		first.cluster().subscribe(blocker);
		first.cluster().values().subscribe(blocker);
		first.cluster().ownership().watch("key", blocker);
		IntStream.range(0, 20).forEach((i) -> first.cluster().topic("t" + i, Codec.string()).onMissed(blocker));
		Queue<Object> heard = new ConcurrentLinkedQueue<>();
		first.services().subscribe((event) -> heard.add(event.getClass()));
		first.services()
			.reservedTopic("hints", Codec.string(), (member) -> true)
			.subscribe((message) -> heard.add(message.payload()));
		topicOf(first).subscribe((message) -> heard.add(message.payload()));
		GossipNodeContract.join(first).cluster().values().put("flag", "on");
		eventually("all listeners block", () -> blocked.get() == 23);
		GossipNode second = joined("second", first);
		GossipNode third = joined("third", first);
		second.services().reservedTopic("hints", Codec.string(), (member) -> true).publish("hint");
		topicOf(second).publish("price");
		eventually("the others are served",
				() -> heard.containsAll(List.of(MemberEvent.Joined.class, "hint", "price")));
		eventually("one view", () -> isOneView(first, second, third));
		assertThat(late).isEmpty();
		this.slow.release();
		eventually("the rest follows", () -> TestNodes.saw(late, MemberEvent.Joined.class, "third"));
	}

	@Test
	void blockingMethodsThrowOnASharedEventLoop() throws Exception {
		EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
		GossipNode node = this.nodes.node(TestNodes.patient(CLUSTER, "guest"),
				(builder) -> builder.eventLoop(new SharedEventLoop(group)));
		group.submit(node::start).sync();
		assertThat(group.submit(() -> catchThrowable(() -> node.cluster().values().put("flag", "on"))).get())
			.isInstanceOf(IllegalStateException.class)
			.hasMessageContaining("Async");
		awaitSuccess(group.submit(() -> node.cluster().values().putAsync("flag", "on")).get());
		group.submit(node::close).sync();
		eventually("the node is closed", () -> node.phase() == NodePhase.STOPPED && threadsOf("guest").isEmpty());
		group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
	}

	@Test
	void concurrentChangesOfMetadataEntriesDoNotOverwriteEachOther() throws Exception {
		GossipCluster cluster = joined("first").cluster();
		cluster.putMetadata("role", "reader");
		Queue<String> stale = new ConcurrentLinkedQueue<>();
		inParallel(4, (thread) -> {
			for (int value = 0; value < 100; value++) {
				cluster.putMetadata("key-" + thread, "" + value);
				if (!("" + value).equals(cluster.localMember().metadata().get("key-" + thread))) {
					stale.add(thread + "=" + value);
				}
			}
		});
		assertThat(stale).isEmpty();
		assertThat(cluster.localMember().metadata()).containsEntry("role", "reader").hasSize(2 + 4);
		assertThat(cluster.localMember().metadata().subMap("key-", "key-9").values()).containsOnly("99");
	}

	@Test
	void callsThatRaceWithRestartsAndTheCloseEndWithADocumentedException() throws Exception {
		GossipNode seed = joined("seed");
		for (int round = 0; round < Sweep.Cases.size(3, 10); round++) {
			// A leave may have to wait for its timeout, because earlier nodes have
			// crashed.
			GossipNode node = GossipNodeContract.join(this.nodes.node(
					TestNodes.patient(CLUSTER, "racer-" + round).set(Settings.LEAVE_TIMEOUT, Duration.ofMillis(20)),
					seed));
			Queue<CompletionStage<?>> stages = new ConcurrentLinkedQueue<>();
			Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
			List<Runnable> calls = List.of(node::start, node::halt, node::start, node::leave, node::start,
					() -> topicOf(node).send(seed.cluster().localMember(), "a"),
					() -> stages.add(topicOf(node).sendAsync(seed.cluster().localMember(), "a")),
					() -> stages.add(node.cluster().values().putAsync("a", "1")), () -> stages.add(node.leaveAsync()),
					() -> stages.add(node.diagnostics().observations()), () -> node.cluster().putMetadata("a", "1"));
			int seedOfRound = 4 * round;
			inParallel(4, (thread) -> {
				Random random = new Random(seedOfRound + thread);
				for (int i = 0; i < 30; i++) {
					Runnable call = (i == 25) ? node::close : calls.get(random.nextInt(calls.size()));
					Optional.ofNullable(catchThrowable(call::run)).ifPresent(failures::add);
				}
			});
			assertThat(failures).allMatch((ex) -> ex instanceof IllegalStateException || ex instanceof GossipException);
			eventually("no stage is left open",
					() -> stages.stream().allMatch((each) -> each.toCompletableFuture().isDone()));
			assertThat(node.phase()).isEqualTo(NodePhase.STOPPED);
			assertThat(node.diagnostics().status().failure()).isNull();
		}
		eventually("no thread is left", () -> threadsOf("racer").isEmpty());
	}

	/** Runs a task on several threads, none of which may get stuck. */
	private static void inParallel(int count, IntConsumer task) throws InterruptedException {
		List<Thread> threads = IntStream.range(0, count)
			.mapToObj((number) -> TestNodes.daemons("caller").newThread(() -> task.accept(number)))
			.toList();
		threads.forEach(Thread::start);
		for (Thread thread : threads) {
			thread.join(Eventually.LIMIT.toMillis());
			assertThat(thread.getStackTrace()).as("where a caller is stuck").isEmpty();
		}
	}

}
