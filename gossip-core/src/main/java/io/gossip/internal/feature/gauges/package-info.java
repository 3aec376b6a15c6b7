/**
 * Shared gauges as the application sees them. The engine spreads their readings. Not part
 * of the API.
 */
@NullMarked
package io.gossip.internal.feature.gauges;

import org.jspecify.annotations.NullMarked;
