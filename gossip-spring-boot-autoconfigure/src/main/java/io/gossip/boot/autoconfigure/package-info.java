/**
 * Auto-configuration of the node: its properties, its lifecycle and its application
 * events. The public classes here are shared with the other auto-configurations, and
 * applications do not need them.
 */
@NullMarked
package io.gossip.boot.autoconfigure;

import org.jspecify.annotations.NullMarked;
