package io.gossip.simulator.cli.report;

/**
 * Something that a run must achieve.
 *
 * @param wanted what must be true
 * @param measured what was measured
 * @param isReached whether the measurement is good enough
 */
public record Goal(String wanted, String measured, boolean isReached) {
}
