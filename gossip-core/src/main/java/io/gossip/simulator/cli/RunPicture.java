package io.gossip.simulator.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.gossip.simulator.cli.picture.Picture;
import io.gossip.simulator.cli.picture.Scene;
import io.gossip.simulator.cli.picture.Strip;
import io.gossip.simulator.cli.report.Curve;
import io.gossip.simulator.cli.report.Report;
import io.gossip.simulator.cli.scenario.LoadFigures;
import io.gossip.simulator.cli.scenario.Scenario;
import io.gossip.simulator.cli.scenario.ScenarioRun;
import io.gossip.simulator.cli.scenario.SimulateOptions;
import io.gossip.simulator.internal.statistics.Traffic;

/**
 * Writes the picture of a run. If the scenario repeats one kind of change, the picture
 * shows one of the changes and how all of them spread. Otherwise it shows what the nodes
 * saw during the whole run.
 */
final class RunPicture {

	private RunPicture() {
	}

	static void write(Path file, Scenario scenario, ScenarioRun run, Report report) throws IOException {
		SimulateOptions options = run.options();
		Curve curve = (scenario.repeatsOneChange() && !report.curves().isEmpty()) ? report.curves().getFirst() : null;
		Strip strip = (curve != null) ? Strip.of(curve, options.zones()) : run.views().strip();
		List<Traffic.Second> seconds = run.simulation().statistics().traffic().seconds();
		if (curve == null) {
			seconds = seconds.subList(Math.min(run.views().startSecond(), seconds.size()), seconds.size());
		}
		Scene scene = new Scene(report.answer(), options.cluster() + ", " + options.network(), options.command(), strip,
				curve, seconds, options.startsWarm() ? LoadFigures.MAX_BYTES_IN_ONE_SECOND : 0, report.goals());
		Files.writeString(file, Picture.of(scene));
	}

}
