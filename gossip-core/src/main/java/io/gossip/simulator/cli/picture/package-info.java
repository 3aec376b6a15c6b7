/**
 * Draws a run as an SVG image.
 */
@NullMarked
package io.gossip.simulator.cli.picture;

import org.jspecify.annotations.NullMarked;
