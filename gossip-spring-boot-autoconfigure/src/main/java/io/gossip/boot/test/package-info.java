/**
 * Isolates the nodes of tests from real clusters. In a Spring test, the node listens on a
 * free port of the loopback interface, and has no seeds and no state directory, unless
 * the test sets these properties itself or sets {@code gossip.test.isolated=false}.
 */
@NullMarked
package io.gossip.boot.test;

import org.jspecify.annotations.NullMarked;
