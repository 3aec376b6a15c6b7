/**
 * Small building blocks that the runtime and the transport share. Not part of the API.
 */
@NullMarked
package io.gossip.internal.support;

import org.jspecify.annotations.NullMarked;
