/**
 * The settings of a node, with their defaults, presets and validation.
 */
@NullMarked
package io.gossip.config;

import org.jspecify.annotations.NullMarked;
