package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;

import org.springframework.cloud.client.discovery.event.HeartbeatEvent;

/**
 * Publishes a {@link HeartbeatEvent} when the services may have changed, upon which
 * Spring Cloud Gateway, for example, updates its routes. Changes within half a second
 * after an event are combined into one further event.
 */
final class HeartbeatPublisher {

	private static final Duration MIN_INTERVAL = Duration.ofMillis(500);

	private final Consumer<? super HeartbeatEvent> publisher;

	private final NodeServices.TaskQueue queue;

	private final AtomicBoolean isDue = new AtomicBoolean();

	// These two are used only on the queue.
	private long changes;

	private boolean isThrottled;

	private HeartbeatPublisher(NodeServices services, Consumer<? super HeartbeatEvent> publisher) {
		this.publisher = publisher;
		this.queue = services.newTaskQueue();
	}

	static HeartbeatPublisher of(GossipNode node, Consumer<? super HeartbeatEvent> publisher) {
		HeartbeatPublisher heartbeats = new HeartbeatPublisher(node.services(), publisher);
		node.services().subscribe((event) -> heartbeats.onChange());
		return heartbeats;
	}

	void onChange() {
		if (this.isDue.compareAndSet(false, true)) {
			this.queue.execute(this::publishIfDue);
		}
	}

	private void publishIfDue() {
		if (!this.isThrottled && this.isDue.getAndSet(false)) {
			this.isThrottled = true;
			this.queue.schedule(MIN_INTERVAL, this::endInterval);
			this.publisher.accept(new HeartbeatEvent(this, ++this.changes));
		}
	}

	private void endInterval() {
		this.isThrottled = false;
		publishIfDue();
	}

}
