/**
 * Auto-configuration that builds the node from its properties, and imports its lifecycle,
 * events and values. Applications need none of its classes.
 */
@NullMarked
package io.gossip.boot.autoconfigure;

import org.jspecify.annotations.NullMarked;
