package io.gossip.revocation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.gossip.GossipCluster.Subscription;
import io.gossip.ListenerErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the application's listeners which nodes were revoked or reinstated since the last
 * call. It also tells them when the decisions become unconfirmed or confirmed. If a
 * listener is slow, further changes wait, and are then announced together. If a node was
 * revoked and reinstated meanwhile, neither is announced. So no queue of events can grow.
 */
final class Announcements {

	private static final Logger LOGGER = LoggerFactory.getLogger(Revocations.class);

	private final String self;

	private final List<Consumer<RevocationEvent>> listeners = new CopyOnWriteArrayList<>();

	private RevocationList announced = RevocationList.NONE;

	private boolean isConfirmed = true;

	/**
	 * Creates the object. At first, no revocation is announced.
	 * @param self the name of this node
	 */
	Announcements(String self) {
		this.self = self;
	}

	Subscription subscribe(Consumer<RevocationEvent> listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	/**
	 * Announces the differences between these decisions and those announced before.
	 * @param confirmed whether this node has read the decisions recently, within
	 * {@code max-age}
	 */
	synchronized void announce(RevocationList decisions, boolean confirmed) {
		List<RevocationEvent> events = new ArrayList<>();
		decisions.revocations().forEach((node, revocation) -> {
			if (!this.announced.isRevoked(node)) {
				LOGGER.warn("{} is revoked{}{}", node, revocation.by().isEmpty() ? "" : " by " + revocation.by(),
						revocation.reason().isEmpty() ? "" : ": " + revocation.reason());
				events.add(new RevocationEvent.Revoked(revocation, node.equals(this.self)));
			}
		});
		this.announced.revocations().keySet().forEach((node) -> {
			if (!decisions.isRevoked(node)) {
				LOGGER.info("{} is reinstated", node);
				events.add(new RevocationEvent.Reinstated(node, node.equals(this.self)));
			}
		});
		if (confirmed != this.isConfirmed) {
			events.add(confirmed ? new RevocationEvent.Confirmed() : new RevocationEvent.Unconfirmed());
		}
		this.announced = decisions;
		this.isConfirmed = confirmed;
		events.forEach(this::tell);
	}

	private void tell(RevocationEvent event) {
		for (Consumer<RevocationEvent> listener : this.listeners) {
			try {
				listener.accept(event);
			}
			catch (ListenerErrors ex) {
				ex.errors().forEach((error) -> LOGGER.error("A listener failed at {}", event, error));
			}
			catch (RuntimeException ex) {
				LOGGER.error("A listener failed at {}", event, ex);
			}
		}
	}

}
