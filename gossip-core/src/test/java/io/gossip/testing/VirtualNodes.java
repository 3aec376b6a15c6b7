package io.gossip.testing;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.gossip.Address;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.internal.observer.TrafficClass;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.runtime.Inbound;
import io.gossip.internal.runtime.NodeRuntime;
import io.gossip.internal.runtime.SendErrors;
import io.gossip.internal.runtime.Transport;
import io.gossip.internal.seeds.OwnAddresses;
import io.gossip.internal.support.Scheduler;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

import static io.gossip.testing.TestNodes.addressOf;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runtimes in virtual time on a network that loses nothing. Unlike the simulator, it lets
 * a test choose their names, ports, seeds and engines.
 */
public final class VirtualNodes {

	private static final long LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private final VirtualTime time;

	private final Map<Address, VirtualEndpoint> endpoints = new HashMap<>();

	private int lastPort = 10_000;

	public VirtualNodes(VirtualTime time) {
		this.time = time;
	}

	/** Returns the default settings, with any free port. */
	public static GossipConfig.Builder named(@Nullable String name) {
		return GossipConfig.builder()
			.set(Settings.CLUSTER, "virtual")
			.set(Settings.NODE_NAME, name)
			.set(Settings.PORT, 0);
	}

	/** Returns a provider of the present address of a node. */
	public static SeedProvider through(GossipNode seed) {
		List<String> seeds = List.of(addressOf(seed).toString());
		return () -> seeds;
	}

	public GossipNode node(GossipConfig.Builder config, @Nullable SeedProvider seeds,
			Function<EngineSetup, GossipEngine> engines) {
		Scheduler scheduler = this.time.newScheduler();
		return GossipNode.of(new NodeRuntime(config.build(), seeds, scheduler,
				(bound) -> new VirtualEndpoint(scheduler, bound), engines));
	}

	public GossipNode node(GossipConfig.Builder config, @Nullable SeedProvider seeds) {
		return node(config, seeds, GossipEngine::new);
	}

	public GossipNode started(GossipConfig.Builder config, @Nullable SeedProvider seeds) {
		GossipNode node = node(config, seeds);
		node.start();
		return node;
	}

	/** Starts a node without seeds. */
	public GossipNode first(String name) {
		return started(named(name), null);
	}

	/** Starts a node, and waits until it has joined. */
	public GossipNode joined(String name, GossipNode seed) {
		GossipNode node = started(named(name), through(seed));
		assertThat(node.awaitJoined(Duration.ofMinutes(1))).isTrue();
		return node;
	}

	private final class VirtualEndpoint implements Transport.Endpoint {

		private final Scheduler scheduler;

		private final Address bound;

		private final Address advertised;

		private Inbound inbound;

		VirtualEndpoint(Scheduler scheduler, GossipConfig config) {
			int port = config.get(Settings.PORT);
			int advertisedPort = config.get(Settings.ADVERTISE_PORT);
			this.scheduler = scheduler;
			this.bound = Address.ofIpv4(0x7F000001, (port != 0) ? port : ++VirtualNodes.this.lastPort);
			this.advertised = (advertisedPort != 0) ? this.bound.withPort(advertisedPort) : this.bound;
		}

		@Override
		public OwnAddresses addresses() {
			return new OwnAddresses(InetAddress.getLoopbackAddress(), this.bound.port(), this.advertised);
		}

		@Override
		public void open(Transport.Host host) {
			this.inbound = host.inbound();
			VirtualNodes.this.endpoints.put(this.bound, this);
		}

		@Override
		public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
			byte[] bytes = Arrays.copyOfRange(buffer, offset, offset + length);
			VirtualEndpoint target = VirtualNodes.this.endpoints.get(to);
			if (target != null) {
				target.later(() -> target.inbound.onDatagram(this.bound, bytes, 0, length));
			}
		}

		@Override
		public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length,
				@Nullable CompletableFuture<Void> written) {
			byte[] bytes = Arrays.copyOfRange(buffer, offset, offset + length);
			VirtualEndpoint target = VirtualNodes.this.endpoints.get(to);
			if (target == null) {
				later(() -> this.inbound.onUnreachable(to, UnreachableReason.REFUSED));
				SendErrors.lose(written, "the connection was refused");
				return;
			}
			target.later(() -> target.inbound.onFrame(this.bound, bytes, 0, length));
			if (written != null) {
				written.complete(null);
			}
		}

		private void later(Runnable arrival) {
			this.scheduler.schedule(LATENCY_NANOS, arrival);
		}

		@Override
		public Future<?> close() {
			VirtualNodes.this.endpoints.remove(this.bound, this);
			return CompletableFuture.completedFuture(null);
		}

	}

}
