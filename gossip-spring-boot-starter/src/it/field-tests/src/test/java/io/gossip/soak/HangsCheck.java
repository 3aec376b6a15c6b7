package io.gossip.soak;

import java.util.List;
import java.util.stream.Collectors;

import io.gossip.soak.Event.Call;
import io.gossip.soak.Event.Hang;
import io.gossip.soak.Event.Health;

/**
 * An instance whose requests hang stays a member, but gets only trial calls from a caller
 * that has lost three calls to it, until it recovers.
 */
final class HangsCheck extends Check {

	private static final int FAILURES = 3;

	/** The longest backoff between two trial calls. */
	private static final long TRIAL_MILLIS = 10_000;

	/**
	 * The backoff begins at a second and doubles, which adds four trials. One is spare.
	 */
	private static final int EARLY_TRIALS = 5;

	private long mostLost;

	private long mostTrials;

	HangsCheck(History history) {
		super("A hung instance is ejected, stays a member, and gets calls again", history);
	}

	@Override
	String inspect() {
		List<Call> calls = this.history.all(Call.class);
		List<Health> samples = this.history.all(Health.class);
		long slowest = 0;
		for (Hang hang : this.history.hangs()) {
			calls.stream()
				.filter((call) -> hang.affects(call) && call.time() >= hang.time() && call.time() < hang.repaired())
				.collect(Collectors.groupingBy(Call::instance))
				.values()
				.forEach((ofCaller) -> inspectEjection(hang, ofCaller));
			inspectMembership(hang, samples);
			slowest = Math.max(slowest, hang.end() - hang.repaired());
			if (hang.end() - hang.repaired() > TRIAL_MILLIS + History.BOUND_MILLIS) {
				violation("The calls came back too late", hang);
			}
		}
		return format("per caller and hang, at most %d lost calls and %d trial calls; called again within %,d ms",
				this.mostLost, this.mostTrials, slowest);
	}

	private void inspectEjection(Hang hang, List<Call> calls) {
		long[] failures = calls.stream().filter((call) -> call.error() != null).mapToLong(Call::end).sorted().toArray();
		this.mostLost = Math.max(this.mostLost, failures.length);
		if (failures.length < FAILURES) {
			return;
		}
		long ejected = failures[FAILURES - 1];
		long trials = calls.stream().filter((call) -> call.time() > ejected).count();
		this.mostTrials = Math.max(this.mostTrials, trials);
		if (trials > EARLY_TRIALS + (hang.repaired() - ejected) / TRIAL_MILLIS) {
			violation(calls.get(0).instance() + " made " + trials + " calls after the ejection was due", hang);
		}
	}

	private void inspectMembership(Hang hang, List<Health> samples) {
		long members = this.history.uptimes()
			.stream()
			.filter((uptime) -> hang.overlaps(uptime.from(), uptime.to()))
			.count();
		samples.stream()
			.filter((sample) -> hang.overlaps(sample.time(), sample.time()))
			.filter((sample) -> sample.suspected() > 0 || sample.alive() < members)
			.filter((sample) -> !this.history.isNearFault(sample.time(), sample.end(), (fault) -> true))
			.forEach((sample) -> violation("A member was suspected or had failed during a hang", sample));
	}

}
