package io.gossip.internal.observer;

import io.gossip.Subscription;
import io.gossip.diagnostics.Diagnostics;

/** The internal side of a node's {@link Diagnostics}, which accepts observers. */
public interface ObservableNode {

	static ObservableNode of(Diagnostics diagnostics) {
		return (ObservableNode) diagnostics;
	}

	Subscription observe(ProtocolObserver observer);

}
