/**
 * Starting the node, telling the others when the instance is ready, and draining and
 * stopping it. Not part of the API.
 */
@NullMarked
package io.gossip.boot.lifecycle;

import org.jspecify.annotations.NullMarked;
