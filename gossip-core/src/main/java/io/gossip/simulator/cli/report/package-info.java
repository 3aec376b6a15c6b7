/**
 * Collects the measurements of a simulation, and formats them as plots and JSON. Uses the
 * JDK only.
 */
@NullMarked
package io.gossip.simulator.cli.report;

import org.jspecify.annotations.NullMarked;
