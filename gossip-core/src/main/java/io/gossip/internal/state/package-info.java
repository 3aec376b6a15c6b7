/**
 * What a node keeps over a restart of the process: its versions, the cluster values and
 * the records of jobs. Not part of the API.
 */
@NullMarked
package io.gossip.internal.state;

import org.jspecify.annotations.NullMarked;
