package io.gossip.boot.loadbalancer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.boot.discovery.MemberInstance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how an application spreads 200 calls per second over four instances, in virtual
 * time.
 */
class LatencyLoadBalancerTests {

	private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private static final int FLEET = 4;

	private static final double FAIR_SHARE = 1.0 / FLEET;

	private final List<Server> healthy = servers((server) -> server);

	@Test
	void oneInstanceThatIsTenTimesSlowerHardlyAddsToTheLatencyOfMostCalls() {
		List<Server> fleet = servers((server) -> server.slower(10));
		double normal = percentile(new Run(this.healthy).calls(60 * SECOND), 0.9);
		double byLatency = percentile(new Run(fleet).calls(60 * SECOND), 0.9);
		double inTurn = percentile(new Run(fleet).inTurn().calls(60 * SECOND), 0.9);
		assertThat(byLatency).isLessThan(1.5 * normal);
		assertThat(inTurn).isGreaterThan(5 * normal);
	}

	@Test
	void anInstanceThatFailsAtOnceAttractsNoCalls() {
		Run run = new Run(servers((server) -> new Server(server.instance, MILLI, true)));
		assertThat(share(run.calls(60 * SECOND))).isLessThan(FAIR_SHARE / 2);
	}

	@ParameterizedTest
	@ValueSource(ints = { 100, 500, 5000 })
	void anInstanceThatFailsAtOnceIsAvoidedHoweverSlowAndBusyTheOthersAre(int millis) {
		List<Server> fleet = new ArrayList<>(
				this.healthy.stream().map((server) -> server.slower(millis / 20)).toList());
		fleet.set(0, new Server(fleet.get(0).instance, MILLI, true));
		assertThat(share(new Run(fleet).calls(60 * SECOND))).isLessThan(FAIR_SHARE / 10);
	}

	@Test
	void aHealedInstanceGetsHalfOfItsFairShareAfterFifteenSeconds() {
		for (Server ill : List.of(this.healthy.get(0).slower(10),
				new Server(this.healthy.get(0).instance, MILLI, true))) {
			Run run = new Run(servers((server) -> ill));
			run.calls(30 * SECOND);
			run.servers = this.healthy;
			run.calls(15 * SECOND);
			assertThat(share(run.calls(5 * SECOND))).isGreaterThan(FAIR_SHARE / 2);
		}
	}

	@Test
	void theCallsThatAFreezeHasHeldUpDoNotCountAgainstTheInstance() {
		AtomicLong nanos = new AtomicLong();
		CallLatencies latencies = new CallLatencies(nanos::get);
		MemberInstance resumed = new MemberInstance("quotes",
				Member.of("one", "10.0.0.7:7946", Map.of(ServiceMetadata.HTTP_PORT, "80")));
		latencies.onStart("answered", resumed);
		latencies.onStart("cancelled", resumed);
		nanos.set(SECOND);

		latencies.forget(resumed.getMember());
		latencies.onEnd("answered", false);

		assertThat(latencies.quicker(resumed, this.healthy.get(1).instance, (double) MILLI)).isSameAs(resumed);
	}

	@Test
	void aNewInstanceIsNeitherFloodedNorIgnored() {
		Run run = new Run(this.healthy.subList(1, FLEET));
		run.calls(30 * SECOND);
		run.servers = this.healthy;
		assertThat(share(run.calls(SECOND))).isBetween(FAIR_SHARE / 2, 2 * FAIR_SHARE);
	}

	@Test
	void aSingleInstanceGetsAllCallsHoweverSlowItIs() {
		Run run = new Run(List.of(this.healthy.get(0).slower(100)));
		assertThat(share(run.calls(SECOND))).isOne();
	}

	private List<Server> servers(UnaryOperator<Server> first) {
		List<Server> servers = new ArrayList<>();
		for (int i = 0; i < FLEET; i++) {
			Server server = new Server(new DefaultServiceInstance("i" + i, "quotes", "127.0.0.1", 8080 + i, false),
					20 * MILLI, false);
			servers.add((i == 0) ? first.apply(server) : server);
		}
		return servers;
	}

	private static double percentile(List<Call> calls, double share) {
		double[] nanos = calls.stream().mapToDouble(Call::nanos).sorted().toArray();
		return nanos[(int) (share * nanos.length)];
	}

	/** Returns the share of the calls that the first instance got. */
	private static double share(List<Call> calls) {
		return calls.stream().filter((call) -> call.server.instance.getPort() == 8080).count() / (double) calls.size();
	}

	/** A server that answers after a time that varies by half. */
	private record Server(ServiceInstance instance, long nanos, boolean isFailing) {

		Server slower(int times) {
			return new Server(this.instance, times * this.nanos, this.isFailing);
		}

	}

	private record Call(Server server, long nanos, long endNanos) {
	}

	/** An application that makes calls in virtual time. */
	private static final class Run {

		private final SplittableRandom random = new SplittableRandom(7);

		private final PriorityQueue<Call> open = new PriorityQueue<>(
				(one, other) -> Long.compare(one.endNanos, other.endNanos));

		private final CallLatencies latencies = new CallLatencies(() -> this.nowNanos);

		private final LatencyLoadBalancer balancer = new LatencyLoadBalancer(
				ServiceInstanceListSuppliers.toProvider("quotes"), this.latencies, this.random::nextInt);

		private List<Server> servers;

		private boolean isInTurn;

		private int turn;

		private long nowNanos = 5 * SECOND;

		Run(List<Server> servers) {
			this.servers = servers;
		}

		/** Replaces the load balancer by round robin. */
		Run inTurn() {
			this.isInTurn = true;
			return this;
		}

		/** Makes calls for some time, and returns them. */
		List<Call> calls(long nanos) {
			List<Call> calls = new ArrayList<>();
			long end = this.nowNanos + nanos;
			for (long next = this.nowNanos; next < end; next += (long) (2 * this.random.nextDouble() * 5 * MILLI)) {
				while (!this.open.isEmpty() && this.open.peek().endNanos <= next) {
					Call ended = this.open.remove();
					this.nowNanos = ended.endNanos;
					this.latencies.onEnd(ended, ended.server.isFailing);
				}
				this.nowNanos = next;
				Server server = choose();
				long took = (long) (server.nanos * (0.75 + 0.5 * this.random.nextDouble()));
				Call call = new Call(server, took, next + took);
				this.latencies.onStart(call, server.instance);
				this.open.add(call);
				calls.add(call);
			}
			this.nowNanos = end;
			return calls;
		}

		private Server choose() {
			if (this.isInTurn) {
				return this.servers.get(this.turn++ % this.servers.size());
			}
			ServiceInstance chosen = this.balancer.choose(this.servers.stream().map(Server::instance).toList());
			return this.servers.stream().filter((server) -> server.instance == chosen).findFirst().orElseThrow();
		}

	}

}
