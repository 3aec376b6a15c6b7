package io.gossip.revocation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import io.gossip.NodePhase;
import io.gossip.Subscription;
import io.gossip.node.GossipNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the application's listeners which nodes were revoked or reinstated since the last
 * call. It also tells them when the decisions become unconfirmed or confirmed. If a
 * listener is slow, further changes wait, and are then announced together. If a node was
 * revoked and reinstated meanwhile, neither is announced. No queue of events can
 * therefore grow.
 */
final class Announcements {

	private static final Logger LOGGER = LoggerFactory.getLogger(Revocations.class);

	/** Characters that a name seldom has, but a line that is written wrongly does. */
	private static final Pattern PUNCTUATION = Pattern.compile("[\\s\\h,;#\\\\\"']|^--");

	private final String self;

	private final GossipNode node;

	private final List<Consumer<? super RevocationEvent>> listeners = new CopyOnWriteArrayList<>();

	private final BiConsumer<Object, Throwable> onFailure;

	private RevocationList announced = RevocationList.NONE;

	private boolean isConfirmed = true;

	Announcements(String self, GossipNode node, BiConsumer<Object, Throwable> onFailure) {
		this.self = self;
		this.node = node;
		this.onFailure = onFailure;
	}

	Subscription subscribe(Consumer<? super RevocationEvent> listener) {
		// A wrapper of its own lets each subscription remove only itself.
		Consumer<RevocationEvent> entry = listener::accept;
		this.listeners.add(entry);
		return () -> this.listeners.remove(entry);
	}

	/**
	 * Announces the differences between these decisions and those announced before.
	 * @param confirmed whether this node has read the decisions recently, within
	 * {@code max-age}
	 */
	void announce(RevocationList decisions, boolean confirmed) {
		List<RevocationEvent> events = new ArrayList<>();
		decisions.revocations().forEach((node, revocation) -> {
			if (!this.announced.isRevoked(node)) {
				LOGGER.warn("{} is revoked{}{}{}", node, revocation.by().isEmpty() ? "" : " by " + revocation.by(),
						revocation.reason().isEmpty() ? "" : ": " + revocation.reason(), doubtAbout(revocation));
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

	/** Before its join, a node knows no members, and can only judge the spelling. */
	private String doubtAbout(Revocation revocation) {
		String name = revocation.node();
		boolean isUnknown = !name.equals(this.self)
				&& (this.node.phase() == NodePhase.JOINED || PUNCTUATION.matcher(name).find())
				&& this.node.cluster().view().all().stream().noneMatch((each) -> each.member().name().equals(name));
		if (!isUnknown) {
			return "";
		}
		return ". But no member that this node knows has the name '" + name + "', in this letter case."
				+ ((revocation.since() != null) ? ""
						: " The list has one line for each instance, and no comments: the name, optionally followed"
								+ " by a time, a person and a reason, all separated by tabs.");
	}

	private void tell(RevocationEvent event) {
		for (Consumer<? super RevocationEvent> listener : this.listeners) {
			try {
				listener.accept(event);
			}
			catch (Throwable ex) {
				this.onFailure.accept(event, ex);
			}
		}
	}

}
