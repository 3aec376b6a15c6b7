package io.gossip.simulator.cli.picture;

import java.util.List;

import io.gossip.simulator.cli.report.Curve;
import io.gossip.simulator.cli.report.Goal;
import io.gossip.simulator.internal.statistics.Traffic;
import org.jspecify.annotations.Nullable;

/**
 * What a picture shows.
 *
 * @param answer the most important result, in a sentence
 * @param cluster the cluster and its network
 * @param command the command that repeats the run
 * @param strip what each node saw over time, in one row for each node
 * @param curve how the changes spread, or null if the strip shows the whole run
 * @param traffic the bytes that the nodes sent
 * @param maxBytes the maximum number of bytes that a node should send within a second, or
 * 0 if the run has no such limit
 * @param goals what the run had to achieve
 */
public record Scene(String answer, String cluster, String command, Strip strip, @Nullable Curve curve,
		List<Traffic.Second> traffic, int maxBytes, List<Goal> goals) {
}
