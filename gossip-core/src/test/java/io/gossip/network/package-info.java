/**
 * Tests with one JVM for each node and one network namespace for each host, for the
 * faults that only real sockets, firewalls and name servers show.
 */
@NullMarked
package io.gossip.network;

import org.jspecify.annotations.NullMarked;
