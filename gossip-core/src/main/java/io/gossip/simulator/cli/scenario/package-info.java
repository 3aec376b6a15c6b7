/**
 * The scenarios that the command line can run, and their measurements.
 */
@NullMarked
package io.gossip.simulator.cli.scenario;

import org.jspecify.annotations.NullMarked;
