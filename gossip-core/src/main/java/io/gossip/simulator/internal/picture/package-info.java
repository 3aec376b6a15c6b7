/**
 * Draws a run as an SVG image. Uses {@code io.gossip.simulator.internal.report} and the
 * JDK only.
 */
@NullMarked
package io.gossip.simulator.internal.picture;

import org.jspecify.annotations.NullMarked;
