/**
 * Draws a run as an SVG image.
 */
@NullMarked
package io.gossip.simulator.internal.picture;

import org.jspecify.annotations.NullMarked;
