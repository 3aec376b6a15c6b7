package io.gossip.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Compares a history with one guarantee. An instance is used once. */
abstract class Check {

	final History history;

	private final String guarantee;

	private final List<String> violations = new ArrayList<>();

	Check(String guarantee, History history) {
		this.guarantee = guarantee;
		this.history = history;
	}

	/** Runs all checks. */
	static List<Verdict> verdicts(History history) {
		return List
			.of(new CallsCheck(history), new HangsCheck(history), new CacheCheck(history), new FlagsCheck(history),
					new MessagesCheck(history), new JobsCheck(history), new FixedDelayCheck(history),
					new WarningsCheck(history), new ResourcesCheck(history), new ProgressCheck(history))
			.stream()
			.map(Check::verdict)
			.toList();
	}

	final Verdict verdict() {
		return new Verdict(this.guarantee, inspect(), this.violations);
	}

	/** Reports each violation, and returns what was measured. */
	abstract String inspect();

	final void violation(String problem, Object evidence) {
		this.violations.add(problem + ": " + evidence);
	}

	static String format(String pattern, Object... arguments) {
		return String.format(Locale.ROOT, pattern, arguments);
	}

	record Verdict(String guarantee, String measured, List<String> violations) {
	}

	/** The longest times that changes took to take effect. */
	static final class Delays {

		private long undisturbed;

		private long afterFault;

		/** Notes that a change with this deadline had not taken effect at some time. */
		void add(long changed, long deadline, long observed) {
			long recovered = deadline - History.BOUND_MILLIS;
			if (recovered == changed) {
				this.undisturbed = Math.max(this.undisturbed, observed - changed);
			}
			else {
				this.afterFault = Math.max(this.afterFault, observed - recovered);
			}
		}

		@Override
		public String toString() {
			return format("at most %,d ms, or %,d ms after the recovery from a fault", this.undisturbed,
					this.afterFault);
		}

	}

}
