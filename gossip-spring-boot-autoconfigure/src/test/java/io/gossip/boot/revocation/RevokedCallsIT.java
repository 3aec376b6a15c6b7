package io.gossip.boot.revocation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.revocation.RevocationEvent;
import io.gossip.revocation.Revocations;
import io.gossip.spi.SharedEventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the calls to a revoked instance that begin after the caller was told of the
 * revocation. Several threads call as fast as the load balancer can choose. That keeps
 * all processors busy, so it runs with the system tests.
 */
@Tag("system")
class RevokedCallsIT {

	private static final int INSTANCES = 4;

	/** Longer than the test, so that no suspect fails. */
	private static final Duration LONG_PAUSE = Duration.ofMinutes(10);

	private static final String VICTIM = "quotes-0";

	private final List<GossipNode> instances = new ArrayList<>();

	private final List<EventLoopGroup> groups = new ArrayList<>();

	private final CountDownLatch resumed = new CountDownLatch(1);

	private final AtomicLong calls = new AtomicLong();

	private final AtomicLong wrongCalls = new AtomicLong();

	/** The instance that got the latest call. */
	private volatile String last = "";

	@AfterEach
	void closeAll() {
		this.resumed.countDown();
		this.instances.forEach(GossipNode::close);
		this.groups.forEach(EventLoopGroup::shutdownGracefully);
	}

	private void start(int number, String seed) {
		EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
		this.groups.add(group);
		GossipConfig config = GossipConfig.builder()
			.set(Settings.NODE_NAME, "quotes-" + number)
			.set(Settings.BIND_ADDRESS, "127.0.0.1")
			.set(Settings.PORT, 0)
			.set(Settings.TOLERATED_PAUSE, LONG_PAUSE)
			.build();
		GossipNode instance = GossipNode.builder()
			.config(config)
			.eventLoop(new SharedEventLoop(group))
			.seeds(seed)
			.build();
		this.instances.add(instance);
		instance.services().putLibraryMetadata(ServiceMetadata.SERVICE, "quotes");
		instance.services().putLibraryMetadata(ServiceMetadata.HTTP_PORT, Integer.toString(1000 + number));
		instance.start();
	}

	@Test
	void noCallBeginsAfterTheEventAlsoWhileMostInstancesAreSuspected() throws Exception {
		try (ConfigurableApplicationContext caller = TestNode.run(Caller.class, "--gossip.node.name=caller",
				"--gossip.revocation.store=jdbc", "--gossip.revocation.jdbc.initialize-schema=true",
				"--gossip.failure-detection.probe-interval=200ms")) {
			String seed = TestNode.cluster(caller).localMember().address().toString();
			for (int i = 0; i < INSTANCES; i++) {
				start(i, seed);
			}
			TestNode.awaitAlive(caller, INSTANCES + 1);
			callWhile(caller, () -> revokeAndReinstate(caller, 50));
			for (int i = 0; i < INSTANCES - 1; i++) {
				this.groups.get(i).next().execute(this::pause);
			}
			TestNode.await("the paused instances are suspected", () -> arePausedInstancesSuspected(caller));
			callWhile(caller, () -> revokeAndReinstate(caller, 50));
			assertThat(arePausedInstancesSuspected(caller)).isTrue();
			System.out.printf(Locale.ROOT, "%d calls, %d of them wrong%n", this.calls.get(), this.wrongCalls.get());
			assertThat(this.calls.get()).isGreaterThan(10_000);
			assertThat(this.wrongCalls.get()).isZero();
		}
	}

	private boolean arePausedInstancesSuspected(ConfigurableApplicationContext caller) {
		ClusterView view = TestNode.cluster(caller).view();
		return this.instances.subList(0, INSTANCES - 1)
			.stream()
			.allMatch((paused) -> view.find(paused.cluster().localMember().id())
				.orElseThrow()
				.state() == MemberState.SUSPECT);
	}

	/** Calls as fast as possible, on several threads, until a task has ended. */
	private void callWhile(ConfigurableApplicationContext caller, Runnable task) throws InterruptedException {
		List<Thread> threads = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			threads.add(new Thread(() -> callUntilInterrupted(caller)));
		}
		threads.forEach(Thread::start);
		try {
			task.run();
		}
		finally {
			threads.forEach(Thread::interrupt);
			for (Thread thread : threads) {
				thread.join();
			}
		}
	}

	private void pause() {
		try {
			this.resumed.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void revokeAndReinstate(ConfigurableApplicationContext caller, int times) {
		Revocations revocations = caller.getBean(Revocations.class);
		Caller listener = caller.getBean(Caller.class);
		for (int i = 0; i < times; i++) {
			revocations.revoke(VICTIM, "");
			TestNode.await("the event", () -> listener.revokedRound > 0);
			long callsBefore = this.calls.get();
			TestNode.await("calls after the event", () -> this.calls.get() > callsBefore + 100);
			listener.revokedRound = 0;
			long reinstatedBefore = listener.reinstated;
			revocations.reinstate(VICTIM);
			TestNode.await("the event of the reinstatement", () -> listener.reinstated > reinstatedBefore);
			TestNode.await("calls to the reinstated instance", () -> VICTIM.equals(this.last));
		}
	}

	private void callUntilInterrupted(ConfigurableApplicationContext context) {
		LoadBalancerClient balancer = context.getBean(LoadBalancerClient.class);
		Caller listener = context.getBean(Caller.class);
		while (!Thread.currentThread().isInterrupted()) {
			long roundBefore = listener.revokedRound;
			String called = call(balancer);
			this.last = called;
			if (called.equals(VICTIM) && roundBefore > 0 && roundBefore == listener.revokedRound) {
				this.wrongCalls.incrementAndGet();
			}
			this.calls.incrementAndGet();
		}
	}

	private static String call(LoadBalancerClient balancer) {
		try {
			return String.valueOf(balancer.<String>execute("quotes", (instance) -> instance.getInstanceId()));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Caller {

		private long rounds;

		/** The number of the current revocation, 0 while the victim is not revoked. */
		private volatile long revokedRound;

		private volatile long reinstated;

		@Bean
		DataSource dataSource() {
			JdbcDataSource source = new JdbcDataSource();
			source.setURL("jdbc:h2:mem:calls;DB_CLOSE_DELAY=-1");
			return source;
		}

		@EventListener
		void revoked(RevocationEvent.Revoked event) {
			this.revokedRound = ++this.rounds;
		}

		@EventListener
		void reinstated(RevocationEvent.Reinstated event) {
			this.reinstated = this.rounds;
		}

	}

}
