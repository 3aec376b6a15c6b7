/** Compares scheduled jobs with ShedLock, through deployments and crashes. */
@NullMarked
package io.gossip.shedlock;

import org.jspecify.annotations.NullMarked;
