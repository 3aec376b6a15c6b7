package io.gossip.soak;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.gossip.soak.Event.Call;
import io.gossip.soak.Event.Fault;

/**
 * A call may be lost only to a fault that separates the caller from its target, or to a
 * hang of its target.
 */
final class CallsCheck extends Check {

	CallsCheck(History history) {
		super("Calls are lost only around a kill, freeze, partition or hang", history);
	}

	@Override
	String inspect() {
		// The very first instance has nobody to call.
		long formed = this.history.all(Event.Formed.class).get(0).time();
		List<Call> calls = this.history.all(Call.class).stream().filter((call) -> call.time() >= formed).toList();
		List<Call> lost = calls.stream().filter((call) -> call.error() != null).toList();
		Map<Fault.Kind, Integer> byKind = new EnumMap<>(Fault.Kind.class);
		int hung = 0;
		for (Call call : lost) {
			if (this.history.hangs().stream().anyMatch((hang) -> hang.affects(call))) {
				hung++;
				continue;
			}
			this.history.faults()
				.stream()
				.filter((fault) -> fault.isNear(call.time(), call.end()) && explains(fault, call))
				.reduce((earlier, later) -> later)
				.ifPresentOrElse((fault) -> byKind.merge(fault.kind(), 1, Integer::sum),
						() -> violation("A call was lost without a fault", call));
		}
		return format("%,d calls; lost: %,d to kills, %,d to freezes, %,d to partitions and %,d to hangs", calls.size(),
				byKind.getOrDefault(Fault.Kind.KILL, 0), byKind.getOrDefault(Fault.Kind.FREEZE, 0),
				byKind.getOrDefault(Fault.Kind.PARTITION, 0) + byKind.getOrDefault(Fault.Kind.BRIEF_PARTITION, 0),
				hung);
	}

	/** Without a target, the caller must have lost all instances of the other service. */
	private boolean explains(Fault fault, Call call) {
		if (call.target() != null) {
			return fault.separates(call.instance(), call.target());
		}
		return this.history.instancesAt(fault, Platform.otherService(History.serviceOf(call.instance())))
			.allMatch((other) -> fault.separates(call.instance(), other));
	}

}
