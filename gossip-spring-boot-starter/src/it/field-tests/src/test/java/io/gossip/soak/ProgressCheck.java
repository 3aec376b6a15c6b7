package io.gossip.soak;

import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;

import io.gossip.soak.Event.Fault;

/**
 * Keeps the other checks honest. They see only operations that have returned, and their
 * deadlines wait for the cluster to recover, so a hang or a slow recovery would pass
 * them.
 */
final class ProgressCheck extends Check {

	/** A node tries to reach a failed member every ten seconds. */
	private static final long RECOVERY_MILLIS = 10_000 + History.BOUND_MILLIS;

	/** Longer than the interval of any operation, and than the timeouts of a call. */
	private static final long GAP_MILLIS = 30_000;

	ProgressCheck(History history) {
		super("The cluster recovers from every fault, and no operation hangs", history);
	}

	@Override
	String inspect() {
		long slowest = 0;
		for (Fault fault : this.history.faults()) {
			slowest = Math.max(slowest, fault.end() - fault.repaired());
			if (fault.end() - fault.repaired() > RECOVERY_MILLIS) {
				violation("The recovery took too long", fault);
			}
		}
		inspectGaps(Event.Call.class, Event.Call::instance);
		inspectGaps(Event.PriceWritten.class, Event.PriceWritten::instance);
		inspectGaps(Event.PricesRead.class, Event.PricesRead::instance);
		inspectGaps(Event.FlagWritten.class, Event.FlagWritten::instance);
		inspectGaps(Event.FlagsRead.class, Event.FlagsRead::instance);
		inspectGaps(Event.Published.class, Event.Published::instance);
		inspectGaps(Event.Health.class, Event.Health::instance);
		return format("all instances agreed on the membership within %,d ms after each fault", slowest);
	}

	private <T extends Event> void inspectGaps(Class<T> type, Function<T, String> instance) {
		List<T> events = this.history.all(type);
		for (History.Uptime uptime : this.history.uptimes()) {
			LongStream times = events.stream()
				.filter((event) -> uptime.contains(instance.apply(event), event.time()))
				.mapToLong(Event::time);
			long previous = uptime.from();
			for (long time : LongStream.concat(times, LongStream.of(uptime.to())).toArray()) {
				if (time - previous - frozenMillis(previous, time) > GAP_MILLIS) {
					violation("An operation hangs",
							"no " + type.getSimpleName() + " of " + uptime.instance() + " after " + previous);
				}
				previous = time;
			}
		}
	}

	/**
	 * Counts the freezes of all instances, because one may hold a lock in the database.
	 */
	private long frozenMillis(long from, long to) {
		return this.history.faults()
			.stream()
			.filter((fault) -> fault.kind() == Fault.Kind.FREEZE)
			.mapToLong((fault) -> Math.max(0, Math.min(to, fault.repaired()) - Math.max(from, fault.time())))
			.sum();
	}

}
