package io.gossip.soak;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.gossip.soak.Event.Fault;
import io.gossip.soak.Event.FlagWriting;
import io.gossip.soak.Event.FlagWritten;
import io.gossip.soak.Event.FlagsRead;

/**
 * No instance may read a value after the deadline of a write that began when that value
 * had been written. Of concurrent writes either may win, but the same one everywhere.
 */
final class FlagsCheck extends Check {

	private final Delays staleness = new Delays();

	FlagsCheck(History history) {
		super("Typed flags converge on the last write", history);
	}

	@Override
	String inspect() {
		List<FlagWriting> begun = this.history.all(FlagWriting.class);
		List<FlagWritten> writes = this.history.all(FlagWritten.class);
		List<FlagsRead> reads = this.history.all(FlagsRead.class);
		writes.stream().map(FlagWritten::flag).distinct().forEach((flag) -> {
			inspectFreshness(flag, writes.stream().filter((write) -> write.flag() == flag).toList(), reads);
			inspectAgreement(flag, begun.stream().filter((write) -> write.flag() == flag).toList(), reads);
		});
		return format("%,d changes; an old value was read for %s", writes.size(), this.staleness);
	}

	private void inspectFreshness(int flag, List<FlagWritten> writes, List<FlagsRead> reads) {
		Map<Long, Long> ends = new HashMap<>();
		writes.forEach((write) -> ends.merge(write.time(), write.end(), Math::max));
		List<FlagWritten> lasting = writes.stream().filter((write) -> !mayHaveDiedWithItsWriter(write)).toList();
		for (FlagsRead read : reads) {
			long value = read.values().get(flag);
			long written = ends.getOrDefault(value, value);
			for (FlagWritten later : lasting) {
				if (later.time() > written && later.end() < read.time()) {
					long deadline = this.history.deadline(later.end(), later.instance(), read.instance());
					this.staleness.add(later.end(), deadline, read.time());
					if (read.time() > deadline) {
						violation(read.instance() + " read the old value " + value + " at " + read.time(), later);
					}
				}
			}
		}
	}

	/** A change needs a second to spread, or has to wait for the end of a fault. */
	private boolean mayHaveDiedWithItsWriter(FlagWritten write) {
		long deadline = this.history.deadline(write.end(), (fault) -> fault.kind() != Fault.Kind.KILL);
		long spread = (deadline > write.end() + History.BOUND_MILLIS) ? deadline : write.end() + 1000;
		return this.history.faults()
			.stream()
			.anyMatch((fault) -> fault.kind() == Fault.Kind.KILL && fault.victims().contains(write.instance())
					&& write.time() <= fault.repaired() && fault.time() < spread);
	}

	/** From the deadline of one write until the next write, all reads must be equal. */
	private void inspectAgreement(int flag, List<FlagWriting> writes, List<FlagsRead> reads) {
		for (int i = 0; i < writes.size(); i++) {
			long from = this.history.deadline(writes.get(i).time(), (fault) -> true);
			long to = (i + 1 < writes.size()) ? writes.get(i + 1).time() : Long.MAX_VALUE;
			List<Long> values = reads.stream()
				.filter((read) -> read.time() > from && read.end() < to)
				.map((read) -> read.values().get(flag))
				.distinct()
				.toList();
			if (values.size() > 1) {
				violation("The instances disagree on a flag, and read " + values, writes.get(i));
			}
		}
	}

}
