/**
 * The command line of the simulator, which is the only part that needs picocli. Its
 * classes are not an API, and may change in any release.
 */
@NullMarked
package io.gossip.simulator.cli;

import org.jspecify.annotations.NullMarked;
