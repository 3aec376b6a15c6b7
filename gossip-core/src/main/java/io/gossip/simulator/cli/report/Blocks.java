package io.gossip.simulator.cli.report;

import java.time.Duration;

/**
 * How many members a scenario blocks repeatedly, and for how long. A blocked member is
 * paused or isolated.
 *
 * @param members the number of blocked members
 * @param blocked how long the members are blocked each time
 * @param interval how long the members work normally in between
 */
public record Blocks(int members, Duration blocked, Duration interval) {
}
