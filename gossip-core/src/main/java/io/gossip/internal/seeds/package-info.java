/**
 * Finds the addresses of the seeds, which the settings give as hosts, SRV records or
 * files.
 */
@NullMarked
package io.gossip.internal.seeds;

import org.jspecify.annotations.NullMarked;
