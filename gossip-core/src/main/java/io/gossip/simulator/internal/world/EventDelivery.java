package io.gossip.simulator.internal.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.gossip.ClusterEvent;

/**
 * Delivers membership events from the engines to the listeners. An event is delivered
 * only after the engine has handled the input that caused it, so that a listener may call
 * the engine. The events keep their order.
 */
final class EventDelivery {

	private final World world;

	private final List<SimulationListener> listeners = new ArrayList<>();

	private final List<Runnable> waiting = new ArrayList<>();

	private boolean running;

	EventDelivery(World world) {
		this.world = world;
	}

	List<SimulationListener> listeners() {
		return this.listeners;
	}

	void add(Node emitter, ClusterEvent event) {
		this.waiting.add(() -> deliver(emitter, event));
	}

	/**
	 * Delivers all waiting events. If a listener calls a node and thereby causes new
	 * events, these are delivered after the waiting ones.
	 */
	void run() {
		if (this.running || this.waiting.isEmpty()) {
			return;
		}
		this.running = true;
		for (int i = 0; i < this.waiting.size(); i++) {
			this.waiting.get(i).run();
		}
		this.waiting.clear();
		this.running = false;
	}

	private void deliver(Node node, ClusterEvent event) {
		for (Invariant invariant : this.world.invariants()) {
			this.world.fail(invariant.onEvent(this.world, node, event));
		}
		this.world.statistics().onEvent(node, event);
		if (this.world.settings().recordsEvents()) {
			node.recorded().add(new RecordedEvent(Duration.ofNanos(this.world.nowNanos()), event));
		}
		for (SimulationListener listener : this.listeners) {
			listener.onEvent(node, this.world.nowNanos(), event);
		}
		for (Consumer<ClusterEvent> listener : node.listeners()) {
			listener.accept(event);
		}
	}

}
