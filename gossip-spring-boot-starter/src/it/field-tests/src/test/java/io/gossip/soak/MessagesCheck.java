package io.gossip.soak;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.gossip.soak.Event.Missed;
import io.gossip.soak.Event.Published;
import io.gossip.soak.Event.Received;

/**
 * An instance that runs from the publication of a message until its deadline must receive
 * it, or, if there was a fault or the sender has stopped, a notice that covers that
 * sender. No message may arrive twice or out of order.
 */
final class MessagesCheck extends Check {

	private final Delays delays = new Delays();

	private long delivered;

	private long reported;

	MessagesCheck(History history) {
		super("Every message is delivered once and in order, or reported as missed", history);
	}

	@Override
	String inspect() {
		List<Published> messages = this.history.all(Published.class);
		List<Received> receipts = this.history.all(Received.class);
		List<Missed> notices = this.history.all(Missed.class);
		for (History.Uptime uptime : this.history.uptimes()) {
			Map<Id, Long> arrivals = inspectOrder(
					receipts.stream().filter((each) -> uptime.contains(each.instance(), each.time())).toList());
			for (Published message : messages) {
				if (!message.instance().equals(uptime.instance()) && message.time() >= uptime.from()) {
					inspectDelivery(message, uptime, arrivals, notices);
				}
			}
		}
		return format("%,d messages; %,d deliveries and %,d reported as missed; under way for %s", messages.size(),
				this.delivered, this.reported, this.delays);
	}

	/** Returns when each message arrived. */
	private Map<Id, Long> inspectOrder(List<Received> receipts) {
		Map<String, Long> latest = new HashMap<>();
		Map<Id, Long> arrivals = new HashMap<>();
		for (Received receipt : receipts) {
			Long previous = latest.put(receipt.sender(), receipt.payload());
			if (previous != null && previous >= receipt.payload()) {
				violation("A message arrived twice or out of order", receipt);
			}
			arrivals.put(new Id(receipt.sender(), receipt.payload()), receipt.time());
		}
		return arrivals;
	}

	private void inspectDelivery(Published message, History.Uptime uptime, Map<Id, Long> arrivals,
			List<Missed> notices) {
		long deadline = this.history.deadline(message.end(), message.instance(), uptime.instance());
		Long arrival = arrivals.get(new Id(message.instance(), message.time()));
		if (arrival != null && arrival <= deadline) {
			this.delivered++;
			this.delays.add(message.end(), deadline, arrival);
		}
		else if (deadline <= uptime.to()) {
			if (notices.stream()
				.anyMatch((notice) -> notice.instance().equals(uptime.instance()) && notice.time() >= message.time()
						&& notice.time() <= deadline
						&& (notice.sender() == null || notice.sender().equals(message.instance())))) {
				this.reported++;
				if (!mayBeLost(message, uptime.instance())) {
					violation(uptime.instance() + " missed a message although nothing happened", message);
				}
			}
			else {
				violation(uptime.instance() + " got neither a message nor a notice in time", message);
			}
		}
	}

	private boolean mayBeLost(Published message, String receiver) {
		return this.history.isNearFault(message.time(), message.end() + History.BOUND_MILLIS,
				(fault) -> fault.separates(message.instance(), receiver))
				|| this.history.uptimes()
					.stream()
					.noneMatch((uptime) -> uptime.contains(message.instance(), message.end() + History.BOUND_MILLIS));
	}

	private record Id(String sender, long payload) {
	}

}
