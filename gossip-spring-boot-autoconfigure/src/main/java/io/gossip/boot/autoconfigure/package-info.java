/**
 * Auto-configuration of the node: its properties, its lifecycle and its application
 * events. Applications configure it through properties, and need none of its classes.
 */
@NullMarked
package io.gossip.boot.autoconfigure;

import org.jspecify.annotations.NullMarked;
