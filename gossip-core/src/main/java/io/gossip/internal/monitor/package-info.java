/**
 * Monitors, which turn events and findings into warnings and log lines, and decide
 * nothing. Not part of the API.
 */
@NullMarked
package io.gossip.internal.monitor;

import org.jspecify.annotations.NullMarked;
