package io.gossip.boot.endpoint;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.GossipException;
import io.gossip.config.AdvancedSettings;
import io.gossip.node.GossipNode;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;

/** Announces a pause for each heap dump through Actuator, which stops all threads. */
record HeapDumpPause(GossipNode node) implements OperationInvokerAdvisor {

	private static final EndpointId HEAP_DUMP = EndpointId.of("heapdump");

	/** A later announcement replaces an earlier one, so a short one ends the pause. */
	private static final Duration END = Duration.ofMillis(1);

	@Override
	public OperationInvoker apply(EndpointId endpoint, OperationType type, OperationParameters parameters,
			OperationInvoker invoker) {
		Duration longest = this.node.config().get(AdvancedSettings.MAX_ANNOUNCED_PAUSE);
		if (!endpoint.equals(HEAP_DUMP) || longest.isZero()) {
			return invoker;
		}
		AtomicInteger dumps = new AtomicInteger();
		return (context) -> {
			dumps.incrementAndGet();
			try {
				announce(longest);
				return invoker.invoke(context);
			}
			finally {
				if (dumps.decrementAndGet() == 0) {
					announce(END);
				}
			}
		};
	}

	private void announce(Duration pause) {
		try {
			this.node.announcePause(pause);
		}
		catch (IllegalStateException | GossipException ex) {
			// The node is stopped or stuck, and the dump may be meant to show why.
		}
	}

}
