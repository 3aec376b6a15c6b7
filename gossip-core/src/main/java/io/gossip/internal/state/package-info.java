/**
 * The state directory, in which a node keeps its versions and the records of jobs over a
 * restart of the process, and the format of its files. Not part of the API.
 */
@NullMarked
package io.gossip.internal.state;

import org.jspecify.annotations.NullMarked;
