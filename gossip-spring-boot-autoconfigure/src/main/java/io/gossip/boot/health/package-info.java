/** The node's health indicator, and the check of the {@code readiness} health group. */
@NullMarked
package io.gossip.boot.health;

import org.jspecify.annotations.NullMarked;
