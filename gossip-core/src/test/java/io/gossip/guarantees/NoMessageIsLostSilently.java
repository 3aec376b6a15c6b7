package io.gossip.guarantees;

import java.time.Duration;

import io.gossip.Codec;
import io.gossip.MessagesMissed;
import org.jspecify.annotations.Nullable;

/**
 * While publisher and subscriber keep running, each message arrives once and in order, or
 * is reported as lost.
 */
final class NoMessageIsLostSilently implements Guarantee {

	private static final Duration BOUND = Duration.ofSeconds(10);

	private final Deliveries deliveries;

	NoMessageIsLostSilently(Experiment experiment) {
		this.deliveries = new Deliveries(experiment, (publisher, subscriber) -> true);
	}

	@Override
	public void observe(Instance instance) {
		this.deliveries.observe(instance, instance.cluster.topic("news", Codec.string()),
				(missed, debt) -> missed.cause() == MessagesMissed.Cause.LOST
						&& (missed.sender() == null || missed.sender().id().equals(debt.publisher().node.id())));
	}

	@Override
	public @Nullable String violation() {
		return this.deliveries.findOverdue((debt) -> BOUND, Deliveries.Debt::isPublisherGone);
	}

}
