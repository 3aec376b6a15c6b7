/**
 * Publishing the node's events as application events. Not part of the API.
 */
@NullMarked
package io.gossip.boot.event;

import org.jspecify.annotations.NullMarked;
