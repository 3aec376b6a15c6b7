package io.gossip.internal.feature.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A simulated service whose instances each run the same application code. */
public final class Fleet {

	public static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

	public static final Duration TIMEOUT = Duration.ofSeconds(30);

	/** The node of another service, which is the seed and is not replaced. */
	private static final int GATEWAY = 0;

	public final Simulation world;

	public final List<SimulatedNode> instances = new ArrayList<>();

	private Consumer<SimulatedNode> application;

	public Fleet(Consumer<SimulatedNode> application) {
		this((node, config) -> {
		}, application);
	}

	public Fleet(BiConsumer<SimulatedNode, GossipConfig.Builder> settings, Consumer<SimulatedNode> application) {
		this.application = application;
		this.world = Simulation.builder().nodes(1).seedNodes(1).recordsEvents(true).configure((node, config) -> {
			config.set(Settings.SERVICE, (node.index() == GATEWAY) ? "gateway" : "orders");
			if (node.index() != GATEWAY) {
				settings.accept(node, config);
			}
		}).build();
		gateway().cluster();
		gateway().start();
		run(20);
	}

	public SimulatedNode gateway() {
		return this.world.node(GATEWAY);
	}

	public SimulatedNode get(int index) {
		return this.instances.get(index);
	}

	/** Starts instances, and lets them settle. */
	public Fleet start(int count) {
		IntStream.range(0, count).forEach((i) -> add());
		run(10);
		return this;
	}

	/** Makes the instances that start from now on run other code. */
	public void release(Consumer<SimulatedNode> next) {
		this.application = next;
	}

	public SimulatedNode add() {
		SimulatedNode node = this.world.addNode();
		node.cluster();
		this.application.accept(node);
		this.instances.add(node);
		node.start();
		return node;
	}

	/** Replaces each instance, by starting a new one and then stopping the old one. */
	public void deploy() {
		for (SimulatedNode old : List.copyOf(this.instances)) {
			add();
			run(1);
			stop(old);
			run(3);
		}
	}

	public void stop(SimulatedNode node) {
		this.instances.remove(node);
		node.leave();
		assertThat(this.world.runUntil((now) -> !node.isRunning(), Duration.ofMinutes(1))).isTrue();
	}

	public void crash(SimulatedNode node) {
		this.instances.remove(node);
		node.crash();
	}

	public void run(double seconds) {
		this.world.run(Duration.ofMillis(Math.round(1000 * seconds)));
	}

	public void runUntil(Instant time) {
		this.world.run(Duration.between(now(), time));
	}

	public Instant now() {
		return EPOCH.plus(this.world.now());
	}

	/** Blocks the calling job or listener. */
	public static void block(SimulatedNode node, double seconds) {
		assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> node.gossipNode()
			.services()
			.await(new CompletableFuture<>(), Duration.ofMillis(Math.round(1000 * seconds))));
	}

	public static List<String> warningsOf(SimulatedNode node) {
		return node.gossipNode().diagnostics().status().warnings();
	}

	public List<String> warnings() {
		return this.instances.stream().flatMap((node) -> warningsOf(node).stream()).toList();
	}

}
