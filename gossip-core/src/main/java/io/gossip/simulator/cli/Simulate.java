package io.gossip.simulator.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;

import io.gossip.simulator.cli.report.Goal;
import io.gossip.simulator.cli.report.JsonReport;
import io.gossip.simulator.cli.report.Report;
import io.gossip.simulator.cli.report.StatusLine;
import io.gossip.simulator.cli.report.Terminal;
import io.gossip.simulator.cli.scenario.Scenario;
import io.gossip.simulator.cli.scenario.ScenarioRun;
import io.gossip.simulator.cli.scenario.Scenarios;
import io.gossip.simulator.cli.scenario.SimulateOptions;
import io.gossip.simulator.internal.world.SimulationFailure;
import org.jspecify.annotations.Nullable;

/**
 * The simulator's command-line interface, which runs a scenario and prints a report. The
 * exit status is 0 on success, 1 if a protocol invariant was violated or the scenario
 * missed a goal, and 2 if the arguments are invalid.
 */
public final class Simulate {

	private static final int OK = 0;

	private static final int VIOLATED = 1;

	private static final int MISUSED = 2;

	private Simulate() {
	}

	/** Runs the command line and exits the JVM with its status. */
	public static void main(String[] arguments) {
		StatusLine line = new StatusLine(System.err, Terminal.isStandardError(), System::nanoTime);
		System.exit(run(arguments, System.out, System.err, line));
	}

	/**
	 * Runs the command line without showing progress.
	 * @param arguments the arguments
	 * @param out receives the report
	 * @param err receives the errors
	 * @return the exit status
	 */
	static int run(String[] arguments, PrintStream out, PrintStream err) {
		return run(arguments, out, err, new StatusLine(err, false, System::nanoTime));
	}

	static int run(String[] arguments, PrintStream out, PrintStream err, StatusLine line) {
		SimulateOptions options;
		try {
			SimulateCommand command = new SimulateCommand(arguments);
			if (command.wantsHelp()) {
				command.printHelp(out);
				return OK;
			}
			options = command.options();
		}
		catch (IllegalArgumentException ex) {
			err.println("simulate: " + ex.getMessage());
			return MISUSED;
		}
		if (options.runs() == 1) {
			return runOne(options, out, err, line);
		}
		return new SeedRange(options, Simulate::play).run(out, err, line) ? OK : VIOLATED;
	}

	private static int runOne(SimulateOptions options, PrintStream out, PrintStream err, StatusLine line) {
		long startNanos = System.nanoTime();
		Scenario scenario = Scenarios.named(options.scenario());
		ScenarioRun run = new ScenarioRun(options);
		run.showProgress(line);
		SimulationFailure failure = play(scenario, run);
		Duration wall = Duration.ofNanos(System.nanoTime() - startNanos);
		line.clear();
		Report report = run.report(wall, heapPeakMegabytes(), (failure != null) ? 1 : 0);
		if (options.json()) {
			out.println(JsonReport.of(report));
		}
		else if (failure == null) {
			out.println(new TextReport(options, scenario.summary()).of(report));
		}
		if (failure != null) {
			err.println("simulate: " + failure.getMessage());
			if (failure.getCause() != null) {
				failure.getCause().printStackTrace(err);
			}
			return VIOLATED;
		}
		if (options.picture() != null) {
			try {
				RunPicture.write(options.picture(), scenario, run, report);
			}
			catch (IOException ex) {
				err.println("simulate: cannot write the picture: " + ex);
				return MISUSED;
			}
		}
		return report.goals().stream().allMatch(Goal::isReached) ? OK : VIOLATED;
	}

	/** Runs the scenario for one seed of several. A missed goal is a failure. */
	private static @Nullable SimulationFailure play(SimulateOptions options) {
		ScenarioRun run = new ScenarioRun(options);
		SimulationFailure failure = play(Scenarios.named(options.scenario()), run);
		if (failure != null) {
			return failure;
		}
		return run.figures()
			.goals()
			.stream()
			.filter((goal) -> !goal.isReached())
			.findFirst()
			.map((goal) -> run.simulation()
				.failure("missed the goal '" + goal.wanted() + "', measured: " + goal.measured()))
			.orElse(null);
	}

	private static @Nullable SimulationFailure play(Scenario scenario, ScenarioRun run) {
		try {
			scenario.play(run);
			return null;
		}
		catch (SimulationFailure ex) {
			return ex;
		}
	}

	private static long heapPeakMegabytes() {
		long bytes = 0;
		for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
			if (pool.getType() == MemoryType.HEAP) {
				bytes += pool.getPeakUsage().getUsed();
			}
		}
		return bytes >> 20;
	}

}
