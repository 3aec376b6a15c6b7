/**
 * Decides which claims about members this node believes, changes the member table
 * accordingly, and refutes wrong claims about this node. Uses the packages on all lower
 * layers (see ARCHITECTURE.md), for example {@code suspicion}.
 */
@NullMarked
package io.gossip.internal.protocol.claim;

import org.jspecify.annotations.NullMarked;
