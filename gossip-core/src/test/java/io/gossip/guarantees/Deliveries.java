package io.gossip.guarantees;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

import io.gossip.MessagesMissed;
import io.gossip.NodePhase;
import io.gossip.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Publishes numbered messages on a topic, and keeps the books of which process has
 * neither received one nor heard that it may have missed it.
 */
final class Deliveries {

	private final Experiment experiment;

	private final List<Instance> subscribers = new ArrayList<>();

	private final Set<Debt> debts = new LinkedHashSet<>();

	/** The last number that each subscriber has received from each publisher. */
	private final Map<List<Object>, Integer> received = new HashMap<>();

	private final BiPredicate<Instance, Instance> isAudience;

	private int published;

	Deliveries(Experiment experiment, BiPredicate<Instance, Instance> isAudience) {
		this.experiment = experiment;
		this.isAudience = isAudience;
	}

	/**
	 * Lets an instance publish and subscribe.
	 * @param settles tells which messages a report of missed ones accounts for
	 */
	void observe(Instance instance, Topic<String> topic, BiPredicate<MessagesMissed, Debt> settles) {
		this.subscribers.add(instance);
		instance.repeat(10, () -> publish(instance, topic));
		topic.subscribe((message) -> {
			int number = Integer.parseInt(message.payload());
			Integer previous = this.received.put(List.of(instance, instance.process(), message.sender().startId()),
					number);
			if (previous != null && previous >= number) {
				this.experiment.fail(instance + " has received message " + number + " after " + previous);
			}
			this.debts.removeIf((debt) -> debt.subscriber == instance && debt.number == number);
		});
		topic.onMissed((missed) -> {
			this.experiment.history.log(instance, missed.toString());
			this.debts.removeIf((debt) -> debt.subscriber == instance && settles.test(missed, debt));
		});
	}

	private void publish(Instance publisher, Topic<String> topic) {
		int number = this.published++;
		for (Instance subscriber : this.subscribers) {
			if (subscriber != publisher && subscriber.node.phase() == NodePhase.JOINED
					&& this.isAudience.test(publisher, subscriber)) {
				this.debts.add(new Debt(number, this.experiment.world.now(), publisher, publisher.process(),
						publisher.cluster.localMember().startId(), subscriber, subscriber.process()));
			}
		}
		var unused = topic.publishAsync(Integer.toString(number)).exceptionally((refusal) -> {
			this.debts.removeIf((debt) -> debt.number == number);
			return null;
		});
	}

	/**
	 * Returns a message that is still owed after a bound, or null.
	 * @param isForgiven tells which messages are no longer owed
	 */
	@Nullable String findOverdue(Function<Debt, Duration> bound, Predicate<Debt> isForgiven) {
		this.debts.removeIf((debt) -> debt.subscriberProcess != debt.subscriber.process() || isForgiven.test(debt));
		return this.debts.stream()
			.filter((debt) -> debt.subscriber.isMember() && this.experiment.isOverdue(debt.time, bound.apply(debt)))
			.map((debt) -> debt.subscriber + " knows nothing of what " + debt.publisher + " published at "
					+ debt.time.toMillis() / 1000.0 + " s")
			.findFirst()
			.orElse(null);
	}

	record Debt(int number, Duration time, Instance publisher, int publisherProcess, int publisherInstance,
			Instance subscriber, int subscriberProcess) {

		boolean isPublisherGone() {
			return this.publisherProcess != this.publisher.process();
		}

	}

}
