/**
 * The state directory, which keeps versions, cluster values and the records of jobs over
 * a restart of the process. Not part of the API.
 */
@NullMarked
package io.gossip.internal.state;

import org.jspecify.annotations.NullMarked;
