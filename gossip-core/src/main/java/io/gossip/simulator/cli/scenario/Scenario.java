package io.gossip.simulator.cli.scenario;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** An experiment that can be run from the command line. */
public abstract class Scenario {

	private final String name;

	private final String summary;

	private final List<String> defaults;

	/**
	 * Creates a scenario.
	 * @param name the name on the command line
	 * @param summary a short description for the report
	 * @param defaults default values of options, written as on the command line. They
	 * contain the options that only some scenarios have, and those for which this
	 * scenario needs another default.
	 */
	Scenario(String name, String summary, String defaults) {
		this.name = name;
		this.summary = summary;
		this.defaults = List.of(defaults.split(" "));
	}

	public String name() {
		return this.name;
	}

	public String summary() {
		return this.summary;
	}

	/** Returns this scenario's own default for an option, or null if it has none. */
	public @Nullable String defaultOf(String option) {
		int index = this.defaults.indexOf(option);
		return (index >= 0) ? this.defaults.get(index + 1) : null;
	}

	/**
	 * Returns whether the scenario is about one kind of change, such as a crash. A
	 * picture then shows one of the changes instead of the whole run.
	 */
	public boolean repeatsOneChange() {
		return false;
	}

	/** Runs the scenario. */
	public abstract void play(ScenarioRun run);

}
