package io.gossip.testing;

import java.util.List;

/**
 * Recognizes the warnings that a lack of CPU time causes. They are true, so a test in real
 * time must tolerate them, whereas a test in virtual time must not.
 */
public final class SlowMachine {

	private static final List<String> WARNINGS = List.of("This node handles packets too late",
			"Other members keep suspecting this node", "repeatedly stopped answering", "This process was stalled for");

	private SlowMachine() {
	}

	/** Returns the warnings, or lines of a log, that a slow machine does not explain. */
	public static List<String> unexplained(List<String> warnings) {
		return warnings.stream().filter((warning) -> WARNINGS.stream().noneMatch(warning::contains)).toList();
	}

	/** Returns the lines at the level WARN that a slow machine does not explain. */
	public static List<String> unexplainedIn(String log) {
		return unexplained(log.lines().filter((line) -> line.contains("WARN")).toList());
	}

}
