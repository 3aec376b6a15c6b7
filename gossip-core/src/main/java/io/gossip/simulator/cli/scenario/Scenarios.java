package io.gossip.simulator.cli.scenario;

import java.util.List;
import java.util.stream.Collectors;

/** The list of all scenarios. */
public final class Scenarios {

	private static final List<Scenario> ALL = List.of(new SteadyScenario(), new CrashScenario(), new UpdateScenario(),
			new BroadcastScenario(), new JoinScenario(), new LeaveScenario(), new PartitionScenario(),
			new PauseScenario(), new LossScenario(), new RestartScenario(), new FlapScenario(), new AnomaliesScenario(),
			new MissionScenario(), new SoakScenario());

	private Scenarios() {
	}

	/**
	 * Returns the scenario with the given name.
	 * @throws IllegalArgumentException if there is no such scenario
	 */
	public static Scenario named(String name) {
		for (Scenario scenario : ALL) {
			if (scenario.name().equals(name)) {
				return scenario;
			}
		}
		throw new IllegalArgumentException("scenario '" + name + "' is unknown; choose one of " + names());
	}

	/** Returns the names of the scenarios that have the given option. */
	public static String namesWith(String option) {
		return ALL.stream()
			.filter((scenario) -> scenario.defaultOf(option) != null)
			.map(Scenario::name)
			.collect(Collectors.joining(", "));
	}

	public static String names() {
		return ALL.stream().map(Scenario::name).collect(Collectors.joining(", "));
	}

}
