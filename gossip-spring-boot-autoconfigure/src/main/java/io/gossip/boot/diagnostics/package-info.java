/**
 * Startup checks and failure analyzers, which explain why the application did not start
 * and what to do.
 */
@NullMarked
package io.gossip.boot.diagnostics;

import org.jspecify.annotations.NullMarked;
